package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.InvalidSelectorException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A call that fails, or meets a deleted destination, affects no other call. */
@Tag("slow")
class FailedCallsTest {
    private static final long WAIT_MS = 20_000;

    private final Node node = Node.start(NodeConfig.defaults()
            .with("node.id", "7103", "test")
            .with("node.partitions", "4", "test")
            .with("listen.address", "127.0.0.1:0", "test"));
    private final String url = node.listen();
    private final CorduroyConnectionFactory factory = new CorduroyConnectionFactory(url + "?sendWindow=2");
    private final AdminConnection connection = (AdminConnection) factory.createConnection();
    private final Session session = connection.createSession();
    private final Queue queue = session.createQueue("orders");

    FailedCallsTest() throws IOException, JMSException {
        connection.start();
    }

    @AfterEach
    void stop() throws JMSException {
        Thread.interrupted();
        connection.close();
        node.close();
    }

    private void send(String... texts) throws JMSException {
        for (String text : texts) {
            session.createProducer(queue).send(session.createTextMessage(text));
        }
    }

    private List<String> drain() throws JMSException {
        List<String> texts = new ArrayList<>();
        try (MessageConsumer consumer = session.createConsumer(queue)) {
            for (Message next = consumer.receiveNoWait(); next != null; next = consumer.receiveNoWait()) {
                texts.add(next.getBody(String.class));
            }
        }
        return texts;
    }

    private void recreate(int partitions) throws JMSException {
        try (AdminConnection operator = (AdminConnection) factory.createConnection()) {
            operator.administer(AdminVerb.QUEUE_DELETE, Map.of("name", "orders", "force", "true"));
            operator.administer(
                    AdminVerb.QUEUE_CREATE, Map.of("name", "orders", "partitions", String.valueOf(partitions)));
        }
    }

    @Test
    void receiveNoWaitThrowsOnceTheReconnectHasFailed() throws JMSException {
        send("a", "b", "c", "d");
        try (Connection impatient =
                new CorduroyConnectionFactory(url + "?reconnectTimeoutMs=1000").createConnection()) {
            impatient.start();
            MessageConsumer consumer = impatient.createSession().createConsumer(queue);
            assertThat(consumer.receiveNoWait()).isNotNull();
            connection.close();
            node.close();

            assertThatThrownBy(() -> {
                        while (!Thread.currentThread().isInterrupted()) {
                            consumer.receiveNoWait(); // returns null while the client reconnects
                        }
                    })
                    .isInstanceOf(JMSException.class);
            consumer.close(); // does not throw the failure again
        }
    }

    @Test
    void aRollbackOnAnInterruptedThreadReturnsTheMessage() throws JMSException {
        send("a");
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        assertThat(transacted.createConsumer(queue).receive(WAIT_MS)).isNotNull();

        Thread.currentThread().interrupt();
        transacted.rollback();
        assertThat(Thread.interrupted()).isTrue();
        transacted.commit();
        transacted.close();

        assertThat(drain()).containsExactly("a");
    }

    @Test
    void anInterruptedThreadLeavesNoSubscriberBehind() throws JMSException {
        try (Connection named = factory.createConnection()) {
            Thread.currentThread().interrupt();
            named.setClientID("audit");
            Session own = named.createSession();
            own.createDurableSubscriber(own.createTopic("prices"), "all").close();
            own.unsubscribe("all");

            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void anInterruptedThreadStartsAndStopsAnEmbeddedBroker(@TempDir Path directory) throws JMSException {
        CorduroyConnectionFactory embedded =
                new CorduroyConnectionFactory("corduroy:embedded:" + directory + "?node.id=7106");
        Thread.currentThread().interrupt();
        try (Connection first = embedded.createConnection()) {
            assertThat(Thread.interrupted()).isTrue();
            first.createSession().createProducer(queue).send(session.createTextMessage("a"));
            Thread.currentThread().interrupt();
        }
        assertThat(Thread.interrupted()).isTrue();

        try (Connection second = embedded.createConnection()) {
            second.start();
            assertThat(second.createSession()
                            .createConsumer(queue)
                            .receive(WAIT_MS)
                            .getBody(String.class))
                    .isEqualTo("a");
        }
    }

    @Test
    void requestsThatCannotBeEncodedFailAlone() throws JMSException {
        String huge = "x".repeat(70_000);

        assertThatThrownBy(() -> session.createBrowser(queue, "a = '" + huge + "'"))
                .isInstanceOf(InvalidSelectorException.class)
                .hasMessageContaining("65535");
        assertThatThrownBy(() -> session.unsubscribe(huge)).hasMessageContaining("65535");
        assertThatThrownBy(() -> connection.administer(
                        AdminVerb.SUBSCRIPTION_STAT, Map.of("topic", "t", "subscription", "s", "client-id", huge)))
                .hasMessageContaining("65535");
        assertThatThrownBy(() -> factory.createConnection("user", huge)).hasMessageContaining("too long");
        try (Connection other = factory.createConnection()) {
            assertThatThrownBy(() -> other.setClientID("x".repeat(20_000))).hasMessageContaining("too long");
            other.setClientID("short");
        }

        send("a");
        assertThat(drain()).containsExactly("a");
    }

    @Test
    void aLateReplyDoesNotFailTheNextOne() throws JMSException {
        MessageProducer late;
        try (Connection caller = factory.createConnection()) {
            late = session.createProducer(caller.createSession().createTemporaryQueue());
            late.send(session.createMessage());
        }
        late.send(session.createMessage(), DeliveryMode.NON_PERSISTENT, 4, 0);
        late.close(); // waits for the rejection

        send("a");

        assertThat(drain()).containsExactly("a");
    }

    @Test
    void nonPersistentSendsAtALimitReportTheirOwnResult() throws JMSException {
        connection.administer(AdminVerb.QUEUE_CREATE, Map.of("name", "orders", "max-messages", "1"));
        send("a");
        MessageProducer producer = session.createProducer(queue);
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);

        assertThatThrownBy(() -> producer.send(session.createTextMessage("b")))
                .isInstanceOf(ResourceAllocationException.class);
        assertThatThrownBy(() -> producer.send(session.createTextMessage("c")))
                .isInstanceOf(ResourceAllocationException.class);
        connection.administer(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", "max-messages", "2"));
        producer.send(session.createTextMessage("d"));

        assertThat(drain()).containsExactlyInAnyOrder("a", "d");
    }

    @Test
    void openProducersReachARecreatedQueue() throws JMSException {
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        MessageProducer inTransaction = transacted.createProducer(queue);
        MessageProducer plain = session.createProducer(queue);
        for (int partitions : new int[] {1, 1, 3, 2, 1}) {
            recreate(partitions);
            inTransaction.send(session.createTextMessage("transacted"));
            transacted.commit();
            assertThat(drain()).containsExactly("transacted");

            recreate(partitions);
            plain.send(session.createTextMessage("non-persistent"), DeliveryMode.NON_PERSISTENT, 4, 0);
            plain.send(session.createTextMessage("persistent"));
            assertThat(drain()).containsExactlyInAnyOrder("non-persistent", "persistent");
        }
    }

    @Test
    void anFsyncedDeleteOfAListenersQueueReachesTheExceptionListener() throws Exception {
        CompletableFuture<JMSException> reported = new CompletableFuture<>();
        connection.setExceptionListener(reported::complete);
        session.createConsumer(queue).setMessageListener(message -> {});

        recreate(1);

        assertThat(reported.get())
                .isInstanceOf(InvalidDestinationException.class)
                .hasMessageContaining("orders");
    }
}
