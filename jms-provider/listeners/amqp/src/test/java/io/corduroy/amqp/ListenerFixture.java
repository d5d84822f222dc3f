package io.corduroy.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.gateway.Gateway;
import io.corduroy.harness.AmqpClient;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.apache.qpid.protonj2.types.transport.Close;
import org.apache.qpid.protonj2.types.transport.Detach;
import org.apache.qpid.protonj2.types.transport.End;
import org.apache.qpid.protonj2.types.transport.Flow;
import org.apache.qpid.protonj2.types.transport.SenderSettleMode;
import org.apache.qpid.protonj2.types.transport.Transfer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/** A broker for a test class, and clients that end with each test. No memory may stay charged then. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ListenerFixture {
    static final int WAIT_MS = 20_000;

    private final List<AutoCloseable> clients = new ArrayList<>();
    final EmbeddedBroker broker;
    final Gateway gateway;

    /** A new name for each test. */
    String queue = "";

    ListenerFixture() {
        this(Map.of());
    }

    ListenerFixture(Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(Map.of("amqp.address", "127.0.0.1:0", "node.partitions", "4"));
        all.putAll(settings);
        try {
            broker = EmbeddedBroker.inMemory(all);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        gateway = ObservedListener.newest();
    }

    @BeforeEach
    void nameQueue() {
        queue = "q" + UUID.randomUUID();
    }

    @AfterEach
    void closeClients() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        clients.clear();
        Await.atMost(WAIT_MS, () -> gateway.chargedBytes() == 0);
        assertThat(gateway.chargedBytes())
                .as("memory that ended connections have left charged")
                .isZero();
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    String url() {
        return "amqp://" + broker.amqpAddress().orElseThrow();
    }

    InetSocketAddress address() {
        return new InetSocketAddress(
                InetAddress.getLoopbackAddress(), URI.create(url()).getPort());
    }

    /** A raw client that has sent nothing. */
    AmqpClient raw() throws IOException {
        AmqpClient client = new AmqpClient(address());
        clients.add(client);
        return client;
    }

    /** A raw client with a session and these links. */
    AmqpClient attached(Attach... links) throws IOException {
        AmqpClient client = raw().logIn();
        for (Attach link : links) {
            client.attach(link);
        }
        return client;
    }

    Connection qpid(String options) throws JMSException {
        return started(new JmsConnectionFactory(url() + (options.isEmpty() ? "" : "?" + options)).createConnection());
    }

    Connection ours() throws JMSException {
        return started(new CorduroyConnectionFactory(broker.url()).createConnection());
    }

    <C extends AutoCloseable> C closedLater(C client) {
        clients.add(client);
        return client;
    }

    Connection started(Connection connection) throws JMSException {
        clients.add(connection);
        connection.start();
        return connection;
    }

    void createQueue(Map<String, String> settings) throws JMSException {
        Map<String, String> arguments = new HashMap<>(settings);
        arguments.put("name", queue);
        ((AdminConnection) ours()).administer(AdminVerb.QUEUE_CREATE, arguments);
    }

    void send(String address, String... texts) throws IOException {
        try (AmqpClient client = attached(AmqpClient.sender(0, address))) {
            for (String text : texts) {
                assertThat(client.ask(client.transfer(0), AmqpClient.text(text)))
                        .isInstanceOf(Accepted.class);
            }
        }
    }

    /** Consumes the available texts. Each has a star for every failed delivery. */
    List<String> rest(String address) throws IOException {
        AmqpClient client = attached(AmqpClient.receiver(0, address).setSenderSettleMode(SenderSettleMode.SETTLED));
        List<String> found = drain(client, 0);
        client.send(new Close());
        assertThat(client.awaitClose()).isEmpty();
        return found;
    }

    /** The available texts, which stay unsettled. Each must fit one frame. */
    static List<String> drain(AmqpClient client, int handle) throws IOException {
        client.send(client.flow(handle, 1_000_000).setDrain(true));
        List<String> found = new ArrayList<>();
        while (true) {
            AmqpClient.Frame frame = client.nextFrame(Object.class);
            assertThat(frame.performative()).isNotInstanceOfAny(Detach.class, End.class, Close.class);
            if (frame.performative() instanceof Transfer transfer) {
                found.add(new AmqpClient.Delivery(transfer, frame.payload()).show());
            } else if (frame.performative() instanceof Flow flow && flow.getDrain()) {
                return found;
            }
        }
    }
}
