package io.corduroy.server.heap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.storage.MemoryStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.directory.NodeIdentity;
import io.corduroy.server.directory.NodeLogs;
import io.corduroy.server.lifecycle.NodePartitions;
import io.corduroy.server.lifecycle.PartitionStart;
import io.corduroy.server.partition.DiskThreads;
import io.corduroy.server.partition.PartitionRunner;
import io.corduroy.transport.loop.Loops;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PartitionHeapTest {
    private static final long MIB = 1L << 20;

    @Test
    void aSmallHeapLowersDefaultsButNoOtherValues() {
        NodeConfig config =
                PartitionHeap.fit(NodeConfig.defaults().withAssignment("log.max-pending=20MiB"), 2, 128 * MIB);

        assertThat(NodeLogs.broker(config).memoryBytes()).isEqualTo(64 * MIB);
        assertThat(config.get(Settings.LOG_READ_CACHE)).isEqualTo(2 * MIB);
        assertThat(config.get(Settings.LISTEN_MAX_CONNECTIONS)).isEqualTo(5_461);
        assertThat(config.get(Settings.LOG_MAX_PENDING)).isEqualTo(20 * MIB);
    }

    @Test
    void theHeapShareScalesTheLimits() {
        NodeConfig half = NodeConfig.defaults().withAssignment("node.heap-share=50");

        assertThat(Heap.of(NodeConfig.defaults())).isEqualTo(Heap.ofProcess());
        assertThat(PartitionHeap.fit(half, 1).get(Settings.NODE_PARTITION_MEMORY))
                .isEqualTo(Heap.ofProcess().bytes() / 2);
    }

    @Test
    void anUnlimitedHeapKeepsTheDefaults() {
        NodeConfig config = PartitionHeap.fit(NodeConfig.defaults(), 1, Long.MAX_VALUE);

        assertThat(config.get(Settings.LOG_READ_CACHE)).isEqualTo(Settings.LOG_READ_CACHE.defaultValue());
        assertThat(config.get(Settings.LISTEN_MAX_CONNECTIONS)).isEqualTo(10_000);
    }

    @Test
    void theDefaultTailCacheGrowsWithBothHeapAndProcessors() {
        NodeConfig defaults = NodeConfig.defaults();

        assertThat(tailCacheMib(defaults, 32_768, 64)).isEqualTo(16);
        assertThat(tailCacheMib(defaults, 4_096, 64)).isEqualTo(8);
        assertThat(tailCacheMib(defaults, 32_768, 2)).isEqualTo(4);
        assertThat(tailCacheMib(defaults, 128, 64)).isEqualTo(2);
        assertThat(tailCacheMib(defaults.withAssignment("log.tail-cache=4MiB"), 32_768, 64))
                .isEqualTo(4);
    }

    private static long tailCacheMib(NodeConfig given, long heapMib, int processors) {
        return PartitionHeap.grow(PartitionHeap.fit(given, 1, heapMib * MIB), processors)
                        .get(Settings.LOG_TAIL_CACHE)
                / MIB;
    }

    @Test
    void rejectsAShareBelowTheMinimum() {
        NodeConfig given = NodeConfig.defaults().withAssignment("node.partition-memory=1MiB");

        assertThatThrownBy(() -> PartitionHeap.fit(given, 1, 256 * MIB)).hasMessageContaining("32MiB or more");
    }

    @Test
    void anExplicitDefaultStaysButAGeneratedFileIsFitted() {
        NodeConfig generated =
                NodeConfig.parse("generated", NodeConfig.defaults().toYaml());
        long asked = Settings.LOG_READ_CACHE.defaultValue();

        assertThat(PartitionHeap.fit(generated.with(Settings.LOG_READ_CACHE, asked), 2, 128 * MIB)
                        .get(Settings.LOG_READ_CACHE))
                .isEqualTo(asked);
        assertThat(PartitionHeap.fit(generated, 2, 128 * MIB).toYaml())
                .isEqualTo(
                        PartitionHeap.fit(NodeConfig.defaults(), 2, 128 * MIB).toYaml());
    }

    @Test
    void growthLowersTheLimitsOfAPartitionThatIsOpen() throws Exception {
        NodeConfig given = NodeConfig.defaults().withAssignment("log.segment-size=8MiB");
        Storage storage = MemoryStorage.create("test", 256 * MIB);
        NodeIdentity.establish(storage, given);
        try (DiskThreads disks = DiskThreads.start("test", Heap.ofProcess());
                Loops loops = Loops.start("test", 1)) {
            NodePartitions host =
                    new NodePartitions(given, NodeIdentity.read(storage), storage, loops, disks, () -> 1_000);
            PartitionRunner runner = host.runners().get(0);
            PartitionStart.recover(host.config(), storage, runner, () -> 1_000).get();
            long before = host.config().get(Settings.BACKLOG_MEMORY);

            host.fitHeapTo(256);

            CompletableFuture<Long> allowed = new CompletableFuture<>();
            runner.loop()
                    .execute(() -> runner.let(engine ->
                            allowed.complete(engine.state().laneMemory().allowedBytes())));
            assertThat(allowed.get())
                    .isEqualTo(host.config().get(Settings.BACKLOG_MEMORY))
                    .isLessThan(before);
            runner.stop().get();
        }
    }
}
