package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Release 0.7.0 hides the backlog of a large topic's newest subscriptions when it reads a checkpoint. This build delivers it. */
@Timeout(1800)
@Tag("full")
final class MisreadCheckpointTest {
    private static final String ONE_LOG = "node.partitions=1";
    private static final int ALL = 100;

    private final Build current = Build.current();
    private final Shops shops = new Shops(ALL);
    private final List<BrokerProcess> nodes = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stopNodes() {
        nodes.forEach(BrokerProcess::close);
    }

    @Test
    void deliversWhatOneRestartHasHidden() throws Exception {
        Build released = Release.SEVENTH.build();
        BrokerProcess server = start(released, "data", ONE_LOG);
        shops.begin(server.url());
        restart(server, released);
        server.terminate(60_000);

        Command verify = verify("data");
        assertThat(verify.succeeded())
                .contains("misread", "20 pending messages that release 0.7.0 does not see", "\"shop90\"", "\"shop99\"")
                .doesNotContain("\"shop89\"");
        restart(server, current);

        assertThat(shops.receiveAll(server.url(), 0, ALL)).hasSize(200).containsOnly(true);
        requireEmptyAndSound(server, "data");
    }

    @Test
    @Tag("ci")
    void deliversWhatSeveralRestartsHaveStoredAsAcknowledged() throws Exception {
        Build released = Release.SEVENTH.build();
        BrokerProcess server = start(released, "data", ONE_LOG);
        shops.begin(server.url());
        restart(server, released);
        shops.publish(server.url(), 5);
        shops.receiveAll(server.url(), 0, ALL - Shops.OFFLINE);
        shops.receiveOnlyNewest(server.url(), 95, 5);
        shops.unsubscribeNewest(server.url());
        restart(server, released);
        shops.publish(server.url(), 5);
        server.kill();

        Command verify = verify("data");
        assertThat(verify.status()).isEqualTo(6);
        assertThat(verify.output()).contains("mismatch", "20 messages with another reference count", "\"shop95\"");
        restart(server, current);
        assertThat(problems(server.url())).containsExactly("state-repaired");
        server.kill();
        server.start();

        shops.checkDepths(server.url());
        assertThat(shops.receiveAll(server.url(), 95, 96).subList(0, 20)).containsOnly(true);
        shops.receiveAll(server.url(), 0, ALL);
        requireEmptyAndSound(server, "data");
    }

