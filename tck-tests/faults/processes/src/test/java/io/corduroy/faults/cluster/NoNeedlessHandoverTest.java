package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What slows all nodes alike causes no handover. Each case lasts {@code -Dsteady.seconds}. */
@Tag("full")
@Tag("alone")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class NoNeedlessHandoverTest {
    private static final int SECONDS = Integer.getInteger("steady.seconds", 20);

    @Test
    void equallySlowDisks() throws IOException {
        observe(200, 0);
    }

    /** {@code -Dsteady.burners=0} is for a machine that is saturated already. */
    @Test
    void saturatedProcessors() throws IOException {
        observe(0, 4 * Runtime.getRuntime().availableProcessors());
    }

    private static void observe(int fsyncMs, int burners) throws IOException {
        AtomicBoolean over = new AtomicBoolean();
        try (WatchedCluster cluster = new WatchedCluster()) {
            cluster.servers.start();
            WatchedCluster.awaitHealthy(cluster.servers.urls());
            List<String> epochs = epochs(cluster);
            for (int node : WatchedCluster.NODES) {
                cluster.fsync(node).delay(fsyncMs);
            }
            for (int i = 0; i < burners; i++) {
                new Thread(() -> burn(over), "burner").start();
            }

            try (ConfirmedSends sends = new ConfirmedSends(cluster.servers.url(), 3)) {
                DoubleSummaryStatistics load = new DoubleSummaryStatistics();
                long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(SECONDS);
                while (System.nanoTime() - endNs < 0) {
                    sends.await(5);
                    load.accept(WatchedCluster.loadAverage());
                }
                over.set(true);
                List<String> later = epochs(cluster);
                System.out.printf(
                        "%d s, fsync +%d ms, load %.1f (%.1f to %.1f): epochs from %s to %s, longest gap %d ms, all %d messages received%n",
                        SECONDS,
                        fsyncMs,
                        load.getAverage(),
                        load.getMin(),
                        load.getMax(),
                        epochs,
                        later,
                        sends.longestGapMs(),
                        sends.verify());
                assertThat(later).isEqualTo(epochs);
            }

            for (int node : WatchedCluster.NODES) {
                assertThat(cluster.log(node).lines().filter(line -> line.contains(WatchedCluster.HANDOVER)))
                        .as("node %d", node)
                        .isEmpty();
            }
        } finally {
            over.set(true);
        }
    }

    private static void burn(AtomicBoolean over) {
        while (!over.get()) {
            Thread.onSpinWait();
        }
    }

    private static List<String> epochs(WatchedCluster cluster) {
        return Leaders.ask(cluster.servers.urls(), AdminVerb.CLUSTER_PARTITIONS).stream()
                .map(row -> row.getOrDefault("epoch", ""))
                .toList();
    }
}
