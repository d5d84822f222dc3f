package io.corduroy.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.admin.AdminAuthorizer;
import io.corduroy.server.admin.AdministrationBean;
import io.corduroy.server.admin.AdministrationMXBean;
import io.corduroy.server.admin.BlockingClient;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.link.RawClient;
import io.corduroy.transport.loop.Loops;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operations on several partitions, with clients that stop half way or compete. */
@Tag("slow")
class SpanningOperationsTest {
    private static final int PARTITIONS = 3;
    private static final String STREAM = "events";
    private static final String WILDCARD = TopicPattern.PREFIX + "prices.*";
    private static final SubscriptionSpec AUDIT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);

    private final Loops loops = Loops.start("client", 1);
    private int instances;
    private Node node;
    private MetadataImage image = new MetadataImage(1, List.of());
    private AdministrationMXBean jmx;

    @BeforeEach
    void start() throws IOException {
        node = Node.startWithClock(
                NodeConfig.defaults().with(Settings.NODE_PARTITIONS, PARTITIONS), System::currentTimeMillis);
        jmx = new AdministrationBean(node.administration());
    }

    @AfterEach
    void stop() {
        node.close();
        loops.close();
    }

    private RawClient attachedTo(int partition) throws InterruptedException {
        RawClient client = new RawClient(handler -> node.connect(loops.all().get(0), handler));
        client.say(new ClientFrame.Hello(
                ProtocolVersion.OLDEST,
                ProtocolVersion.OLDEST,
                new ClientInstanceId(7, ++instances),
                "",
                "",
                "",
                0,
                true,
                "test"));
        image = client.expect(ServerFrame.Welcome.class).image();
        client.say(new ClientFrame.Attach(partition, 1));
        client.expect(ServerFrame.Attached.class);
        return client;
    }

    private void subscribe(String topic) {
        jmx.execute("topic.create", "name=" + STREAM + "&stream=true&layout=1,2,3&partitions=3");
        jmx.execute("subscription.create", "topic=" + topic + "&subscription=audit&shared=true");
    }

    /** Returns whether the partition reports success. */
    private boolean unsubscribeOn(int partition) throws InterruptedException {
        RawClient client = attachedTo(partition);
        client.say(new ClientFrame.Unsubscribe(partition, 2, AUDIT, true, ""));
        return client.expect(ServerFrame.class) instanceof ServerFrame.Done;
    }

    private int subscribedQueuePartitions() throws InterruptedException {
        int queuePartitions = 0;
        for (int partition = 1; partition <= PARTITIONS; partition++) {
            RawClient client = attachedTo(partition);
            client.say(new ClientFrame.Admin(partition, 2, "subscription.list", Map.of()));
            queuePartitions += client.expect(ServerFrame.Rows.class).rows().size();
        }
        return queuePartitions;
    }

    @ParameterizedTest
    @ValueSource(strings = {STREAM, WILDCARD})
    void anUnsubscribeThatReachesOnlySomePartitionsDeletesAllQueuePartitionsOrNone(String topic) throws Exception {
        subscribe(topic);
        boolean done = false;

        for (int partition = PARTITIONS; partition > 0; partition--) {
            done |= unsubscribeOn(partition);
            assertThat(subscribedQueuePartitions()).isEqualTo(done ? 0 : PARTITIONS);
        }

        assertThat(done).isTrue();
    }

    @Test
    void aConsumerOnOneQueuePartitionKeepsTheSubscriptionOnAll() throws Exception {
        subscribe(STREAM);
        RawClient consumer = attachedTo(3);
        consumer.say(new ClientFrame.OpenDestination(
                3,
                2,
                new DestinationName(DestinationName.Kind.TOPIC, STREAM).withQueuePartition(2),
                false,
                Map.of(),
                false));
        int queuePartition =
                consumer.expect(ServerFrame.DestinationOpened.class).destinationId();
        consumer.say(new ClientFrame.OpenConsumer(
                3, 3, 1, 1, queuePartition, AUDIT, "", 1, ClientFrame.OpenConsumer.Mode.SHARED, List.of(), Map.of()));
        consumer.expect(ServerFrame.Done.class);
        RawClient client = attachedTo(1);

        client.say(new ClientFrame.Unsubscribe(1, 2, AUDIT, true, ""));

        assertThat(client.expect(ServerFrame.Failed.class).code()).isEqualTo(ErrorCode.IN_USE);
        assertThat(unsubscribeOn(2)).isFalse();
        assertThat(subscribedQueuePartitions()).isEqualTo(PARTITIONS);
    }

    /** Opens a consumer of the subscription, as a new client, and returns the response. */
    private ServerFrame open(int partition, String topic, int queuePartition, String selector)
            throws InterruptedException {
        RawClient client = attachedTo(partition);
        DestinationName name =
                new DestinationName(DestinationName.Kind.TOPIC, topic).withQueuePartition(queuePartition);
        client.say(new ClientFrame.OpenDestination(partition, 2, name, true, Map.of(), false));
        int id = client.expect(ServerFrame.DestinationOpened.class).destinationId();
        client.say(new ClientFrame.OpenConsumer(
                partition, 3, 1, 1, id, AUDIT, selector, 1, ClientFrame.OpenConsumer.Mode.SHARED, List.of(), Map.of()));
        return client.expect(ServerFrame.class);
    }

    private ServerFrame claimOn(int partition, String topic) throws InterruptedException {
        RawClient client = attachedTo(partition);
        client.say(new ClientFrame.Unsubscribe(partition, 2, AUDIT, false, topic));
        return client.expect(ServerFrame.class);
    }

    private static ErrorCode codeOf(ServerFrame response) {
        assertThat(response).isInstanceOf(ServerFrame.Failed.class);
        return ((ServerFrame.Failed) response).code();
    }

    @Test
    void aRefusedReplacementDeletesNoQueuePartition() throws Exception {
        subscribe(STREAM);
        assertThat(open(3, STREAM, 2, "")).isInstanceOf(ServerFrame.Done.class);

        assertThat(codeOf(open(1, STREAM, 0, "urgent"))).isEqualTo(ErrorCode.SUBSCRIPTION_CONFLICT);
        assertThat(codeOf(claimOn(1, "other"))).isEqualTo(ErrorCode.IN_USE);
        assertThat(codeOf(claimOn(2, "other"))).isEqualTo(ErrorCode.SUBSCRIPTION_UNKNOWN);
        assertThat(subscribedQueuePartitions()).isEqualTo(PARTITIONS);
    }

    @ParameterizedTest
    @ValueSource(strings = {STREAM, WILDCARD})
    void anotherSelectorDeletesAllQueuePartitionsBeforeTheFirstIsCreated(String topic) throws Exception {
        subscribe(topic);
        assertThat(codeOf(claimOn(2, topic))).isEqualTo(ErrorCode.SUBSCRIPTION_UNKNOWN);
        assertThat(subscribedQueuePartitions()).isEqualTo(PARTITIONS);
        int first =
                topic.equals(STREAM) ? 1 : image.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, topic));

        assertThat(open(first, topic, 0, "urgent")).isInstanceOf(ServerFrame.Done.class);

        assertThat(subscribedQueuePartitions()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {STREAM, WILDCARD})
    void aClaimForAnotherTopicDeletesAllQueuePartitionsOrNone(String topic) throws Exception {
        subscribe(topic);
        boolean done = false;
        for (int partition = PARTITIONS; partition > 0; partition--) {
            done |= claimOn(partition, "other") instanceof ServerFrame.Done;
            assertThat(subscribedQueuePartitions()).isEqualTo(done ? 0 : PARTITIONS);
        }
        assertThat(done).isTrue();
    }

    @Test
    void aConsumerWhoseSessionClosesDuringTheReplacementIsNotOpened() throws Exception {
        subscribe(STREAM);
        RawClient client = attachedTo(1);
        client.say(new ClientFrame.OpenDestination(
                1, 2, new DestinationName(DestinationName.Kind.TOPIC, STREAM), true, Map.of(), false));
        int id = client.expect(ServerFrame.DestinationOpened.class).destinationId();

        client.say(new ClientFrame.OpenConsumer(
                1, 3, 1, 1, id, AUDIT, "urgent", 1, ClientFrame.OpenConsumer.Mode.SHARED, List.of(), Map.of()));
        client.say(new ClientFrame.CloseSession(1, 4, 1));
        client.expect(ServerFrame.class);
        client.expect(ServerFrame.class);

        assertThat(open(1, STREAM, 0, "other")).isInstanceOf(ServerFrame.Done.class);
    }

    @Test
    void whatAnInterruptedDeletionHasLeftCanBeUnsubscribed() throws Exception {
        subscribe(STREAM);
        RawClient olderCommand = attachedTo(1);
        olderCommand.say(new ClientFrame.Admin(
                1, 2, "subscription.delete", Map.of("topic", STREAM, "subscription", "audit", "shared", "true")));
        olderCommand.expect(ServerFrame.Done.class);
        assertThat(subscribedQueuePartitions()).isEqualTo(PARTITIONS - 1);

        assertThat(unsubscribeOn(2)).isTrue();
        assertThat(subscribedQueuePartitions()).isZero();
    }

    /** Sends one step of an operation. Share 0 is on the home, and share 1 on log partition 2. */
    private List<Map<String, String>> askQueuePartition(int queuePartition, String verb, Map<String, String> settings) {
        int partition = queuePartition == 0 ? home() : 2;
        Map<String, String> arguments = new HashMap<>(settings);
        arguments.put("name", STREAM);
        arguments.put(QueueLayout.QUEUE_PARTITION_ARGUMENT, String.valueOf(queuePartition));
        CompletableFuture<List<Map<String, String>>> response = new CompletableFuture<>();
        try (BlockingClient client = node.openInternalClient()) {
            client.submit(
                    (engine, done) -> engine.admin(partition, verb, arguments, done),
                    Completion.<List<Map<String, String>>>of(
                            response::complete,
                            failure -> response.completeExceptionally(new AssertionError(failure))));
            return response.join();
        }
    }

    private int home() {
        return image.partitionOf(new DestinationName(DestinationName.Kind.TOPIC, STREAM));
    }

    private Map<String, String> settingsOf(int queuePartition) {
        Map<String, String> row = new HashMap<>(
                askQueuePartition(queuePartition, "topic.stat", Map.of()).get(0));
        row.keySet().retainAll(DestinationSetting.keys());
        return row;
    }

    /** A widening that has lost its turn in a failover adds a partition that a concurrent alteration has not seen. */
    @ParameterizedTest
    @ValueSource(strings = {"partitions=2", "partitions=2&retention-time=30d", "retention-time=30d"})
    void aStreamPartitionThatMissedAnAlterationGetsTheSettingsOfItsHome(String change) throws Exception {
        attachedTo(1);
        jmx.execute("topic.create", "name=" + STREAM + "&stream=true&retention-time=1h&layout=" + home());
        askQueuePartition(0, "topic.alter", Map.of("layout", home() + ",2"));
        RawClient opener = attachedTo(2);
        opener.say(new ClientFrame.OpenDestination(
                2,
                2,
                new DestinationName(DestinationName.Kind.TOPIC, STREAM).withQueuePartition(1),
                false,
                settingsOf(0),
                false));
        opener.expect(ServerFrame.DestinationOpened.class);
        askQueuePartition(0, "topic.alter", Map.of("compact", "true", "retention-time", "none"));

        jmx.execute("topic.alter", "name=" + STREAM + "&" + change);

        assertThat(settingsOf(1)).containsEntry("compact", "true").isEqualTo(settingsOf(0));
    }

    @Test
    void ofSimultaneousForksToOneNameOnlyOneSucceeds() {
        List<String> sources = List.of("a", "b", "c", "d");
        sources.forEach(name -> jmx.execute("queue.create", "name=" + name + "&partitions=3"));
        List<CompletableFuture<String>> responses = new ArrayList<>();

        for (String source : sources) {
            CompletableFuture<String> response = new CompletableFuture<>();
            responses.add(response);
            node.administration()
                    .execute(
                            new AdminAuthorizer.Caller(AdminAuthorizer.Source.JMX, "", ""),
                            new AdminRequest(AdminVerb.QUEUE_FORK, Map.of("name", source, "new", "copy")),
                            Completion.of(
                                    rows -> response.complete("done"),
                                    failure -> response.complete(failure.code().name())));
        }

        assertThat(responses.stream().map(CompletableFuture::join))
                .containsExactlyInAnyOrder(
                        "done", "DESTINATION_CONFLICT", "DESTINATION_CONFLICT", "DESTINATION_CONFLICT");
    }
}
