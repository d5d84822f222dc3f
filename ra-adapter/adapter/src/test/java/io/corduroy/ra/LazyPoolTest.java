package io.corduroy.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.ra.outbound.CorduroyManagedConnectionFactory;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicSession;
import jakarta.resource.spi.DissociatableManagedConnection;
import jakarta.resource.spi.LazyEnlistableManagedConnection;
import jakarta.resource.spi.ManagedConnection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jboss.jca.WildFlyPool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Servers that take a session into a transaction, or give one to an application, only when it is used (Jakarta Connectors 2.1, 7.16). */
class LazyPoolTest {
    private static final String URL = "corduroy:embedded:";

    private final TestServer server = new TestServer();
    private final TestServer.LazyPool pool = server.new LazyPool();
    private final CorduroyManagedConnectionFactory configuration = new CorduroyManagedConnectionFactory();
    private final JMSContext outside = new CorduroyConnectionFactory(URL).createContext();
    private ConnectionFactory factory = new CorduroyConnectionFactory(URL);

    /** What an application does. */
    private interface Work {
        void run() throws Exception;
    }

    @BeforeEach
    void start() {
        configuration.setUrl(URL);
        factory = (ConnectionFactory) configuration.createConnectionFactory(pool);
    }

    @AfterEach
    void stop() throws Exception {
        for (ManagedConnection each : server.idle) {
            each.destroy();
        }
        outside.close();
        server.close();
    }

    private ManagedConnection onlyIdle() {
        assertThat(server.idle).hasSize(1);
        return server.idle.iterator().next();
    }

    @Test
    void aSessionIsInNoTransactionBeforeSomethingIsSentOrReceived() throws Exception {
        pool.begin();
        try (JMSContext context = factory.createContext()) {
            Queue queue = context.createQueue("unused");
            context.createProducer().setPriority(7);
            context.createConsumer(queue).close();
            context.createBrowser(queue).getEnumeration();
            assertThat(pool.enlisted).isEmpty();

            context.createProducer().send(queue, "used now");

            assertThat(pool.enlisted).hasSize(1);
        }
        pool.end(false);
    }

    @Test
    void whateverSendsOrReceivesIsInTheTransaction() throws Exception {
        Queue queue = outside.createQueue("all ways");
        Topic topic = outside.createTopic("all ways");
        try (JMSContext context = factory.createContext();
                Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            connection.start();
            Message message = session.createMessage();
            MessageConsumer consumer = session.createConsumer(queue);
            JMSConsumer simple = context.createConsumer(queue);
            Map<String, Work> ways = new LinkedHashMap<>();
            ways.put("JMSProducer", () -> context.createProducer().send(queue, "text"));
            ways.put("MessageProducer", () -> session.createProducer(queue).send(message));
            ways.put(
                    "QueueSender",
                    () -> ((QueueSession) session).createSender(queue).send(message));
            ways.put(
                    "TopicPublisher",
                    () -> ((TopicSession) session).createPublisher(topic).publish(message));
            ways.put("receive", () -> consumer.receive(1));
            ways.put("receiveNoWait", consumer::receiveNoWait);
            ways.put("JMSConsumer.receive", () -> simple.receive(1));
            ways.put("receiveBody", () -> simple.receiveBody(String.class, 1));
            ways.put("receiveBodyNoWait", () -> simple.receiveBodyNoWait(String.class));
            for (Map.Entry<String, Work> each : ways.entrySet()) {
                pool.begin();

                each.getValue().run();

                assertThat(pool.enlisted).as(each.getKey()).hasSize(1);
                pool.end(false);
            }
        }

        assertThat(outside.createConsumer(queue).receiveNoWait()).isNull();
    }

    @Test
    void aSessionIsInEachTransactionInWhichItIsUsedAndOnlyOnce() throws Exception {
        Queue queue = outside.createQueue("several");
        try (JMSContext context = factory.createContext()) {
            for (boolean commit : new boolean[] {true, false, true}) {
                pool.begin();
                context.createProducer().send(queue, "committed: " + commit);
                context.createProducer().send(queue, "committed: " + commit);
                assertThat(pool.enlisted).hasSize(1);
                pool.end(commit);
            }
        }

        JMSConsumer consumer = outside.createConsumer(queue);
        for (int i = 0; i < 4; i++) {
            assertThat(consumer.receiveBody(String.class, 10_000)).isEqualTo("committed: true");
        }
        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void anApplicationGoesOnWithAnotherSessionAndWhatItHasMade() throws Exception {
        Queue queue = outside.createQueue("taken away");
        factory.createContext().close();
        ManagedConnection first = onlyIdle();
        try (Connection connection = factory.createConnection()) {
            connection.start();
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(queue);
            producer.setPriority(7);
            MessageConsumer consumer = session.createConsumer(queue);

            pool.takeBack(first);
            try (JMSContext other = factory.createContext()) { // has the first one now
                producer.send(session.createMessage());

                assertThat(consumer.receive(10_000).getJMSPriority()).isEqualTo(7);
                assertThat(other.createConsumer(queue).receiveNoWait()).isNull();
            }
        }
        assertThat(server.idle).hasSize(2);
    }

    @Test
    void aProducerOfTheSimplifiedInterfaceIsInTheNewSessionAsItWasSet() throws Exception {
        Queue queue = outside.createQueue("simplified");
        factory.createContext().close();
        ManagedConnection session = onlyIdle();
        try (JMSContext context = factory.createContext()) {
            JMSProducer producer = context.createProducer();
            producer.setProperty("forgotten", 1).clearProperties();
            producer.setProperty("colour", "red").setProperty("size", 5).setJMSType("shoe");

            pool.takeBack(session);
            producer.send(queue, "hello");
        }

        Message message = outside.createConsumer(queue).receive(10_000);
        assertThat(List.of(message.getStringProperty("colour"), message.getIntProperty("size"), message.getJMSType()))
                .containsExactly("red", 5, "shoe");
        assertThat(message.propertyExists("forgotten")).isFalse();
    }

    @Test
    void whatWasClosedStaysClosedInAnotherSession() throws Exception {
        Queue queue = outside.createQueue("closed before");
        factory.createContext().close();
        ManagedConnection first = onlyIdle();
        Connection connection = factory.createConnection();
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(queue);
        Message message = session.createMessage();
        producer.close();

        pool.takeBack(first);

        assertThatThrownBy(() -> producer.send(message)).isInstanceOf(IllegalStateException.class);
        pool.takeBack(first);
        connection.close();
        assertThat(pool.closedHandles).hasSize(1);
        assertThatThrownBy(session::createMessage)
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("the session is closed");
    }

    /** It would lose messages: see decisions/0003. */
    @Test
    void wildFlyIsNotAllowedToWait() throws Exception {
        configuration.createConnectionFactory(new WildFlyPool());

        ManagedConnection session = configuration.createManagedConnection(null, null);

        assertThat(session)
                .isNotInstanceOfAny(LazyEnlistableManagedConnection.class, DissociatableManagedConnection.class);
        session.destroy();
    }

    @Test
    void aFactoryWithoutTransactionSupportIsNeverEnlisted() throws Exception {
        configuration.setTransactionSupportLevel("NoTransaction");
        Queue queue = outside.createQueue("immediate");

        pool.begin();
        try (JMSContext context = factory.createContext()) {
            context.createProducer().send(queue, "kept");
        }
        pool.end(false);

        assertThat(outside.createConsumer(queue).receiveBody(String.class, 5_000))
                .isEqualTo("kept");
    }
}
