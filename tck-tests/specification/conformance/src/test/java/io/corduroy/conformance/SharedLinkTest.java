package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.IllegalStateException;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Connections with the option {@code sharedLink}. */
class SharedLinkTest {

    private final Broker broker;
    private final CorduroyConnectionFactory factory;
    private final AdminConnection outside;
    private final Queue queue = new CorduroyQueue("orders");

    SharedLinkTest() throws IOException, JMSException {
        broker = Broker.reached(Broker.Reach.TCP);
        factory = broker.factory;
        outside = (AdminConnection) broker.connect();
        factory.setSharedLink(true);
    }

    @AfterEach
    void stop() throws Exception {
        broker.close();
    }

    private int clients() throws JMSException {
        return Integer.parseInt(
                outside.administer(AdminVerb.NODE_STAT, Map.of()).get(0).get("clients"));
    }

    private void send(Connection connection) throws JMSException {
        Broker.send(connection.createSession(), queue, "hello");
    }

    private static List<CompletableFuture<Connection>> connectAtOnce(CorduroyConnectionFactory with, int count) {
        List<CompletableFuture<Connection>> connecting = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            connecting.add(CompletableFuture.supplyAsync(() -> {
                try {
                    return with.createConnection();
                } catch (JMSException e) {
                    throw new CompletionException(e);
                }
            }));
        }
        return connecting;
    }

    @Test
    void connectionsThatAreMadeAlikeAreOneClientFromTheFirstToTheLast() throws JMSException {
        List<Connection> connections = new ArrayList<>();
        connectAtOnce(factory, 20).forEach(each -> connections.add(each.join()));
        for (Connection each : connections) {
            send(each);
        }
        assertThat(clients()).isEqualTo(2);

        for (Connection each : connections) {
            each.close();
        }
        Await.until("the broker sees the connections closed", () -> clients() <= 1);

        try (Connection next = factory.createConnection()) {
            next.start();
            MessageConsumer consumer = next.createSession().createConsumer(queue);
            for (int i = 0; i < 20; i++) {
                assertThat(consumer.receive().getBody(String.class)).isEqualTo("hello");
            }
        }
    }

    @Test
    void otherUsersAreOtherClients() throws JMSException {
        try (Connection one = factory.createConnection();
                Connection other = factory.createConnection("alice", "secret")) {
            send(one);
            send(other);
            assertThat(clients()).isEqualTo(3);
        }
    }

    @Test
    void eachIsStartedAndClosedByItself() throws JMSException {
        Connection waiting = factory.createConnection();
        try (Connection started = factory.createConnection()) {
            started.start();
            Session session = started.createSession();
            session.createProducer(queue).send(session.createTextMessage("one"));
            assertThat(waiting.createSession().createConsumer(queue).receive(50))
                    .isNull();
            waiting.close();

            assertThat(session.createConsumer(queue).receive().getBody(String.class))
                    .isEqualTo("one");
        }
    }

    @Test
    void temporaryQueuesBelongToOneOfThem() throws JMSException {
        Connection one = factory.createConnection();
        try (Connection other = factory.createConnection()) {
            TemporaryQueue replies = one.createSession().createTemporaryQueue();
            Session outsider = other.createSession();
            assertThatThrownBy(() -> outsider.createConsumer(replies))
                    .isInstanceOf(InvalidDestinationException.class)
                    .hasMessageContaining("only the connection that has created");
            one.close();

            assertThatThrownBy(() -> outsider.createProducer(replies).send(outsider.createTextMessage("late")))
                    .isInstanceOf(InvalidDestinationException.class);
        }
    }

    @Test
    void withoutAClientIdentifierNoMessageIsLocal() throws JMSException {
        Topic topic = new CorduroyTopic("news");
        try (Connection one = factory.createConnection()) {
            Session session = one.createSession();
            assertThatThrownBy(() -> session.createConsumer(topic, null, true))
                    .isInstanceOf(JMSException.class)
                    .hasMessageContaining("sharedLink=false");
        }
    }

    @Test
    void allConnectionsShareTheFactorysClientId() throws JMSException {
        factory.setClientID("pool");
        try (Connection one = factory.createConnection();
                Connection other = factory.createConnection()) {
            assertThat(one.getClientID()).isEqualTo(other.getClientID()).isEqualTo("pool");
        }
        factory.setClientID("");
        try (Connection one = factory.createConnection()) {
            assertThatThrownBy(() -> one.setClientID("mine")).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void aCallerThatWaitsForTheFirstOneLearnsThatNoServerResponds() throws Exception {
        int port = LocalPorts.reserve();
        CorduroyConnectionFactory nowhere = new CorduroyConnectionFactory("corduroy://127.0.0.1:" + port);
        nowhere.setSharedLink(true);

        for (CompletableFuture<Connection> each : connectAtOnce(nowhere, 4)) {
            assertThatThrownBy(each::join)
                    .hasCauseInstanceOf(JMSException.class)
                    .hasMessageContaining("cannot connect to 127.0.0.1:" + port);
        }
    }
}
