package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneBytes;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.StateMismatch;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.storage.CheckpointCheck;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageFields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code max-bytes} acts on the bytes that really wait, whatever their mix, at every cluster level. */
class ByteLimitTest {
    private static final String SMALL = "s".repeat(100);
    private static final String LARGE = "L".repeat(30_000);

    private TestPartition partition = new TestPartition();
    private TestClient client = new TestClient(partition);
    private long producer;
    private int queue;

    private void create(int level, Map<String, String> settings) {
        partition = TestPartition.atLevel(level);
        client = TestClient.attached(partition);
        Map<String, String> arguments = new HashMap<>(settings);
        arguments.put("name", "orders");
        client.done(client.admin("queue.create", arguments));
        reconnect();
    }

    private void reconnect() {
        client = TestClient.attached(partition);
        producer = client.producer(1);
        queue = client.open(TestClient.ORDERS);
    }

    private void send(int count, String text) {
        client.send(producer, queue, Collections.nCopies(count, text).toArray(String[]::new));
    }

    private void restart() {
        partition.engine.checkpoint();
        partition.settle();
        partition.assertRebuilt();
        partition.crash();
        reconnect();
    }

    private Map<String, String> stat() {
        return client.rows("queue.stat", Map.of("name", "orders")).get(0);
    }

    private long bytes() {
        return Long.parseLong(stat().getOrDefault("bytes", ""));
    }

