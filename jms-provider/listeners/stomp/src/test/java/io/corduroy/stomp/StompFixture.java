package io.corduroy.stomp;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.gateway.Gateway;
import io.corduroy.harness.Await;
import io.corduroy.harness.StompClient;
import io.corduroy.harness.StompClient.Frame;
import io.corduroy.harness.WebSocketClient;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.EmbeddedBroker;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;

/**
 * A broker with four log partitions for a test class. With {@code -Dstomp.peer-port}, the clients connect to another
 * broker on loopback instead, to compare it. With {@code -Dstomp.websocket=true}, they use WebSocket.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class StompFixture {
    private final List<AutoCloseable> clients = new ArrayList<>();
    private final Gateway gateway;
    final EmbeddedBroker broker;
    String name = "";
    String queue = "";
    String topic = "";

    StompFixture() {
        this(Map.of());
    }

    StompFixture(Map<String, String> more) {
        Map<String, String> settings = new HashMap<>(more);
        settings.putAll(
                Map.of("stomp.address", "127.0.0.1:0", "websocket.address", "127.0.0.1:0", "node.partitions", "4"));
        try {
            broker = EmbeddedBroker.inMemory(settings);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        gateway = ObservedListener.newest();
    }

    @BeforeEach
    void nameDestinations() {
        name = "q" + UUID.randomUUID();
        queue = "/queue/" + name;
        topic = "/topic/t" + name;
    }

    @AfterEach
    void closeClients() throws Exception {
        for (AutoCloseable client : clients) {
            client.close();
        }
        clients.clear();
        Await.atMost(20_000, () -> gateway.chargedBytes() == 0);
        assertThat(gateway.chargedBytes())
                .as("memory that ended connections have left charged")
                .isZero();
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    String version() {
        return "1.2";
    }

    StompClient raw() throws IOException {
        int port = URI.create("tcp://" + broker.stompAddress().orElseThrow()).getPort();
        StompClient client = Boolean.getBoolean("stomp.websocket")
                ? new StompClient(webSocket())
                : new StompClient(Integer.getInteger("stomp.peer-port", port));
        clients.add(client);
        return client;
    }

    WebSocketClient webSocket(String... headers) throws IOException {
        int port = URI.create("ws://" + broker.webSocketAddress().orElseThrow()).getPort();
        WebSocketClient client = new WebSocketClient(Integer.getInteger("stomp.peer-port", port), headers);
        clients.add(client);
        return client;
    }

    StompClient connect(String... headers) throws IOException {
        return raw().connect(version(), headers);
    }

    void administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try (Connection connection = new CorduroyConnectionFactory(broker.url()).createConnection("root", "root")) {
            ((AdminConnection) connection).administer(verb, arguments);
        }
    }

    /** Connects, and sends these texts to the queue. */
    StompClient afterSending(String... texts) throws IOException {
        StompClient client = connect();
        for (String text : texts) {
            client.send(queue, text);
        }
        return client;
    }

    static List<Frame> receive(StompClient client, int count) throws IOException {
        List<Frame> messages = new ArrayList<>();
        while (messages.size() < count) {
            messages.add(client.receive());
        }
        return messages;
    }

    /** The text, with a star if the message is redelivered. */
    static String show(Frame message) {
        return message.text() + (message.header("redelivered").equals("true") ? "*" : "");
    }

    /** Consumes what the queue has. */
    List<String> rest() throws IOException {
        StompClient client = connect();
        client.subscribe(queue);
        client.send(queue, "end", "priority:0");
        List<String> found = new ArrayList<>();
        for (Frame next = client.receive(); !next.text().equals("end"); next = client.receive()) {
            found.add(show(next));
        }
        client.request("DISCONNECT");
        return found;
    }

    static void assertEndsWithError(StompClient client, String text) throws IOException {
        assertThat(client.readToEnd()).singleElement().satisfies(frame -> {
            assertThat(frame.command()).isEqualTo("ERROR");
            assertThat(frame.header("message")).contains(text);
        });
    }
}
