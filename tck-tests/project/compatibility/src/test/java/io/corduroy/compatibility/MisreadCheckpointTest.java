package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Release 0.7.0 hides the backlog of a large topic's newest subscriptions when it reads a checkpoint. This build delivers it. */
@Timeout(1800)
@Tag("full")
final class MisreadCheckpointTest {
    private static final String ONE_LOG = "node.partitions=1";
    private static final int ALL = 100;

    private final Build current = Build.current();
    private final List<BrokerProcess> servers = new ArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void stopServers() {
        servers.forEach(BrokerProcess::close);
    }

    @Test
    void deliversWhatOneRestartHasHidden() throws Exception {
        Build released = Release.SEVENTH.build();
        Shops shops = new Shops(ALL, released);
        BrokerProcess server = start(released, "data", ONE_LOG);
        shops.begin(server.url());
        restart(server, released);
        server.terminate(60_000);

        CommandProcess verify = verify("data");
        assertThat(verify.succeeded())
                .contains("misread", "20 pending messages that release 0.7.0 does not see", "\"shop90\"", "\"shop99\"")
                .doesNotContain("\"shop89\"");
        restart(server, current);
        shops.use(current);

        assertThat(shops.receiveAll(server.url(), 0, ALL)).hasSize(200).containsOnly(true);
        requireEmptyAndSound(shops, server, "data");
    }

    @Test
    void deliversWhatSeveralRestartsHaveStoredAsAcknowledged() throws Exception {
        Build released = Release.SEVENTH.build();
        Shops shops = new Shops(ALL, released);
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

        CommandProcess verify = verify("data");
        assertThat(verify.status()).isEqualTo(6);
        assertThat(verify.output()).contains("mismatch", "20 messages with another reference count", "\"shop95\"");
        restart(server, current);
        shops.use(current);
        assertThat(problems(server.url())).containsExactly("state-repaired");
        server.kill();
        server.start();

        shops.checkDepths(server.url());
        assertThat(shops.receiveAll(server.url(), 95, 96).subList(0, 20)).containsOnly(true);
        shops.receiveAll(server.url(), 0, ALL);
        requireEmptyAndSound(shops, server, "data");
    }

    /** A node that stops as the leader writes no checkpoint, so it has nothing to misread. */
    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void replicasThatReadDifferentlyAgreeAfterTheUpgrade(boolean allMisread, boolean bestIsLate) throws Exception {
        Build released = Release.SEVENTH.build();
        Shops shops = new Shops(ALL, released);
        try (Nodes nodes = new Nodes(directory, ONE_LOG)) {
            String url = nodes.url();
            nodes.runAll(released);
            nodes.lead(1, released);
            shops.begin(url);
            nodes.run(2, released);
            nodes.run(3, released);
            shops.receiveAll(url, 90, 95); // which the followers ignore
            if (allMisread) {
                nodes.lead(2, released);
                nodes.run(1, released);
            }
            nodes.awaitHealthy(released);
            nodes.stop(3); // as a follower, so that it stores what it has misread
            nodes.stop(2);
            nodes.stop(1);

            shops.use(current);
            nodes.run(3, current);
            nodes.run(2, current);
            if (bestIsLate) {
                assertThat(shops.receiveAll(url, 95, 96)).containsOnly(true);
            }
            nodes.run(1, current);
            Await.until(
                    "the replicas agree",
                    () -> noRepairIsPending() && nodes.hasLogged(3, "replica rebuilt: partition=1"));

            for (int id : Nodes.IDS) {
                nodes.lead(id, current);
                shops.checkDepths(url);
            }
            assertThat(shops.receiveAll(url, 0, ALL))
                    .hasSize(bestIsLate ? 80 : 100)
                    .containsOnly(allMisread);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SIXTH", "SEVENTH"})
    void aClusterKeepsTheBacklogsOf300Subscriptions(Release release) throws Exception {
        Build released = release.build();
        Shops shops = new Shops(300, released);
        try (Nodes nodes = new Nodes(directory, ONE_LOG)) {
            String url = nodes.url();
            nodes.runAll(released);
            shops.begin(url);
            for (int id : Nodes.IDS) {
                nodes.run(id, released);
                nodes.awaitHealthy(released);
            }

            nodes.runAll(current);
            shops.use(current);
            shops.publish(url, 6);
            nodes.awaitHealthy(current);
            Await.until("the replicas agree", this::noRepairIsPending);
            nodes.raiseLevel();
            nodes.awaitHealthy(current);
            nodes.node(1).kill();

            assertThat(shops.receiveAll(url, 0, 300)).hasSize(300 * 6 + Shops.OFFLINE * 20);
            shops.checkDepths(url);
        }
    }

    @Test
    void aBackupAndASplitKeepTheBacklog() throws Exception {
        Shops shops = new Shops(ALL, current);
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
        requireEmptyAndSound(shops, split, "split");
    }

    private BrokerProcess start(Build build, String data, String... settings) throws IOException {
        BrokerProcess server = build.server(directory.resolve(data), settings);
        servers.add(server);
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

    private boolean noRepairIsPending() {
        return IntStream.rangeClosed(1, 3)
                .noneMatch(id -> Files.exists(directory.resolve("node-" + id + "/partition-1/state-repaired")));
    }

    private static List<String> problems(String url) throws Exception {
        try (Admin admin = new Admin(Build.current(), url)) {
            return admin.ask(AdminVerb.CLUSTER_PROBLEMS, Map.of()).stream()
                    .map(row -> row.get("problem"))
                    .filter(problem -> !problem.startsWith("disk-"))
                    .toList();
        }
    }

    private CommandProcess verify(String data) throws Exception {
        return current.corduroy("log", "verify", directory.resolve(data).toString());
    }

    private void requireEmptyAndSound(Shops shops, BrokerProcess server, String data) throws Exception {
        shops.checkDepths(server.url());
        server.terminate(60_000);
        assertThat(verify(data).succeeded()).isEqualToIgnoringNewLines("sound");
    }
}
