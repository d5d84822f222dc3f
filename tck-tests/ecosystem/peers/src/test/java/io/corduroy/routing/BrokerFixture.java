package io.corduroy.routing;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** One broker for a test class, and a client for each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
abstract class BrokerFixture {
    record Broker(ConnectionFactory factory, long quietMs, AutoCloseable stop) {}

    private Broker broker;
    RoutingClient client;

    abstract Broker start(Path directory) throws Exception;

    @BeforeAll
    void startBroker(@TempDir Path directory) throws Exception {
        broker = start(directory);
    }

    @BeforeEach
    void connect() throws JMSException {
        client = new RoutingClient(broker.factory(), broker.quietMs());
    }

    @AfterEach
    void disconnect() throws JMSException {
        client.close();
    }

    @AfterAll
    void stopBroker() throws Exception {
        broker.stop().close();
    }

    public RoutingClient client() {
        return client;
    }
}
