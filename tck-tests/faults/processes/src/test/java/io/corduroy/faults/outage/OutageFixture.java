package io.corduroy.faults.outage;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.TcpProxy;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.function.Executable;

/** One broker per test class, and a proxy and a queue per test. */
@SuppressWarnings("NullAway") // the broker is started before a test is constructed
abstract class OutageFixture {
    /** Far more than a correct client needs on a loaded machine, and less than a wrong one does. */
    static final long WAIT_MS = 15_000;

    private static Node node;
    static String directUrl;

    final TcpProxy proxy = new TcpProxy(directUrl);
    final String name = "q" + UUID.randomUUID();
    final AdminConnection direct = (AdminConnection) connectDirectly();
    final Session directSession = direct.createSession();
    final Queue queue = directSession.createQueue(name);
    private final List<Connection> opened = new ArrayList<>();

    OutageFixture() throws IOException, JMSException {
        direct.start();
    }

    @BeforeAll
    static void startBroker() throws IOException {
        node = Node.start(NodeConfig.defaults()
                .with("node.id", "7104", "test")
                .with("node.partitions", "4", "test")
                .with("listen.address", "127.0.0.1:0", "test"));
        directUrl = node.listen();
    }

    @AfterAll
    static void stopBroker() {
        node.close();
    }

    @AfterEach
    void closeAll() throws IOException, JMSException {
        proxy.release();
        for (Connection each : opened) {
            each.close();
        }
        direct.close();
        proxy.close();
    }

    static Connection connectDirectly() throws JMSException {
        return new CorduroyConnectionFactory(directUrl).createConnection();
    }

    /** The client neither gives up nor notices silence while a test runs. */
    static String patientUrl(TcpProxy proxy, String options) {
        return proxy.url() + "?reconnectTimeoutMs=-1&heartbeatMs=10000&" + options;
    }

    final Connection connect(String options) throws JMSException {
        return started(new CorduroyConnectionFactory(patientUrl(proxy, options)).createConnection());
    }

    final <C extends Connection> C started(C connection) throws JMSException {
        opened.add(connection);
        connection.start();
        return connection;
    }

    /** Sends messages whose property {@code n} counts from {@code from}. */
    final void send(int from, int end, String text) throws JMSException {
        try (MessageProducer producer = directSession.createProducer(queue)) {
            for (int n = from; n < end; n++) {
                Message message = directSession.createTextMessage(text);
                message.setIntProperty("n", n);
                producer.send(message);
            }
        }
    }

    static void assertReturns(Executable calls) {
        assertTimeoutPreemptively(Duration.ofMillis(WAIT_MS), calls);
    }
}
