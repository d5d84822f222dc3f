package io.corduroy.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.stream.Streams;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues and streams with more partitions than there are logs. */
@SuppressWarnings("NullAway.Init") // each test starts the broker that it needs
@Tag("slow")
class PartitionLayoutTest {

    private static final int MESSAGES = 60;

    private Broker broker;
    private Connection operator;

    private void start(int logs) throws JMSException {
        broker = Broker.withPartitions(logs);
        operator = broker.connect();
    }

    @AfterEach
    void close() throws JMSException {
        broker.close();
    }

    private List<Map<String, String>> run(AdminVerb verb, String arguments) throws JMSException {
        Map<String, String> parsed = new HashMap<>();
        for (String each : arguments.split(" ", -1)) {
            parsed.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
        }
        return ((AdminConnection) operator).administer(verb, parsed);
    }

    private Map<String, String> row(AdminVerb verb, String arguments) throws JMSException {
        List<Map<String, String>> rows = run(verb, arguments);
        assertThat(rows).hasSize(1);
        return rows.get(0);
    }

    private Session session(int mode) throws JMSException {
        Connection connection = broker.connect();
        connection.start();
        return connection.createSession(mode);
    }

    private Session session() throws JMSException {
        return session(Session.AUTO_ACKNOWLEDGE);
    }

    private static void send(Session session, Destination to, int count) throws JMSException {
        try (MessageProducer producer = session.createProducer(to)) {
            for (int i = 0; i < count; i++) {
                Message message = session.createMessage();
                message.setIntProperty("n", i);
                message.setStringProperty("JMSXGroupID", "key" + i % 30);
                producer.send(message);
            }
        }
    }

    private static List<Message> receiveAll(MessageConsumer consumer, int count) throws JMSException {
        List<Message> received = new ArrayList<>();
        Set<Integer> numbers = new HashSet<>();
        for (int i = 0; i < count; i++) {
            Message message = consumer.receive(20_000);
            assertThat(message).as("message %d of %d", i, count).isNotNull();
            assertThat(numbers.add(message.getIntProperty("n"))).isTrue();
            received.add(message);
        }
        assertThat(consumer.receiveNoWait()).isNull();
        return received;
    }

