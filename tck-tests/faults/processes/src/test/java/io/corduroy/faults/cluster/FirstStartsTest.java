package io.corduroy.faults.cluster;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.harness.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Four new nodes in three zones start in a random order, and some are paused or killed meanwhile. Each such cluster must become
 * safe. {@code -Dstarts} sets their number.
 */
@Tag("full")
class FirstStartsTest {
    private static final List<Integer> NODES = List.of(1, 2, 3, 4);
    private static final List<String> ZONES = List.of("a", "a", "b", "c");

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void everyNewClusterBecomesSafe(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        long first = Long.getLong("seed", 1);
        for (long seed = first; seed < first + Integer.getInteger("starts", Sizes.of(2, 50)); seed++) {
            System.out.println("first start with -Dseed=" + seed);
            start(Files.createDirectory(directory.resolve("seed-" + seed)), seed);
        }
    }

    private static void start(Path directory, long seed) throws Exception {
        try (Servers servers = new ClusterBuilder(directory, NODES.size())
                .setEach(node ->
                        List.of("node.partitions=3", "log.segment-size=8MiB", "node.zone=" + ZONES.get(node - 1)))
                .processes()) {
            new Together(NODES, node -> live(servers, node, new SplittableRandom(seed * NODES.size() + node))).await();
            long calmNs = System.nanoTime();

            ZoneLossTest.awaitSafe(servers, new Operator(servers.url()), NODES.size());

            System.out.printf(
                    "safe %d ms after the last fault or start, load %.1f%n",
                    (System.nanoTime() - calmNs) / 1_000_000, WatchedCluster.loadAverage());
        }
    }

    private static void live(Servers servers, int node, SplittableRandom random)
            throws IOException, InterruptedException {
        Delay.forMs(random.nextInt(3_000));
        if (random.nextInt(6) == 0) {
            System.out.println("node " + node + " is killed while it starts");
            servers.node(node).startAndKill(random.nextInt(500, 4_000));
        }
        servers.start(node);
        Delay.forMs(random.nextInt(2_000));
        if (random.nextInt(3) == 0) {
            System.out.println("node " + node + " is paused");
            servers.node(node).signal("STOP");
            Delay.forMs(random.nextInt(500, 7_000));
            servers.node(node).signal("CONT");
        }
        if (random.nextInt(5) == 0) {
            System.out.println("node " + node + " is killed");
            servers.kill(node);
            servers.start(node);
        }
    }
}
