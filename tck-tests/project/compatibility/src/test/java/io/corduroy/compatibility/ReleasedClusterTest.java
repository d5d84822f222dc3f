package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.protocol.AdminVerb;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade from the previous release under load, with clients of both builds at every stage. */
@Timeout(1800)
@Tag("full")
final class ReleasedClusterTest {
    private final Build current = Build.current();
    private final List<Listeners> listeners = List.of(Listeners.reserve(), Listeners.reserve(), Listeners.reserve());

    @Test
    void upgradesNodeByNodeAndCanGoBackUntilTheLevelIsRaised(@TempDir Path directory) throws Exception {
        Release release = Release.newest();
        Build released = release.build();
        String config = LimitsWorkload.configOption(release, directory);
        GatewayWorkload foreignBefore = new GatewayWorkload("before", release);
        GatewayWorkload foreignMixed = new GatewayWorkload("mixed", release);
        Workload before = new Workload("before", release);
        Workload mixed = new Workload("mixed", release);
        Workload after = new Workload("after", release);
        LimitsWorkload limited = new LimitsWorkload("before", release);
        try (Nodes nodes = new Nodes(
                directory, id -> listeners.get(id - 1).settings(release, config, "delivery.grace-period=5m"))) {
            String url = nodes.url();
            nodes.runAll(released);
            before.write(released, url);
            limited.write(released, url);
            foreignBefore.write(listeners.get(0));

            try (Traffic traffic = new Traffic(released.client(url + "?reconnectTimeoutMs=300000"))) {
                traffic.awaitProgress();
                nodes.run(1, current);
                nodes.run(2, current);
                current.corduroy("cluster", "drain", "3", "--url", url).succeeded();
                awaitLeadersOtherThan("3", url);
                mixed.write(current, url);
                foreignMixed.write(listeners.get(1));
                assertThat(current.corduroy("cluster", "upgrade", "--url", url).status())
                        .as("status of an upgrade while node 3 runs the release")
                        .isNotZero();

                // The release reads the log and the checkpoints that this build wrote, and serves them alone.
                nodes.run(1, released);
                nodes.node(2).kill();
                mixed.check(current, url);
                foreignMixed.check(listeners.get(0));

                nodes.run(2, current);
                nodes.run(1, current);
                nodes.run(3, current);
                limited.sendMore(current, url);
                nodes.raiseLevel();
                traffic.finish();
            }
            limited.sendMore(released, url);
            after.write(released, url);
            nodes.node(1).kill();

            before.check(released, url);
            foreignBefore.check(listeners.get(2));
            after.check(current, url);
            limited.sendMore(current, url);
            limited.check(current, url);
        }
    }

    /** A drain returns before the leaders have moved. */
    private static void awaitLeadersOtherThan(String node, String url) throws Exception {
        try (Admin admin = new Admin(Build.current(), url)) {
            Await.until(
                    "other nodes than " + node + " lead all partitions",
                    () -> admin.ask(AdminVerb.CLUSTER_PARTITIONS, Map.of()).stream()
                            .map(partition -> partition.getOrDefault("leader", ""))
                            .noneMatch(leader -> leader.isEmpty() || leader.equals(node)));
        }
    }
}