    private List<ServerFrame.SendRejected> rejections() {
        return client.all(ServerFrame.SendRejected.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {ClusterLevel.L3, ClusterLevel.L6, ClusterLevel.NEWEST})
    void aLargeMessageAfterManySmallOnesDropsNothingBelowTheLimit(int level) {
        create(level, Map.of("max-bytes", "300KiB", "overflow", "drop-oldest"));
        send(2_000, SMALL);
        restart();

        send(1, LARGE);
        partition.advance(2_000);

        assertThat(partition.depth(queue)).isEqualTo(2_001);
        assertThat(bytes()).isBetween(230_000L, 300L << 10);
    }

    @ParameterizedTest
    @ValueSource(ints = {ClusterLevel.L1, ClusterLevel.NEWEST})
    void aLargeMessageStopsNoSmallOnesBelowTheLimit(int level) {
        create(level, Map.of("max-bytes", "300KiB"));
        send(2_000, SMALL);
        restart();
        send(1, LARGE);

        send(100, SMALL);
        assertThat(rejections()).isEmpty();
        send(2, LARGE);

        assertThat(rejections())
                .singleElement()
                .satisfies(each -> assertThat(each.text()).contains("max-bytes"));
    }

    @Test
    void onlyTheExcessIsDropped() {
        create(ClusterLevel.NEWEST, Map.of("max-bytes", "40000B", "overflow", "drop-oldest"));
        send(200, SMALL);

        send(1, LARGE);

        assertThat(bytes()).isBetween(40_000L - 130, 40_000L);
        assertThat(stat()).containsEntry("dropped", String.valueOf(201 - partition.depth(queue)));
    }

    @Test
    void aMessageAboveTheLimitStays() {
        create(ClusterLevel.NEWEST, Map.of("max-bytes", "1KiB", "overflow", "drop-oldest"));

        send(1, SMALL);
        send(1, LARGE);

        client.consume(1, queue, 2);
        assertThat(client.takeTexts()).containsExactly(LARGE);
    }

    @ParameterizedTest
    @ValueSource(ints = {ClusterLevel.L3, ClusterLevel.NEWEST})
    void aLimitOnAnOldBacklogReadsItOnce(int level) {
        create(level, Map.of());
        send(500, SMALL);
        send(2, LARGE);
        restart();
        assertThat(stat()).containsEntry("bytes", "");
        partition.level = ClusterLevel.NEWEST;
        partition.settle();

        client.done(client.admin(
                "queue.alter", Map.of("name", "orders", "max-bytes", "70000B", "overflow", "drop-oldest")));
        partition.advance(2_000);
        long counted = bytes();
        assertThat(counted).isBetween(70_000L - 130, 70_000L);

        partition.engine.checkpoint();
        partition.settle();
        int[] reads = {0};
        partition.beforeRead = () -> reads[0]++;
        partition.crash();
        assertThat(Objects.requireNonNull(partition.engine.state().destination(queue))
                        .hasCountedBytes())
                .isTrue();
        assertThat(Objects.requireNonNull(partition.engine.state().destination(queue))
                        .waitingBytes())
                .isEqualTo(counted);
        assertThat(reads[0])
                .as("reads, of which the age of the oldest message takes one")
                .isLessThanOrEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {ClusterLevel.L6, ClusterLevel.NEWEST})
    void delayedMessagesKeepTheirBytesInAPagedSchedule(int level) {
        create(level, Map.of("max-bytes", "10MiB"));
        for (int i = 0; i < 5_000; i++) {
            client.tell(client.draft(producer, queue, SMALL)
                    .deliveryDelayMs(600_000)
                    .frame());
        }
        partition.settle();
        long before = bytes();

        restart();
        assertThat(bytes()).isEqualTo(before).isGreaterThan(500_000);
        partition.advance(600_000);

        assertThat(stat()).containsEntry("delayed", "0").containsEntry("bytes", String.valueOf(before));
    }

    /** A topic with a byte limit, whose subscriptions have shares of 9,000 messages. */
    private int topicWithBacklog(int level, int subscriptions) {
        create(level, Map.of());
        partition.checking = false;
        client.done(client.admin("topic.create", Map.of("name", "news", "max-bytes", "1GiB")));
        int topic = client.open(TestClient.NEWS);
        for (int i = 0; i < subscriptions; i++) {
            String selector = i == 0 ? "" : "device = " + i;
            client.done(client.consumer(i, 1, topic, OfflineSubscribers.spec(i), selector, 0, List.of()));
            client.closeConsumer(i, List.of());
        }
        for (int i = 0; i < 9_000; i++) {
            client.tell(client.draft(producer, topic, "")
                    .message(new MessageFields()
                            .property("device", i % subscriptions)
                            .text("x".repeat(i % 7)))
                    .frame());
        }
        partition.settle();
        return topic;
    }

    private Destination destination(int id) {
        return Objects.requireNonNull(partition.engine.state().destination(id));
    }

    private List<Long> bytesBySubscription(int topic) {
        return destination(topic).subscriptions().stream()
                .filter(Subscription::isDurable)
                .map(each -> each.pending().bytes())
                .toList();
    }

    @Test
    void aCheckpointHoldsTheTotalsOfDurableSubscriptions() {
        int topic = topicWithBacklog(ClusterLevel.NEWEST, 70);
        long waiting = destination(topic).waitingBytes();
        List<Long> pending = bytesBySubscription(topic);
        partition.engine.checkpoint();
        partition.settle();

        partition.crash(() -> {
            assertThat(destination(topic).hasCountedBytes()).isTrue();
            assertThat(destination(topic).waitingBytes()).isEqualTo(waiting);
            assertThat(bytesBySubscription(topic)).isEqualTo(pending);
        });

        partition.engine.assertInvariants();
    }

    @Test
    void theStoredTotalLacksWhatOnlyANonDurableSubscriptionNeeds() {
        create(ClusterLevel.NEWEST, Map.of());
        client.done(client.admin("topic.create", Map.of("name", "news", "max-bytes", "1GiB")));
        int topic = client.open(TestClient.NEWS);
        client.subscribe(1, topic, OfflineSubscribers.spec(1), "JMSPriority = 4 AND kept");
        client.subscribe(2, topic, new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false), "");
        for (int i = 0; i < 10; i++) {
            client.tell(client.draft(producer, topic, "")
                    .message(new MessageFields().property("kept", i % 2 == 0))
                    .frame());
        }
        partition.settle();
        long durable = bytesBySubscription(topic).get(0);
        assertThat(destination(topic).waitingBytes()).isGreaterThan(durable);
        partition.engine.checkpoint();
        partition.settle();

        partition.crash(() -> assertThat(destination(topic).waitingBytes()).isEqualTo(durable));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theOfflineCheckNamesAWrongTotal(boolean ofSubscription) throws IOException {
        create(ClusterLevel.NEWEST, Map.of("max-bytes", "1GiB"));
        send(10, SMALL);
        partition.checking = false;
        LaneBytes bytes = Objects.requireNonNull(
                Objects.requireNonNull(destination(queue).laneIfPresent(4)).bytes());
        if (ofSubscription) {
            bytes.restore(destination(queue).progressIn(4).get(0), 1);
        } else {
            bytes.restore(10, 1);
        }
        partition.engine.checkpoint();
        partition.settle();
        List<StateMismatch> found = new ArrayList<>();

        CheckpointCheck.run(1, partition.disk.copy(1).storage().directory("log"), found::add);

        assertThat(found)
                .singleElement()
                .satisfies(each -> assertThat(each.found()).contains("waiting bytes"));
    }

    @Test
    void belowLevel8OnePassCountsForAllSubscriptions() {
        int topic = topicWithBacklog(ClusterLevel.L7, 300);
        List<Long> pending = bytesBySubscription(topic);
        partition.engine.checkpoint();
        partition.settle();
        int[] turns = {0};
        partition.afterTurn = () -> turns[0] += destination(topic).hasCountedBytes() ? 0 : 1;

        partition.crash();

        assertThat(bytesBySubscription(topic)).isEqualTo(pending);
        assertThat(turns[0]).isLessThan(10);
        partition.engine.assertInvariants();
    }

    @Test
    void aQueueWithoutALimitStoresNoLengths() {
        create(ClusterLevel.NEWEST, Map.of());
        send(4_096, SMALL);
        Lane lane = Objects.requireNonNull(
                Objects.requireNonNull(partition.engine.state().destination(queue))
                        .laneIfPresent(4));
        long without = lane.footprintBytes();

        client.done(client.admin("queue.alter", Map.of("name", "orders", "max-bytes", "1GiB")));
        partition.advance(2_000);

        assertThat(without).isLessThan(4_096 * 8 + 2_000);
        assertThat(lane.footprintBytes() - without).isBetween(4_096L * 4, 4_096L * 4 + 100);
    }
}
