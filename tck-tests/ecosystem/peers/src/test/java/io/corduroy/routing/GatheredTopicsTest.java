package io.corduroy.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.transaction.xa.XAResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where topics are placed, and what that means for groups, beyond the {@link GroupCases} that Classic shares. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class GatheredTopicsTest {
    private static final int PARTITIONS = 4;
    private static final String WARNING = "message groups can be reordered";

    @TempDir
    Path directory;

    private final List<RoutingClient> clients = new ArrayList<>();
    private NodeConfig config;
    private Node node;
    private String url;
    private RoutingClient client;

    private void start(NodeConfig base) throws Exception {
        config = base.withAssignment("listen.address=127.0.0.1:" + LocalPorts.reserve())
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("node.partitions=" + PARTITIONS);
        node = Node.start(config);
        url = node.listen();
        client = connect(true);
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

    private Map<String, String> administer(AdminVerb verb, String name, String... pairs) throws JMSException {
        Map<String, String> arguments = new HashMap<>(Map.of("name", name));
        for (int i = 0; i < pairs.length; i += 2) {
            arguments.put(pairs[i], pairs[i + 1]);
        }
        List<Map<String, String>> rows = ((AdminConnection) client.connection).administer(verb, arguments);
        return rows.isEmpty() ? Map.of() : rows.get(0);
    }

    private String partitionOf(String topic) throws JMSException {
        return String.valueOf(administer(AdminVerb.TOPIC_STAT, topic).get("partition"));
    }

    /** The first name with a prefix that hashes to a partition. */
    private static String hashedTo(int partition, String prefix) {
        return IntStream.range(0, 1_000)
                .mapToObj(number -> prefix + number)
                .filter(name -> partition
                        == MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, name), PARTITIONS))
                .findFirst()
                .orElseThrow();
    }

    /** Orders whose steps hash to all partitions, the last one first. */
    private static GroupedOrders orders(RoutingClient sender, String prefix) {
        return new GroupedOrders(
                sender,
                IntStream.range(0, PARTITIONS)
                        .mapToObj(step -> hashedTo(PARTITIONS - step, prefix))
                        .toList());
    }

    private MessageConsumer sharedConsumer(RoutingClient of, String pattern, boolean durable) throws JMSException {
        Session session = of.connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
        return durable
                ? session.createSharedDurableConsumer(of.topic(pattern), "shared")
                : session.createSharedConsumer(of.topic(pattern), "shared");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aGroupHasOneConsumerOfASharedSubscription(boolean durable) throws Exception {
        start();
        MessageConsumer first = sharedConsumer(client, "orders.*", durable);
        MessageConsumer second = sharedConsumer(client, "orders.*", durable);
        GroupedOrders orders = orders(client, "orders.");

        orders.send(Sending.ASYNCHRONOUS);

        orders.expectOneConsumerPerGroup(first, second);
    }

    @Test
    void anXaBranchKeepsTheOrderOfItsGroups() throws Exception {
        start();
        List<MessageConsumer> consumers =
                List.of(client.consumer("t:VirtualTopic.*"), client.consumer("q:Consumer.A.VirtualTopic.*"));
        GroupedOrders orders = orders(client, "VirtualTopic.");

        try (XAConnection connection = new CorduroyXAConnectionFactory(url).createXAConnection()) {
            XASession session = connection.createXASession();
            XAResource resource = session.getXAResource();
            Branch branch = new Branch("orders");
            resource.start(branch, XAResource.TMNOFLAGS);
            orders.send(session, Sending.BLOCKING);
            resource.end(branch, XAResource.TMSUCCESS);
            resource.prepare(branch);
            resource.commit(branch, false);
        }

        for (MessageConsumer consumer : consumers) {
            orders.expectInOrder(consumer);
        }
    }

    @Test
    void aPartitionedConsumerQueueKeepsEachGroupOnItsPartition() throws Exception {
        start();
        String queue = "Consumer.A.VirtualTopic.#";
        administer(AdminVerb.QUEUE_CREATE, queue, "partitions", String.valueOf(PARTITIONS));
        GroupedOrders orders = new GroupedOrders(client, List.of("q:" + queue, "VirtualTopic.a", "VirtualTopic.b"));
        MessageConsumer[] consumers = new MessageConsumer[2];
        for (int i = 0; i < consumers.length; i++) {
            Session session = client.connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
            consumers[i] = session.createConsumer(client.destination("q:" + queue));
        }

        orders.send(Sending.BLOCKING);

        orders.expectOneConsumerPerGroup(consumers);
    }

    @Test
    void publishersNeedNoOption() throws Exception {
        start();
        RoutingClient plain = connect(false);
        GroupedOrders early = orders(plain, "VirtualTopic.");
        early.send(Sending.BLOCKING);
        MessageConsumer queue = client.consumer("q:Consumer.A.VirtualTopic.*");
        MessageConsumer subscriber = client.consumer("t:orders.*");
        GroupedOrders late = orders(plain, "orders.");

        early.send(Sending.TRANSACTED);
        late.send(Sending.TRANSACTED);

        early.expectInOrder(queue);
        late.expectInOrder(subscriber);
    }

    @Test
    void onlyTopicsThatAPatternOrARuleNamesAreGathered() throws Exception {
        start(NodeConfig.parse("rules", """
                destinations:
                  rules:
                    - match: "topic:ticks.*"
                      layout: hashed
                    - match: "topic:orders.*"
                      layout: 3
                    - match: "topic:early.*"
                      layout: gathered
                """));
        client.consumer("t:ticks.*,orders.*,matched.*");
        List<String> prefixes = List.of("plain.", "matched.", "early.", "ticks.", "orders.");

        List<String> partitions = new ArrayList<>();
        for (String prefix : prefixes) {
            client.publish(hashedTo(2, prefix));
            administer(AdminVerb.TOPIC_CREATE, hashedTo(4, prefix));
            partitions.add(partitionOf(hashedTo(2, prefix)) + partitionOf(hashedTo(4, prefix)));
        }

        assertThat(partitions).containsExactly("24", "11", "11", "24", "33");
        assertThatThrownBy(() -> administer(AdminVerb.QUEUE_CREATE, "q", "layout", "gathered"))
                .hasMessageContaining("for topics");
    }

    @Test
    void groupsKeepTheirOrderAcrossARestart() throws Exception {
        start(NodeConfig.defaults().withAssignment("node.data=" + directory));
        MessageConsumer subscriber = sharedConsumer(client, "VirtualTopic.*", true);
        client.consumer("q:Consumer.A.VirtualTopic.*").close();
        GroupedOrders orders = orders(client, "VirtualTopic.");
        orders.send(Sending.ASYNCHRONOUS);

        restart();

        orders.expectInOrder(subscriber);
        orders.expectInOrder(client.consumer("q:Consumer.A.VirtualTopic.*"));
    }

    @Test
    void clientsOfAGatheredTopicOutliveAServerWithoutADataDirectory() throws Exception {
        start();
        String topic = hashedTo(2, "VirtualTopic.");
        MessageConsumer subscriber = client.consumer("t:" + topic);
        client.send("t:" + topic, "before");
        client.expect(subscriber, "before");

        restart();
        assertThat(subscriber.receiveNoWait()).isNull();
        client.send("t:" + topic, "after");

        client.expect(subscriber, "after");
    }

    @Test
    void aDeletedTopicIsGatheredAgainByItsProducer() throws Exception {
        start();
        String topic = hashedTo(2, "VirtualTopic.");
        MessageProducer producer = client.session.createProducer(client.topic(topic));
        Message message = client.session.createMessage();
        producer.send(message);

        administer(AdminVerb.TOPIC_DELETE, topic);
        producer.send(message);

        assertThat(partitionOf(topic)).isEqualTo("1");
    }

    @Test
    void topicsThatAreApartDrawAWarningAndCanBeMoved() throws Exception {
        start();
        GroupedOrders orders = orders(connect(false), "orders.");
        List<MessageConsumer> own = new ArrayList<>();
        for (String topic : orders.topics()) {
            own.add(client.consumer("t:" + topic));
        }
        String first = orders.topics().get(0);
        administer(AdminVerb.TOPIC_ALTER, first, "max-deliveries", "7");
        MessageConsumer subscriber = client.session.createDurableSubscriber(client.topic("orders.*"), "all");
        for (MessageConsumer each : own) {
            each.close();
        }

        assertThat(logOf(orders).lines().filter(line -> line.contains(WARNING)))
                .hasSize(PARTITIONS - 1)
                .anyMatch(line -> line.contains("corduroy topic alter " + first + " --layout 1"));
        assertThatThrownBy(() -> administer(AdminVerb.TOPIC_ALTER, first, "layout", "1"))
                .hasMessageContaining("backlog");
        for (int i = 0; i < orders.count(); i++) {
            client.next(subscriber);
        }
        subscriber.close();
        for (String topic : orders.topics().subList(0, PARTITIONS - 1)) {
            administer(AdminVerb.TOPIC_ALTER, topic, "layout", "1");
        }

        assertThat(logOf(orders)).doesNotContain(WARNING);
        orders.expectInOrder(client.session.createDurableSubscriber(client.topic("orders.*"), "all"));
        assertThat(administer(AdminVerb.TOPIC_STAT, first)).containsEntry("max-deliveries", "7");
    }

    @Test
    void aTopicIsMovedOnlyWithoutSubscriptions() throws Exception {
        start();
        String topic = hashedTo(2, "VirtualTopic.");
        client.session.createDurableSubscriber(client.topic(topic), "s").close();

        assertThatThrownBy(() -> administer(AdminVerb.TOPIC_ALTER, topic, "layout", "hashed"))
                .hasMessageContaining("1 subscriptions");
        client.session.unsubscribe("s");
        administer(AdminVerb.TOPIC_ALTER, topic, "layout", "hashed");

        MessageConsumer subscriber = client.consumer("t:" + topic);
        client.publish(topic);
        client.expect(subscriber, topic);
        assertThat(partitionOf(topic)).isEqualTo("2");
    }

    @Test
    void aDurableWildcardSubscriptionIsReplacedOnEveryPartition() throws Exception {
        start();
        String topic = hashedTo(2, "prices.");
        client.session
                .createDurableSubscriber(client.topic("prices.*"), "s", "JMSPriority = 9", false)
                .close();
        client.session.createDurableSubscriber(client.topic("prices.*"), "s").close();
        client.session.createDurableSubscriber(client.topic("prices.>"), "s").close();

        client.publish(topic);

        client.expect(client.session.createDurableSubscriber(client.topic("prices.>"), "s"), topic);
    }

    /** What is logged while the orders are sent. */
    private static String logOf(GroupedOrders orders) throws JMSException {
        PrintStream before = System.err;
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
        try {
            orders.send(Sending.BLOCKING);
        } finally {
            System.setErr(before);
        }
        return log.toString(StandardCharsets.UTF_8);
    }
}
