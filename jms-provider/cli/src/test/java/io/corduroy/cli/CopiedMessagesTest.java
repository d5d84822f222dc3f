package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.TcpProxy;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The copies that forks, virtual topics and wildcards make, with dead letters, limits and added partitions. */
@Tag("slow")
class CopiedMessagesTest {
    private static final String TOPIC = "VirtualTopic.t";
    private static final int PARTITIONS = 2;

    private Node node;
    private String url;
    private Connection connection;
    private Session session;

    @BeforeEach
    void start() throws Exception {
        node = Node.start(NodeConfig.defaults()
                .withAssignment("listen.address=127.0.0.1:0")
                .withAssignment("delivery.grace-period=200ms")
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("node.partitions=" + PARTITIONS));
        url = node.listen();
        connection = connect(url);
        session = connection.createSession();
    }

    @AfterEach
    void stop() throws Exception {
        connection.close();
        node.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aRetryReturnsTheDeadLetterOfAForkToTheFork(int queuePartitions) throws Exception {
        run(AdminVerb.QUEUE_CREATE, "name=orders max-deliveries=1 partitions=" + queuePartitions);
        byte[] body = new byte[1_200_000];
        BytesMessage sent = session.createBytesMessage();
        sent.writeBytes(body);
        session.createProducer(session.createQueue("orders")).send(sent);
        run(AdminVerb.QUEUE_FORK, "name=orders new=trial");

        Message retried = failTwiceAndReceive("trial");

        assertThat(retried.getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
        assertThat(retried.getBody(byte[].class)).isEqualTo(body);
        assertThat(depth("orders")).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRetryReturnsTheDeadLetterOfAConsumerQueueToThatQueueAlone(boolean local) throws Exception {
        run(AdminVerb.QUEUE_CREATE, "max-deliveries=1 name=" + consumerQueue(local));
        run(AdminVerb.QUEUE_CREATE, "name=" + consumerQueue(!local));
        String id = publish();
        awaitDepth(consumerQueue(!local), 1);

        assertThat(failTwiceAndReceive(consumerQueue(local)).getJMSMessageID()).isEqualTo(id);
        assertThat(depth(consumerQueue(!local))).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFullConsumerQueueRejectsPublishersUntilItHasRoom(boolean local) throws Exception {
        String queue = consumerQueue(local);
        run(AdminVerb.QUEUE_CREATE, "max-messages=3 name=" + queue);
        int accepted = 0;
        while (tryPublish()) {
            assertThat(++accepted).isLessThanOrEqualTo(local ? 3 : 500);
            Delay.forMs(20); // a slow publisher, so that few messages are under way when the limit is reached
        }
        assertThat(accepted).isGreaterThanOrEqualTo(3);
        awaitDepth(queue, accepted);

        run(AdminVerb.MESSAGE_PURGE, "name=" + queue);
        Await.until("a message is accepted again", this::tryPublish);
        awaitDepth(queue, 1);
    }

    @Test
    void aWildcardSubscriberThatLearnsLateOfAnAddedPartitionMissesNothing() throws Exception {
        try (TcpProxy proxy = new TcpProxy(url);
                Connection slow = connect(proxy.url())) {
            MessageConsumer subscriber = slow.createSession().createConsumer(session.createTopic("VirtualTopic.*"));
            proxy.toClient().holdForMs(1_500);
            createTopicOnAddedPartition();
            String id = publish();

            assertThat(next(subscriber).getJMSMessageID()).isEqualTo(id);
        }
    }

    @Test
    void aWildcardSubscriberThatMissedMessagesOfAnAddedPartitionIsTold() throws Exception {
        try (TcpProxy proxy = new TcpProxy(url);
                Connection absent = connect(proxy.url())) {
            CompletableFuture<JMSException> told = new CompletableFuture<>();
            absent.setExceptionListener(e -> {
                if (!"MESSAGES_MISSED".equals(e.getErrorCode())) { // the gap on the original partitions
                    told.complete(e);
                }
            });
            absent.createSession()
                    .createConsumer(session.createTopic("VirtualTopic.*"))
                    .setMessageListener(message -> {});
            MessageConsumer polling = absent.createSession().createConsumer(session.createTopic("VirtualTopic.*"));
            proxy.hold();
            proxy.cut();
            createTopicOnAddedPartition();
            publish();
            proxy.release();

            assertThat(told.get()).hasMessageContainingAll("may have missed messages", "VirtualTopic.*");
            assertThatThrownBy(() -> next(polling)).hasMessageContaining("may have missed messages");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void aRetryReturnsAMessageThatWasMovedOutOfAForkToTheFork(int queuePartitions) throws Exception {
        run(AdminVerb.QUEUE_CREATE, "name=orders partitions=" + queuePartitions);
        run(AdminVerb.QUEUE_CREATE, "name=parked");
        session.createProducer(session.createQueue("orders")).send(session.createMessage());
        run(AdminVerb.QUEUE_FORK, "name=orders new=trial");

        run(AdminVerb.MESSAGE_MOVE, "from=trial to=parked");
        assertThat(depth("parked")).isOne();
        run(AdminVerb.MESSAGE_RETRY, "name=parked");

        assertThat(depth("trial")).isOne();
        assertThat(depth("orders")).isOne();
    }

    private void createTopicOnAddedPartition() throws Exception {
        run(AdminVerb.CLUSTER_GROW, "partition-count=3");
        Await.until(
                "the partition is added",
                () -> ((AdminConnection) connection)
                        .administer(AdminVerb.CLUSTER_MOVES, Map.of())
                        .isEmpty());
        run(AdminVerb.TOPIC_CREATE, "layout=3 name=" + TOPIC);
    }

    private Message failTwiceAndReceive(String queue) throws Exception {
        run(AdminVerb.QUEUE_CREATE, "name=DLQ");
        Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = transacted.createConsumer(transacted.createQueue(queue));
        for (int round = 0; round < 2; round++) {
            next(consumer);
            transacted.rollback();
            awaitDepth("DLQ", 1);
            assertThat(run(AdminVerb.MESSAGE_RETRY, "name=DLQ").get(0))
                    .containsEntry("target", queue)
                    .containsEntry("affected", "1");
        }
        return next(consumer);
    }

    private static Message next(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(15_000);
        assertThat(message).isNotNull();
        return message;
    }

    private static Connection connect(String url) throws JMSException {
        Connection connection = new CorduroyConnectionFactory(url + "?routing=true").createConnection();
        connection.start();
        return connection;
    }

    /** A queue on the topic's partition, or on the other one. */
    private static String consumerQueue(boolean local) {
        return IntStream.range(0, 100)
                .mapToObj(n -> "Consumer." + n + "." + TOPIC)
                .filter(name -> local == (homeOf(name) == homeOf(TOPIC)))
                .findFirst()
                .orElseThrow();
    }

    private static int homeOf(String name) {
        return MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, name), PARTITIONS);
    }

    private String publish() throws JMSException {
        Message message = session.createMessage();
        session.createProducer(session.createTopic(TOPIC)).send(message);
        return message.getJMSMessageID();
    }

    private boolean tryPublish() throws JMSException {
        try {
            publish();
            return true;
        } catch (ResourceAllocationException e) {
            assertThat(e).hasMessageContainingAll("Consumer.", "max-messages");
            return false;
        }
    }

    private int depth(String queue) throws JMSException {
        return Integer.parseInt(
                run(AdminVerb.QUEUE_STAT, "name=" + queue).get(0).get("messages"));
    }

    private void awaitDepth(String queue, int count) throws Exception {
        Await.until(queue + " has " + count + " messages", () -> depth(queue) >= count);
        assertThat(depth(queue)).isEqualTo(count);
    }

    private List<Map<String, String>> run(AdminVerb verb, String arguments) throws JMSException {
        Map<String, String> parsed = new HashMap<>();
        for (String each : arguments.split(" ", -1)) {
            String[] pair = each.split("=", 2);
            parsed.put(pair[0], pair[1]);
        }
        return ((AdminConnection) connection).administer(verb, parsed);
    }
}