    private static void assertReceivesInKeyOrder(MessageConsumer consumer, Destination from) throws JMSException {
        Map<String, List<Integer>> byKey = new HashMap<>();
        for (Message message : receiveAll(consumer, MESSAGES)) {
            assertThat(message.getJMSDestination()).isEqualTo(from);
            byKey.computeIfAbsent(message.getStringProperty("JMSXGroupID"), key -> new ArrayList<>())
                    .add(message.getIntProperty("n"));
        }
        assertThat(byKey.values()).allSatisfy(numbers -> assertThat(numbers).isSorted());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aQueueGetsAllItsPartitionsAndActsAsOne(int logs) throws JMSException {
        start(logs);
        run(AdminVerb.QUEUE_CREATE, "name=orders partitions=12");
        Session session = session(Session.SESSION_TRANSACTED);
        Queue orders = session.createQueue("orders");
        send(session, orders, MESSAGES);
        session.commit();

        assertThat(run(AdminVerb.QUEUE_DIAGNOSE, "name=orders")).hasSize(12);
        assertThat(row(AdminVerb.QUEUE_LIST, "limit=1")).containsEntry("messages", "60");
        Enumeration<?> browsed = session.createBrowser(orders).getEnumeration();
        assertThat(Collections.list(browsed)).hasSize(MESSAGES);
        try (MessageConsumer consumer = session.createConsumer(orders)) {
            assertReceivesInKeyOrder(consumer, orders);
            session.rollback();
            assertReceivesInKeyOrder(consumer, orders);
            session.commit();
        }
        for (int count : new int[] {5, 1, 7}) {
            run(AdminVerb.QUEUE_ALTER, "name=orders partitions=" + count);
            assertThat(run(AdminVerb.QUEUE_DIAGNOSE, "name=orders")).hasSize(count);
        }
        run(AdminVerb.QUEUE_DELETE, "name=orders");
        assertThat(run(AdminVerb.QUEUE_LIST, "pattern=*")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aDurableSubscriptionKeepsAllPartitionsUntilItsNameIsReused(int logs) throws JMSException {
        start(logs);
        run(AdminVerb.TOPIC_CREATE, "name=events stream=true partitions=7");
        Session session = session();
        Topic events = session.createTopic("events");
        session.createSharedDurableConsumer(events, "audit").close();
        send(session, events, MESSAGES);

        assertThat(row(AdminVerb.SUBSCRIPTION_LIST, "limit=1")).containsEntry("messages", "60");
        assertThatThrownBy(() -> run(AdminVerb.TOPIC_DELETE, "name=events unread=true"))
                .hasMessageContaining("1 subscriptions");
        try (MessageConsumer reopened = session().createSharedDurableConsumer(events, "audit")) {
            assertThatThrownBy(() -> session.unsubscribe("audit")).hasMessageContaining("active consumers");
            assertReceivesInKeyOrder(reopened, events);
        }
        session.createSharedDurableConsumer(events, "audit", "n < 40").close();
        send(session, events, MESSAGES);
        assertThat(row(AdminVerb.SUBSCRIPTION_STAT, "topic=events subscription=audit shared=true"))
                .containsEntry("messages", "40");
        session.createSharedDurableConsumer(session.createTopic("other"), "audit")
                .close();
        assertThat(row(AdminVerb.SUBSCRIPTION_LIST, "pattern=*")).containsEntry("topic", "other");
        run(AdminVerb.TOPIC_DELETE, "name=events unread=true");
        assertThat(row(AdminVerb.TOPIC_LIST, "pattern=*")).containsEntry("name", "other");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noSubscriberMissesAMessageWhileAStreamIsWidened(int logs) throws Exception {
        start(logs);
        run(AdminVerb.TOPIC_CREATE, "name=events stream=true");
        Session sender = session();
        Topic events = sender.createTopic("events");
        run(AdminVerb.SUBSCRIPTION_CREATE, "topic=events subscription=offline shared=true");
        List<MessageConsumer> online = new ArrayList<>(
                List.of(session().createConsumer(events), session().createSharedConsumer(events, "shared")));
        for (int count : new int[] {4, 9}) {
            FutureTask<?> widening =
                    new FutureTask<>(() -> run(AdminVerb.TOPIC_ALTER, "name=events partitions=" + count));
            new Thread(widening).start();
            online.add(session().createSharedDurableConsumer(events, "during" + count));
            for (int round = 0; round < 2; round++) {
                send(sender, events, MESSAGES);
                widening.get();
                try (MessageConsumer offline = sender.createSharedDurableConsumer(events, "offline")) {
                    receiveAll(offline, MESSAGES);
                }
                for (MessageConsumer each : online) {
                    receiveAll(each, MESSAGES);
                }
            }
        }

        assertThat(row(AdminVerb.TOPIC_LAYOUT, "name=events")).containsEntry("partitions", "9");
        assertThatThrownBy(() -> run(AdminVerb.TOPIC_ALTER, "name=events partitions=8"))
                .hasMessageContaining("cannot be removed");
    }

    @Test
    void aSubscriberReceivesFromEveryPartitionOfTheWidestStream() throws JMSException {
        start(3);
        run(AdminVerb.TOPIC_CREATE, "name=events stream=true partitions=60");
        Session sender = session();
        Topic events = sender.createTopic("events");
        MessageConsumer subscriber = session().createSharedDurableConsumer(events, "all");
        run(AdminVerb.TOPIC_ALTER, "name=events partitions=" + QueueLayout.MAX_QUEUE_PARTITIONS);
        Map<Integer, String> keys = new HashMap<>();
        for (int i = 0; keys.size() < QueueLayout.MAX_QUEUE_PARTITIONS; i++) {
            DestinationName name = new DestinationName(DestinationName.Kind.TOPIC, "events");
            keys.put(QueueLayout.queuePartitionOfKey(name, "k" + i, QueueLayout.MAX_QUEUE_PARTITIONS), "k" + i);
        }
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageProducer producer = transacted.createProducer(events);
        for (String key : keys.values()) {
            Message message = transacted.createMessage();
            message.setStringProperty("JMSXGroupID", key);
            producer.send(message);
        }
        transacted.commit();

        for (int left = keys.size(); left > 0; left--) {
            Message message = subscriber.receive(60_000);
            assertThat(keys.remove(message.getIntProperty(Streams.PARTITION_PROPERTY)))
                    .isEqualTo(message.getStringProperty("JMSXGroupID"));
        }
    }

    @Test
    void queuesArePlacedEvenlyAlsoOnAddedLogs() throws JMSException {
        start(2);
        run(AdminVerb.CLUSTER_GROW, AdminArgument.PARTITION_COUNT.key() + "=4");
        Await.until(
                "four partitions run",
                () -> ((AdminConnection) operator)
                                .administer(AdminVerb.NODE_STAT, Map.of())
                                .size()
                        >= 4);
        for (int i = 0; i < 8; i++) {
            run(AdminVerb.QUEUE_CREATE, "name=orders." + i + " layout=even");
        }

        assertThat(run(AdminVerb.QUEUE_LIST, "pattern=*"))
                .extracting(row -> row.get("partition"))
                .containsExactlyInAnyOrder("1", "1", "2", "2", "3", "3", "4", "4");
        Session session = session();
        send(session, session.createQueue("orders.0"), MESSAGES);
        for (int i = 0; i < 7; i++) {
            run(AdminVerb.MESSAGE_MOVE, "from=orders." + i + " to=orders." + (i + 1));
        }
        receiveAll(session.createConsumer(session.createQueue("orders.7")), MESSAGES);
    }

    @Test
    void deadLettersOfAllPartitionsReachAPartitionedQueueAndReturn() throws JMSException {
        start(2);
        run(AdminVerb.QUEUE_CREATE, "name=DLQ partitions=3");
        run(AdminVerb.QUEUE_CREATE, "name=orders layout=2,2,1,1 max-deliveries=1");
        Session session = session(Session.SESSION_TRANSACTED);
        Queue orders = session.createQueue("orders");
        send(session, orders, MESSAGES);
        session.commit();
        MessageConsumer consumer = session.createConsumer(orders);
        receiveAll(consumer, MESSAGES);
        session.rollback();

        try (Session dead = session(Session.SESSION_TRANSACTED)) {
            receiveAll(dead.createConsumer(dead.createQueue("DLQ")), MESSAGES);
        }
        assertThat(row(AdminVerb.MESSAGE_RETRY, "name=DLQ")).containsEntry("affected", "60");
        assertReceivesInKeyOrder(consumer, orders);
    }

    @Test
    void aRecreatedStreamStartsEmptyForAConnectedProducer() throws JMSException {
        start(3);
        Session session = session();
        Topic events = session.createTopic("events");
        for (String layout : List.of("1,2,3,1", "3,3", "2")) {
            run(AdminVerb.TOPIC_CREATE, "name=events stream=true layout=" + layout);
            send(session, events, MESSAGES);

            assertThat(row(AdminVerb.TOPIC_STAT, "name=events")).containsEntry("retained", "60");
            run(AdminVerb.TOPIC_DELETE, "name=events force=true");
        }
    }

    @Test
    void aProducerRoutesByKeyUnlessItNamesThePartition() throws JMSException {
        start(2);
        run(AdminVerb.TOPIC_CREATE, "name=events stream=true partitions=3");
        Session session = operator.createSession();
        operator.start();
        Topic events = session.createTopic("events");
        MessageConsumer consumer = session.createConsumer(events);
        for (int count : new int[] {3, 8}) {
            run(AdminVerb.TOPIC_ALTER, "name=events partitions=" + count);
            send(session, events, MESSAGES);
            for (Message message : receiveAll(consumer, MESSAGES)) {
                assertThat(message.getIntProperty("JMS_CORDUROY_Partition"))
                        .isEqualTo(QueueLayout.queuePartitionOfKey(
                                new DestinationName(DestinationName.Kind.TOPIC, "events"),
                                message.getStringProperty("JMSXGroupID"),
                                count));
            }
        }

        send(session, session.createTopic("events?stream.partition=7"), 5);

        assertThat(receiveAll(consumer, 5))
                .extracting(message -> message.getIntProperty("JMS_CORDUROY_Partition"))
                .containsOnly(7);
        assertThatThrownBy(() -> send(session, session.createTopic("events?stream.partition=8"), 1))
                .hasMessageContaining("it has 0 to 7");
        assertThatThrownBy(() -> send(session, session.createTopic("events?stream.partition=x"), 1))
                .hasMessageContaining("must be a number");
        run(AdminVerb.TOPIC_ALTER, "name=events partitions=9");
        send(session, session.createTopic("events?stream.partition=8"), 1);
        receiveAll(consumer, 1);
    }

    @Test
    void impossibleLayoutsAreRefused() throws JMSException {
        start(2);

        assertThatThrownBy(() -> run(AdminVerb.QUEUE_CREATE, "name=a layout=1,3"))
                .hasMessageContaining("only 2");
        assertThatThrownBy(() -> run(AdminVerb.QUEUE_CREATE, "name=a layout=1,2 partitions=3"))
                .hasMessageContaining("lists 2");
        assertThatThrownBy(() -> run(AdminVerb.QUEUE_CREATE, "name=a layout=0")).hasMessageContaining("allowed");
        assertThatThrownBy(() -> run(AdminVerb.TOPIC_CREATE, "name=a layout=1,2"))
                .hasMessageContaining("only queues and streams");
        assertThat(run(AdminVerb.QUEUE_LIST, "pattern=*")).isEmpty();
    }
}
