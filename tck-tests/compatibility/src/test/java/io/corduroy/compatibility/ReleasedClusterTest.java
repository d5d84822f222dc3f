package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A rolling upgrade of three released nodes, with clients of both builds at every stage. */
@Timeout(1800)
@Tag("full")
final class ReleasedClusterTest {

    private final Build current = Build.current();
    private final List<BrokerProcess> nodes = new ArrayList<>();
    private final List<Listeners> listeners = List.of(Listeners.reserve(), Listeners.reserve(), Listeners.reserve());

    @AfterEach
    void stopNodes() {
        nodes.forEach(BrokerProcess::close);
    }

    @Test
    @Tag("ci")
    void upgradesFromTheNewestRelease(@TempDir Path directory) throws Exception {
        upgradesNodeByNodeAndCanGoBackUntilTheLevelIsRaised(Release.newest(), directory);
    }

    static Stream<Release> olderReleases() {
        return Release.tested().filter(release -> release != Release.newest());
    }

    @ParameterizedTest
    @MethodSource("olderReleases")
    void upgradesNodeByNodeAndCanGoBackUntilTheLevelIsRaised(Release release, @TempDir Path directory)
            throws Exception {
        Build released = release.build();
        String url = startCluster(release, directory);
        GatewayWorkload foreignBefore = new GatewayWorkload("before", release);
        GatewayWorkload foreignMixed = new GatewayWorkload("mixed", release);
        Workload before = new Workload("before", release);
        Workload mixed = new Workload("mixed", release);
        Workload after = new Workload("after", release);
        LimitsWorkload limited = new LimitsWorkload("before", release);
        before.write(released, url);
        limited.write(released, url);
        foreignBefore.write(listeners.get(0));

        restart(1, current);
        restart(2, current);
        current.corduroy("cluster", "drain", "3", "--url", url).succeeded();
        awaitLeadersOtherThan("3", url);
        mixed.write(current, url);
        foreignMixed.write(listeners.get(1));
        assertThat(current.corduroy("cluster", "upgrade", "--url", url).status())
                .as("status of an upgrade while node 3 runs the release")
                .isNotZero();

        // The release reads the log and the checkpoints that this build wrote, and serves them alone.
        restart(1, released);
        nodes.get(1).kill();
        mixed.check(current, url);
        foreignMixed.check(listeners.get(0));

        nodes.get(1).start();
        restart(1, current);
        restart(3, current);
        limited.sendMore(current, url);
        raiseLevel(url);
        limited.sendMore(released, url);
        after.write(released, url);
        nodes.get(0).kill();

        before.check(released, url);
        foreignBefore.check(listeners.get(2));
        after.check(current, url);
        limited.sendMore(current, url);
        limited.check(current, url);
    }

    private String startCluster(Release release, Path directory) throws IOException, InterruptedException {
        int port = LocalPorts.reserve(6);
        String peers = "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(port, port + 2, port + 4);
        String config = LimitsWorkload.configOption(release, directory);
        for (int id = 1; id <= 3; id++) {
            BrokerProcess node = release.build()
                    .server(
                            directory.resolve("node-" + id),
                            listeners.get(id - 1).settings(release, "node.id=" + id, peers, config));
            nodes.add(node);
            node.start();
        }
        return nodes.stream()
                .map(node -> node.url().replace("corduroy://", ""))
                .collect(Collectors.joining(",", "corduroy://", ""));
    }

    private void restart(int id, Build build) throws Exception {
        BrokerProcess node = nodes.get(id - 1);
        node.terminate(60_000);
        node.useJar(build.jar());
        node.start();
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

    /** The command is refused until the node that restarted last has reported its release. */
    private void raiseLevel(String url) throws Exception {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        Command upgrade;
        do {
            upgrade = current.corduroy("cluster", "upgrade", "--url", url);
        } while (upgrade.status() != 0 && System.nanoTime() - deadlineNs < 0);
        upgrade.succeeded();
    }
}