    /** A node that stops as the leader writes no checkpoint, so it has nothing to misread. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicasThatReadDifferentlyAgreeAfterARollingUpgrade(boolean allMisread) throws Exception {
        Build released = Release.SEVENTH.build();
        String url = startCluster(released);
        lead(url, 1);
        shops.begin(url);
        restart(nodes.get(1), released);
        restart(nodes.get(2), released);
        shops.receiveAll(url, 90, 95); // which the followers ignore
        if (allMisread) {
            lead(url, 2);
            restart(nodes.get(0), released);
        }
        awaitHealthy(url);

        for (BrokerProcess node : nodes) {
            restart(node, current);
            awaitHealthy(url);
        }
        Await.until("the replicas agree", () -> noRepairIsPending() && rebuilt(nodes.get(2)));
        awaitHealthy(url);

        for (int id = 1; id <= 3; id++) {
            lead(url, id);
            shops.checkDepths(url);
        }
        assertThat(shops.receiveAll(url, 0, ALL)).hasSize(100).containsOnly(allMisread);
    }

    @Test
    void thisBuildKeepsTheBacklogOnThreeNodesAndWritesWhatTheReleaseReadsCorrectly() throws Exception {
        Build released = Release.SEVENTH.build();
        String url = startCluster(released);
        for (BrokerProcess node : nodes) {
            restart(node, current);
            awaitHealthy(url);
        }
        shops.begin(url);
        for (BrokerProcess node : nodes) {
            restart(node, current);
            awaitHealthy(url);
        }
        nodes.get(0).kill();
        assertThat(shops.receiveAll(url, 90, 95)).hasSize(100).containsOnly(false);
        assertThat(problems(url)).doesNotContain("state-repaired");
        nodes.get(0).start();

        restart(nodes.get(1), released);
        lead(url, 2);

        assertThat(shops.receiveAll(url, 0, ALL)).hasSize(100);
    }

    @ParameterizedTest
    @EnumSource(names = {"SIXTH", "SEVENTH"})
    void aRollingUpgradeKeepsTheBacklogsOf300Subscriptions(Release release) throws Exception {
        Shops many = new Shops(300);
        Build released = release.build();
        String url = startCluster(released);
        many.begin(url);
        for (BrokerProcess node : nodes) {
            restart(node, released);
            awaitHealthy(url);
        }

        for (BrokerProcess node : nodes) {
            restart(node, current);
            awaitHealthy(url);
            many.publish(url, 2);
        }
        Await.until("the replicas agree", this::noRepairIsPending);
        Await.until(
                "the level is raised",
                () -> current.corduroy("cluster", "upgrade", "--url", url).status() == 0);
        awaitHealthy(url);
        nodes.get(0).kill();

        assertThat(many.receiveAll(url, 0, 300)).hasSize(300 * 6 + Shops.OFFLINE * 20);
        many.checkDepths(url);
    }

    @Test
    void aBackupAndASplitKeepTheBacklog() throws Exception {
        BrokerProcess server = start(current, "data", ONE_LOG);
        shops.begin(server.url());
        restart(server, current);
        current.corduroy("backup", "copy", "--url=" + server.url()).succeeded();
        server.kill();

        current.corduroy(
                        "server",
                        "split",
                        "--data=" + directory.resolve("data/backups/copy"),
                        "--to=" + directory.resolve("split"),
                        "--partitions=3")
                .succeeded();

        BrokerProcess split = start(current, "split");
        assertThat(shops.receiveAll(split.url(), 0, ALL)).hasSize(200).containsOnly(false);
        requireEmptyAndSound(split, "split");
    }

    private BrokerProcess start(Build build, String data, String... settings) throws IOException {
        BrokerProcess server = build.server(directory.resolve(data), settings);
        nodes.add(server);
        server.start();
        return server;
    }

    private static void restart(BrokerProcess server, Build build) throws Exception {
        if (server.isRunning()) {
            server.terminate(60_000);
        }
        server.useJar(build.jar());
        server.start();
    }

    private String startCluster(Build build) throws IOException {
        int port = LocalPorts.reserve(6);
        String peers = "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(port, port + 2, port + 4);
        for (int id = 1; id <= 3; id++) {
            start(build, "node-" + id, ONE_LOG, "node.id=" + id, peers);
        }
        return nodes.stream()
                .map(node -> node.url().replace("corduroy://", ""))
                .collect(Collectors.joining(",", "corduroy://", ""));
    }

    /** Drains the other nodes until one leads the log partition. */
    private void lead(String url, int leader) throws Exception {
        awaitHealthy(url);
        try (Admin admin = new Admin(Build.current(), url)) {
            admin.ask(AdminVerb.CLUSTER_DRAIN, Map.of("node", "" + leader, "undo", "true"));
            for (int other : List.of(leader % 3 + 1, (leader + 1) % 3 + 1)) {
                admin.ask(AdminVerb.CLUSTER_DRAIN, Map.of("node", "" + other));
            }
            Await.until(
                    "node " + leader + " leads",
                    () -> admin.ask(AdminVerb.CLUSTER_PARTITIONS, Map.of()).stream()
                            .anyMatch(row ->
                                    "1".equals(row.get("partition")) && ("" + leader).equals(row.get("leader"))));
        }
    }

    private void awaitHealthy(String url) throws Exception {
        Await.until(
                "the cluster is healthy",
                () -> current.corduroy("cluster", "status", "--check", "--ignore=disk-low,disk-slow", "--url", url)
                                .status()
                        == 0);
    }

    private boolean noRepairIsPending() {
        return IntStream.rangeClosed(1, 3)
                .noneMatch(id -> Files.exists(directory.resolve("node-" + id + "/partition-1/state-repaired")));
    }

    private static boolean rebuilt(BrokerProcess node) throws IOException {
        return Files.readString(node.log()).contains("replica rebuilt: partition=1");
    }

    private static List<String> problems(String url) throws Exception {
        try (Admin admin = new Admin(Build.current(), url)) {
            return admin.ask(AdminVerb.CLUSTER_PROBLEMS, Map.of()).stream()
                    .map(row -> row.get("problem"))
                    .filter(problem -> !problem.startsWith("disk-"))
                    .toList();
        }
    }

    private Command verify(String data) throws Exception {
        return current.corduroy("log", "verify", directory.resolve(data).toString());
    }

    private void requireEmptyAndSound(BrokerProcess server, String data) throws Exception {
        shops.checkDepths(server.url());
        server.terminate(60_000);
        assertThat(verify(data).succeeded()).isEqualToIgnoringNewLines("sound");
    }
}
