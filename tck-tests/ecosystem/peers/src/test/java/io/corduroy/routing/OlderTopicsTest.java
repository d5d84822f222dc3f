package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.routing.GroupedOrders.Sending;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Groups across topics that were in use before their pattern, with default settings on four log partitions. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class OlderTopicsTest {
    private static final int PARTITIONS = 4;
    private static final String PATTERN = "orders.*";

    /** One topic per log partition, the last partition first. */
    private static final List<String> TOPICS = IntStream.range(0, PARTITIONS)
            .mapToObj(step -> hashedTo(PARTITIONS - step))
            .toList();

    @TempDir
    Path directory;

    private final List<RoutingClient> clients = new ArrayList<>();
    private NodeConfig config;
    private Node node;
    private String url;
    private RoutingClient publisher;
    private RoutingClient subscriber;

    enum Kind {
        NON_DURABLE,
        DURABLE,
        SHARED,
        SHARED_DURABLE
    }

    enum Mode {
        BLOCKING,
        ASYNCHRONOUS,
        NON_PERSISTENT,
        TRANSACTED,
        XA
    }

    private static String hashedTo(int partition) {
        return IntStream.range(0, 1_000)
                .mapToObj(number -> "orders." + number)
                .filter(name -> partition
                        == MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, name), PARTITIONS))
                .findFirst()
                .orElseThrow();
    }

    private void start(NodeConfig base) throws Exception {
        config = base.withAssignment("listen.address=127.0.0.1:" + LocalPorts.reserve())
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("node.partitions=" + PARTITIONS);
        node = Node.start(config);
        url = node.listen();
        publisher = connect(false);
        subscriber = connect(true);
    }

    private void start() throws Exception {
        start(NodeConfig.defaults());
    }

    private void restart() throws Exception {
        node.close();
        node = Node.start(config);
        url = node.listen();
    }

    private RoutingClient connect(boolean routing) throws JMSException {
        RoutingClient connected = new RoutingClient(new CorduroyConnectionFactory(url + "?routing=" + routing), 0);
        clients.add(connected);
        return connected;
    }

    @AfterEach
    void stop() throws Exception {
        for (RoutingClient each : clients) {
            each.close();
        }
        node.close();
    }

    private MessageConsumer subscribe(Kind kind) throws JMSException {
        Session session = subscriber.connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        Topic pattern = subscriber.topic(PATTERN);
        return switch (kind) {
            case NON_DURABLE -> session.createConsumer(pattern);
            case DURABLE -> session.createDurableSubscriber(pattern, "s");
            case SHARED -> session.createSharedConsumer(pattern, "s");
            case SHARED_DURABLE -> session.createSharedDurableConsumer(pattern, "s");
        };
    }

    private Map<String, String> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        List<Map<String, String>> rows = ((AdminConnection) subscriber.connection).administer(verb, arguments);
        return rows.isEmpty() ? Map.of() : rows.get(0);
    }

    /** The log partitions of {@link #TOPICS}, one digit each. */
    private String partitions() throws JMSException {
        StringBuilder digits = new StringBuilder();
        for (String topic : TOPICS) {
            digits.append(
                    administer(AdminVerb.TOPIC_STAT, Map.of("name", topic)).get("partition"));
        }
        return digits.toString();
    }

    /** Orders whose publishing session stays open, and has used every topic. */
    private GroupedOrders ordersInUse() throws JMSException {
        GroupedOrders orders = new GroupedOrders(publisher, TOPICS);
        orders.send(publisher.session, Sending.BLOCKING);
        assertThat(partitions()).isEqualTo("4321");
        return orders;
    }

    @ParameterizedTest
    @EnumSource
    void aGroupKeepsItsOrderAndItsConsumer(Kind kind) throws Exception {
        start();
        GroupedOrders orders = ordersInUse();
        MessageConsumer[] consumers = new MessageConsumer[kind == Kind.SHARED || kind == Kind.SHARED_DURABLE ? 2 : 1];
        for (int i = 0; i < consumers.length; i++) {
            consumers[i] = subscribe(kind);
        }

        orders.send(publisher.session, Sending.ASYNCHRONOUS);

        orders.expectOneConsumerPerGroup(consumers);
    }

    @ParameterizedTest
    @EnumSource
    void aRunningPublisherLosesNothingFromTheSubscriptionOn(Mode mode) throws Exception {
        start();
        try (RunningPublisher running = new RunningPublisher(mode)) {
            running.inUse.get();

            MessageConsumer consumer = subscribe(Kind.NON_DURABLE);
            int owedFrom = running.unsent.get();
            int end = running.finishAfter(200);

            int next = owedFrom;
            while (next < end) {
                int number = subscriber.next(consumer).getIntProperty("number");
                if (number >= owedFrom || next > owedFrom) { // earlier ones overlap the call and are optional
                    assertThat(number).isEqualTo(next++);
                }
            }
            assertThat(consumer.receiveNoWait()).isNull();
        }
    }

    @Test
    void topicsAreGatheredAfterARestartAndStaySo() throws Exception {
        start(NodeConfig.defaults().withAssignment("node.data=" + directory));
        GroupedOrders orders = ordersInUse();
        restart();

        subscribe(Kind.DURABLE).close();
        orders.send(publisher.session, Sending.ASYNCHRONOUS);
        publisher.session.close();
        restart();

        orders.expectInOrder(subscribe(Kind.DURABLE));
    }

    @Test
    void aSubscriptionThatAnOperatorCreatesGathersToo() throws Exception {
        start();
        GroupedOrders orders = ordersInUse();

        administer(
                AdminVerb.SUBSCRIPTION_CREATE,
                Map.of("topic", "corduroy.wildcard:" + PATTERN, "subscription", "s", "client-id", subscriber.word));
        orders.send(publisher.session, Sending.ASYNCHRONOUS);

        orders.expectInOrder(subscribe(Kind.DURABLE));
    }

    @Test
    void aGatheredTopicKeepsItsSettingsAndTakesSubscribersOfItsOwn() throws Exception {
        start();
        String topic = TOPICS.get(0);
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", topic, "max-deliveries", "7"));
        subscriber.consumer("t:" + topic).close();
        publisher.publish(topic);
        subscribe(Kind.NON_DURABLE);

        MessageConsumer direct = subscriber.consumer("t:" + topic);
        publisher.publish(topic);

        subscriber.expect(direct, topic);
        assertThat(administer(AdminVerb.TOPIC_STAT, Map.of("name", topic)))
                .containsEntry("partition", "1")
                .containsEntry("max-deliveries", "7");
    }

    @Test
    void aTopicStaysIfItHasASubscriptionRetainsMessagesOrIsHashedOnPurpose() throws Exception {
        start();
        subscriber
                .session
                .createDurableSubscriber(subscriber.topic(TOPICS.get(0)), "own")
                .close();
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", TOPICS.get(1), "retention-time", "1h"));
        administer(AdminVerb.TOPIC_CREATE, Map.of("name", TOPICS.get(2), "layout", "hashed"));
        String[] topics = TOPICS.toArray(String[]::new);
        publisher.publish(topics);

        MessageConsumer wildcard = subscribe(Kind.NON_DURABLE);
        publisher.publish(topics);

        assertThat(partitions()).isEqualTo("4321");
        subscriber.expectInAnyOrder(wildcard, topics);
        subscriber.expect(
                subscriber.session.createDurableSubscriber(subscriber.topic(topics[0]), "own"), topics[0], topics[0]);
    }

    /** Sends numbered messages of one group to the topics in turn, in units of {@link #UNIT}, on a thread of its own. */
    private final class RunningPublisher implements AutoCloseable, CompletionListener {
        private static final int UNIT = 10;

        final CompletableFuture<Void> inUse = new CompletableFuture<>();

        /** The first number whose send has not begun. */
        final AtomicInteger unsent = new AtomicInteger();

        private final Mode mode;
        private final XAConnection connection = new CorduroyXAConnectionFactory(url).createXAConnection();
        private final CompletableFuture<Integer> sent = new CompletableFuture<>();
        private volatile int limit = Integer.MAX_VALUE;

        RunningPublisher(Mode mode) throws JMSException {
            this.mode = mode;
            new Thread(this::run, "publisher").start();
        }

        /** Returns how many messages were sent in all. */
        int finishAfter(int more) throws Exception {
            limit = unsent.get() + more;
            return sent.get();
        }

        private void run() {
            try {
                int number = 0;
                try (Session session = mode == Mode.XA
                        ? connection.createXASession()
                        : connection.createSession(mode == Mode.TRANSACTED, Session.AUTO_ACKNOWLEDGE)) {
                    MessageProducer producer = session.createProducer(null);
                    producer.setDeliveryMode(
                            mode == Mode.NON_PERSISTENT ? DeliveryMode.NON_PERSISTENT : DeliveryMode.PERSISTENT);
                    for (; number < limit; number += UNIT) {
                        sendUnit(session, producer, number);
                        inUse.complete(null);
                    }
                }
                sent.complete(number);
            } catch (JMSException | XAException | RuntimeException e) {
                inUse.completeExceptionally(e);
                sent.completeExceptionally(e);
            }
        }

        private void sendUnit(Session session, MessageProducer producer, int first) throws JMSException, XAException {
            XAResource resource = mode == Mode.XA ? ((XASession) session).getXAResource() : null;
            Branch branch = new Branch("unit " + first);
            if (resource != null) {
                resource.start(branch, XAResource.TMNOFLAGS);
            }
            for (int number = first; number < first + UNIT; number++) {
                Message message = session.createMessage();
                message.setStringProperty("JMSXGroupID", "order");
                message.setIntProperty("number", number);
                Topic topic = session.createTopic(TOPICS.get(number % PARTITIONS));
                unsent.set(number + 1);
                if (mode == Mode.ASYNCHRONOUS) {
                    producer.send(topic, message, this);
                } else {
                    producer.send(topic, message);
                }
            }
            if (resource != null) {
                resource.end(branch, XAResource.TMSUCCESS);
                resource.prepare(branch);
                resource.commit(branch, false);
            } else if (mode == Mode.TRANSACTED) {
                session.commit();
            }
        }

        @Override
        public void onCompletion(Message message) {}

        @Override
        public void onException(Message message, Exception e) {
            sent.completeExceptionally(e);
        }

        @Override
        public void close() throws JMSException {
            limit = 0;
            connection.close();
        }
    }
}
