package io.corduroy.faults.failover;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.cluster.Leaders;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.transport.LocalPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills the nodes of a cluster under the failover clients of Classic and Artemis: first each in turn, then random leaders. */
@Tag("full")
class FailoverKillsTest {
    private static final int KILLS = Integer.getInteger("kills", 3);

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void nothingIsLostStoredTwiceReorderedOrStalled(
            FailoverClient client, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        long seed = Long.getLong("seed", System.nanoTime());
        System.out.println("seed " + seed + ", logs in " + directory);
        Random random = new Random(seed);
        List<Integer> ports = List.of(LocalPorts.reserve(), LocalPorts.reserve(), LocalPorts.reserve());
        try (Servers servers = new ClusterBuilder(directory, ports.size())
                        .setEach(node -> List.of(
                                "node.partitions=3",
                                "log.segment-size=8MiB",
                                client.setting + "=127.0.0.1:" + ports.get(node - 1)))
                        .processes(List.of("-Xmx256m"));
                FailoverApplications applications = new FailoverApplications(client, ports)) {
            servers.start();
            try (AdminConnection admin = (AdminConnection)
                    new CorduroyConnectionFactory(servers.url() + "?connectAttempts=100").createConnection()) {
                applications.start(admin);
            }
            for (int kill = 1; kill <= KILLS; kill++) {
                int victim = kill <= ports.size() ? kill : Leaders.any(servers, random);
                applications.pace(0); // so that the kill meets unconfirmed sends
                applications.awaitProgress();
                servers.kill(victim);
                long killedNs = System.nanoTime();
                applications.pace(50);
                applications.awaitProgress();
                System.out.println("kill " + kill + ", node " + victim + ": all go on after "
                        + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - killedNs) + " ms");
                if (kill < KILLS) {
                    applications.pace(500);
                    servers.start(victim);
                    Await.until("each node sees all others", servers::areTogether);
                }
            }
            applications.awaitProgress();
            applications.finishAndCheck(servers.url());
        }
    }
}
