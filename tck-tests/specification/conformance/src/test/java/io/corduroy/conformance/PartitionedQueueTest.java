package io.corduroy.conformance;

import static io.corduroy.conformance.Broker.send;
import static io.corduroy.conformance.Broker.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A queue partitioned over all three log partitions of a node, as applications and operators see it. */
@Tag("slow")
class PartitionedQueueTest {

    private static final int PARTITIONS = 3;

    private final Broker broker = Broker.withPartitions(PARTITIONS);
    private Connection connection;
    private Session session;
    private Queue orders;

    @BeforeEach
    void create() throws JMSException {
        connection = broker.connect();
        session = connection.createSession();
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "orders", "partitions", "3"));
        orders = session.createQueue("orders");
    }

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    private List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        return ((AdminConnection) connection).administer(verb, arguments);
    }

    /** Messages of sessions that send to different partitions. */
    private void sendFromSessions(int sessions, int messages) throws JMSException {
        for (int s = 0; s < sessions; s++) {
            try (Session sending = connection.createSession()) {
                for (int m = 0; m < messages; m++) {
                    send(sending, orders, s + ":" + m);
                }
            }
        }
    }

    private static List<String> receiveAll(MessageConsumer consumer) throws JMSException {
        List<String> texts = new ArrayList<>();
        for (Message next = consumer.receiveNoWait(); next != null; next = consumer.receiveNoWait()) {
            texts.add(text(next));
        }
        return texts;
    }

    /** By sender, in the order of their coming. */
    private static Map<String, List<Integer>> bySender(List<String> texts) {
        Map<String, List<Integer>> numbers = new TreeMap<>();
        for (String each : texts) {
            String[] parts = each.split(":", 2);
            numbers.computeIfAbsent(parts[0], sender -> new ArrayList<>()).add(Integer.parseInt(parts[1]));
        }
        return numbers;
    }

    @Test
    void sessionsSendToAllPartitionsInTurnAndEachInOrder() throws JMSException {
        sendFromSessions(6, 10);

        Map<String, List<Integer>> received = bySender(receiveAll(session.createConsumer(orders)));

        assertThat(received).hasSize(6);
        assertThat(received.values())
                .allSatisfy(numbers -> assertThat(numbers).containsExactly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9));
    }

    @Test
    void groupsKeepTheirOrderWithAnyProducerAndConsumer() throws Exception {
        Map<String, ConcurrentLinkedQueue<Integer>> received = new HashMap<>();
        for (int g = 0; g < 10; g++) {
            received.put("g" + g, new ConcurrentLinkedQueue<>());
        }
        CountDownLatch left = new CountDownLatch(500);
        for (int c = 0; c < 3; c++) {
            Session listening = broker.connect().createSession();
            listening.createConsumer(orders).setMessageListener(message -> {
                try {
                    Objects.requireNonNull(received.get(message.getStringProperty("JMSXGroupID")))
                            .add(message.getIntProperty("n"));
                } catch (JMSException e) {
                    throw new AssertionError(e);
                }
                left.countDown();
            });
        }

        List<MessageProducer> producers = new ArrayList<>();
        for (int s = 0; s < 4; s++) {
            producers.add(broker.connect().createSession().createProducer(orders));
        }
        for (int n = 0; n < 500; n++) {
            TextMessage message = session.createTextMessage("");
            message.setStringProperty("JMSXGroupID", "g" + n % 10);
            message.setIntProperty("n", n);
            producers.get(n % 4).send(message);
        }

        assertThat(left.await(20, TimeUnit.SECONDS)).isTrue();
        assertThat(received.values())
                .allSatisfy(
                        numbers -> assertThat(List.copyOf(numbers)).hasSize(50).isSorted());
    }

    @Test
    void aTransactionOverItsPartitionsIsWholeAndWhatIsRolledBackComesAgainMarked() throws JMSException {
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        sendFromSessions(3, 4);
        MessageConsumer consumer = transacted.createConsumer(orders);
        List<String> first = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            first.add(text(consumer.receive(5_000)));
        }
        transacted.rollback();

        List<String> again = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            Message message = consumer.receive(5_000);
            assertThat(message.getJMSRedelivered()).isTrue();
            assertThat(message.getIntProperty("JMSXDeliveryCount")).isEqualTo(2);
            again.add(text(message));
        }
        transacted.commit();

        assertThat(bySender(again)).isEqualTo(bySender(first));
        assertThat(consumer.receiveNoWait()).isNull();
        assertThat(Broker.browse(session, orders)).isEmpty();
    }

    @Test
    void aBrowserSeesAllOfItAndASelectorAPart() throws JMSException {
        sendFromSessions(3, 5);

        assertThat(bySender(Broker.browse(session, orders)).values())
                .hasSize(3)
                .allSatisfy(numbers -> assertThat(numbers).containsExactly(0, 1, 2, 3, 4));
        assertThat(session.createConsumer(orders, "JMSPriority > 4").receiveNoWait())
                .isNull();
        assertThatThrownBy(() -> session.createConsumer(orders, "a ="))
                .isInstanceOf(jakarta.jms.InvalidSelectorException.class);
    }

    /** It has heard from one partition that there is no more before it is known on the others. */
    @Test
    void aBrowserOfANewConnectionSeesAllOfIt() throws JMSException {
        sendFromSessions(1, 1);

        for (int i = 0; i < 20; i++) {
            try (Connection looking = broker.factory.createConnection()) {
                assertThat(Broker.browse(looking.createSession(), orders)).hasSize(1);
            }
        }
    }

    @Test
    void aClosedConsumerLeavesWhatItHasNotSeenToOthers() throws JMSException {
        sendFromSessions(3, 20);
        MessageConsumer first = session.createConsumer(orders);
        TreeSet<String> received = new TreeSet<>();
        for (int i = 0; i < 7; i++) {
            received.add(text(first.receive(5_000)));
        }
        first.close();

        List<String> rest = receiveAll(session.createConsumer(orders));

        assertThat(rest).hasSize(53).doesNotContainAnyElementsOf(received);
    }

    @Test
    void withoutPrefetchEachReceiveFindsWhatIsThere() throws JMSException {
        sendFromSessions(3, 5);
        broker.factory.setPrefetch(0);
        Session pulling = broker.connect().createSession();
        MessageConsumer one = pulling.createConsumer(orders);
        MessageConsumer other = broker.connect().createSession().createConsumer(orders);

        List<String> received = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            received.add(text(one.receive(5_000)));
            received.add(text(other.receiveNoWait()));
        }
        received.addAll(receiveAll(one));

        assertThat(received).doesNotContain("nothing").hasSize(15).doesNotHaveDuplicates();
    }

    @Test
    void anExclusiveConsumerIsRefusedWithTheReason() throws JMSException {
        broker.factory.setOption("exclusive", "true");
        Session exclusive = broker.connect().createSession();

        assertThatThrownBy(() -> exclusive.createConsumer(orders))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("partitioned across 3 partitions");
    }

    // Operators

    private Map<String, String> stat() throws JMSException {
        List<Map<String, String>> rows = administer(AdminVerb.QUEUE_STAT, Map.of("name", "orders"));
        assertThat(rows).hasSize(1);
        return rows.get(0);
    }

    @Test
    void anOperatorSeesOneQueue() throws JMSException {
        sendFromSessions(6, 5);
        session.createConsumer(orders, "JMSPriority = 9");

        assertThat(stat())
                .containsEntry("messages", "30")
                .containsEntry("sent", "30")
                .containsEntry("consumers", "1");
        assertThat(administer(AdminVerb.QUEUE_LIST, Map.of()))
                .singleElement()
                .satisfies(row -> assertThat(row.getOrDefault("partition", "").split(",", -1))
                        .containsExactlyInAnyOrder("1", "2", "3"));
    }

    @Test
    void purgesAndMovesWhatTheLimitSaysWhereverItIs() throws JMSException {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "bills", "partitions", "3"));
        sendFromSessions(6, 5);

        assertThat(administer(AdminVerb.MESSAGE_PURGE, Map.of("name", "orders", "limit", "14")))
                .containsExactly(Map.of("affected", "14"));
        assertThat(administer(AdminVerb.MESSAGE_MOVE, Map.of("from", "orders", "to", "bills")))
                .containsExactly(Map.of("affected", "16", "skipped", "0", "detail", ""));

        assertThat(stat()).containsEntry("messages", "0");
        assertThat(receiveAll(session.createConsumer(session.createQueue("bills"))))
                .hasSize(16);
    }

    @Test
    void movesToAQueueOnFewerPartitions() throws JMSException {
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "bills"));
        sendFromSessions(6, 5);

        assertThat(administer(AdminVerb.MESSAGE_MOVE, Map.of("from", "orders", "to", "bills")))
                .containsExactly(Map.of("affected", "30", "skipped", "0", "detail", ""));

        assertThat(stat()).containsEntry("messages", "0");
        assertThat(bySender(receiveAll(session.createConsumer(session.createQueue("bills"))))
                        .values())
                .hasSize(6)
                .containsOnly(List.of(0, 1, 2, 3, 4));
    }

    @Test
    void isDeletedEverywhereOrNowhere() throws JMSException {
        sendFromSessions(1, 1);
        assertThatThrownBy(() -> administer(AdminVerb.QUEUE_DELETE, Map.of("name", "orders")))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("1 messages");

        administer(AdminVerb.QUEUE_DELETE, Map.of("name", "orders", "force", "true"));

        assertThat(administer(AdminVerb.QUEUE_LIST, Map.of())).isEmpty();
        administer(AdminVerb.QUEUE_CREATE, Map.of("name", "orders", "partitions", "2"));
        assertThat(receiveAll(session.createConsumer(orders))).isEmpty();
    }

    @Test
    void isRepartitionedWhenItIsEmptyAndSendersFindIt() throws JMSException {
        Session sending = connection.createSession();
        send(sending, orders, "before");
        assertThatThrownBy(() -> administer(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", "partitions", "2")))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("1 messages");
        administer(AdminVerb.MESSAGE_PURGE, Map.of("name", "orders"));

        administer(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", "partitions", "1", "max-deliveries", "4"));

        assertThat(stat()).containsEntry("partitions", "1").containsEntry("max-deliveries", "4");
        try {
            send(sending, orders, "after");
        } catch (InvalidDestinationException e) { // unless it has sent to the partition that is left
            send(sending, orders, "after");
        }
        assertThat(receiveAll(session.createConsumer(orders))).containsExactly("after");
    }

    @Test
    void otherSettingsChangeForAllShares() throws JMSException {
        administer(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", "max-deliveries", "1", "dead-letter-queue", ""));
        sendFromSessions(3, 1);
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = transacted.createConsumer(orders);
        for (int i = 0; i < 3; i++) {
            assertThat(consumer.receive(5_000)).isNotNull();
        }

        transacted.rollback();

        assertThat(consumer.receiveNoWait()).isNull();
        assertThat(stat()).containsEntry("messages", "0");
    }

    @Test
    void topicsAndExclusiveQueuesAreNotPartitioned() {
        assertThatThrownBy(() -> administer(AdminVerb.TOPIC_CREATE, Map.of("name", "news", "partitions", "2")))
                .hasMessageContaining("only queues and streams can be partitioned");
        assertThatThrownBy(() -> administer(
                        AdminVerb.QUEUE_CREATE, Map.of("name", "single", "partitions", "2", "exclusive", "true")))
                .hasMessageContaining("cannot be partitioned and exclusive");
        assertThatThrownBy(() -> administer(AdminVerb.QUEUE_ALTER, Map.of("name", "orders", "exclusive", "true")))
                .hasMessageContaining("cannot be partitioned and exclusive");
    }
}
