package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The disk of the node that leads partition 0 and one other goes bad and stays so. Meanwhile the others serve, nothing is
 * lost, and an operator sees why. {@code -Druns} repeats each fault, and {@code -Ddisk.faults} selects some.
 */
@Tag("full")
class LastingDiskFaultsTest {
    private static final int DISK_MIB = 400;

    enum DiskFault {
        HUNG("disk-stalled"),
        SLOW("disk-slow"),
        FULL("disk-full"),
        READ_ONLY("disk-failing");

        final String problem;

        DiskFault(String problem) {
            this.problem = problem;
        }
    }

    private final List<FragileDisk> disks = new ArrayList<>();

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void theHealthyMajorityServesAndTheProblemIsNamed() throws Exception {
        for (int run = 0; run < Integer.getInteger("runs", 1); run++) {
            // A new cluster each time: a full disk would recover by recycling an earlier run's segments.
            try (WatchedCluster cluster = new WatchedCluster()) {
                mountDisks(cluster);
                cluster.servers.start();
                for (String fault : System.getProperty("disk.faults", "HUNG,SLOW,FULL,READ_ONLY")
                        .split(",", -1)) {
                    WatchedCluster.awaitHealthy(cluster.servers.urls());
                    suffer(cluster, DiskFault.valueOf(fault));
                }
                WatchedCluster.awaitHealthy(cluster.servers.urls());
            } finally {
                disks.forEach(FragileDisk::close);
                disks.clear();
            }
        }
    }

    @Test
    void aStandaloneServerNamesItsHungDisk() throws Exception {
        Path directory = WatchedCluster.newDirectory();
        SlowFsync fsync = new SlowFsync(directory.resolve("fsync"));
        try (BrokerProcess server = new BrokerProcess(
                fsync.enter(),
                "127.0.0.1:" + LocalPorts.reserve(),
                directory.resolve("data"),
                WatchedCluster.JVM_OPTIONS,
                List.of())) {
            server.start();
            try (ConfirmedSends sends = new ConfirmedSends(server.url(), 1)) {
                sends.await(20);

                fsync.delay(SlowFsync.FOREVER);
                Await.until(
                        "the log names it",
                        120_000,
                        () -> Files.readString(server.log()).contains("problem disk-stalled:"));
                CommandProcess check = CommandProcess.run("cluster", "status", "--check", "--url", server.url());
                assertThat(check.errors()).contains("node 1, disk-stalled", "Check the device");
                assertThat(check.status()).isEqualTo(1);
                CommandProcess.run("cluster", "status", "--check", "--ignore", "disk-stalled", "--url", server.url())
                        .succeeded();

                fsync.delay(0);
                Await.until(
                        "it has ended",
                        () -> Files.readString(server.log()).contains("problem disk-stalled has ended"));
                sends.verify();
            }
        }
    }

    private void mountDisks(WatchedCluster cluster) {
        try {
            for (int node : WatchedCluster.NODES) {
                disks.add(new FragileDisk(cluster.data(node), DISK_MIB));
            }
        } catch (IOException e) {
            abort("SKIPPED: disks that fail need root, mkfs.ext4 and loop devices: " + e.getMessage());
        }
    }

    private void suffer(WatchedCluster cluster, DiskFault fault) throws Exception {
        try (ConfirmedSends sends = new ConfirmedSends(cluster.servers.url(), 3)) {
            sends.await(5);
            int victim = WatchedCluster.controller(cluster.servers);
            int witness = victim % 3 + 1;
            int loggedBefore = cluster.log(victim).length();

            strike(cluster, fault, victim);
            long struckNs = System.nanoTime();
            if (fault == DiskFault.FULL) {
                sends.useBodiesOf(500_000); // uses up the segments that are prepared
            }
            Await.until(
                    "the log names " + fault.problem,
                    120_000,
                    () -> cluster.log(victim).indexOf("problem " + fault.problem + ":", loggedBefore) >= 0);
            sends.useBodiesOf(100);
            awaitHandover(cluster, victim, witness);
            sends.await(10);
            sends.stop();
            requireNamed(cluster, fault, victim, witness); // before consuming, which frees a full disk

            System.out.printf(
                    "%s on node %d: prompt confirmations again after %d ms, longest gap %d ms, all %d messages received, load %.1f%n",
                    fault,
                    victim,
                    sends.promptAgainAfterMs(struckNs),
                    sends.longestGapMs(),
                    sends.verify(),
                    WatchedCluster.loadAverage());
            if (fault != DiskFault.READ_ONLY) {
                Await.until(
                        "partition 0 is handed over too",
                        120_000,
                        () -> cluster.log(victim).indexOf(WatchedCluster.HANDOVER + ": partition=0 ", loggedBefore)
                                >= 0);
            }
            mend(cluster, fault, victim);
        }
    }

    private static void awaitHandover(WatchedCluster cluster, int victim, int witness) {
        Await.until("others lead all partitions of node " + victim, 120_000, () -> {
            Map<Integer, Integer> leaders =
                    Leaders.byPartition(List.of(cluster.servers.urls().get(witness - 1)));
            return leaders.size() == 3 && !leaders.containsValue(victim);
        });
    }

    private static void requireNamed(WatchedCluster cluster, DiskFault fault, int victim, int witness)
            throws Exception {
        boolean runs = fault != DiskFault.READ_ONLY; // a server exits when all its partitions have stopped
        for (int asked : runs ? List.of(victim, witness) : List.of(witness)) {
            assertThat(cluster.get(asked, "/metrics")
                            .body()
                            .lines()
                            .filter(line -> line.startsWith("corduroy_problem_active")))
                    .anySatisfy(line -> assertThat(line).contains(fault.problem, "node_id=\"" + victim + "\""));
            assertThat(cluster.consoleProblems(asked)).contains(fault.problem);
            assertThat(cluster.get(asked, "/health/ready").body())
                    .contains(asked == victim && fault == DiskFault.HUNG ? "the disk has not responded" : "UP");
        }
        CommandProcess check = CommandProcess.run(
                "cluster", "status", "--check", "--url", cluster.servers.urls().get((runs ? victim : witness) - 1));
        assertThat(check.errors()).contains("node " + victim + ", " + fault.problem);
        assertThat(check.status()).isEqualTo(1);
    }

    private void strike(WatchedCluster cluster, DiskFault fault, int victim) throws IOException {
        switch (fault) {
            case HUNG -> cluster.fsync(victim).delay(SlowFsync.FOREVER);
            case SLOW -> cluster.fsync(victim).delay(4_000);
            case FULL -> disks.get(victim - 1).fill();
            case READ_ONLY -> {
                cluster.servers.node(victim).expectExit();
                disks.get(victim - 1).fail();
            }
        }
    }

    private void mend(WatchedCluster cluster, DiskFault fault, int victim) throws IOException {
        switch (fault) {
            case HUNG, SLOW -> cluster.fsync(victim).delay(0);
            case FULL -> disks.get(victim - 1).free();
            case READ_ONLY -> {
                cluster.servers.kill(victim);
                disks.get(victim - 1).repair();
                cluster.servers.start(victim);
            }
        }
    }
}
