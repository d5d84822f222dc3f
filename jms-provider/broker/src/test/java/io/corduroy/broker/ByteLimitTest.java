package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.protocol.frame.ServerFrame;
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
