package io.corduroy.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.ClusterBuilder;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import io.corduroy.metadata.ClusterImage;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.offline.DirectorySplit;
import io.corduroy.server.offline.OfflineNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may take part in a cluster, and who may use a node that has just joined. */
@Tag("slow")
class ReplacedClusterTest {
    private final Path directory;
    private final ClusterBuilder cluster;

    ReplacedClusterTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = new ClusterBuilder(directory, 2).set("log.segment-size=8MiB");
    }

    private NodeConfig config(String name) {
        return TestNode.config("node.data=" + directory.resolve(name), "node.partitions=1", "log.segment-size=8MiB");
    }

    private TestNode start(String name, int id, int partitions, String... more) throws IOException {
        Stream<String> own = Stream.of(
                cluster.settings(id, "node.data=" + directory.resolve(name), "node.partitions=" + partitions));
        return new TestNode(Stream.concat(own, Stream.of(more)).toArray(String[]::new));
    }

    /** Runs a cluster of two nodes, which writes two backups on node 1. */
    private void runFormerCluster() throws IOException {
        try (TestNode first = start("1", 1, 1, "node.backups=" + directory);
                TestNode second = start("2", 2, 1, "node.backups=" + directory)) {
            first.awaitReadiness(200);
            second.awaitReadiness(200);
            first.ok("node/backup", "label", "backup");
        }
    }

    private int found(String name, boolean replace) throws IOException {
        try (OfflineNode node = OfflineNode.open(config(name))) {
            assertThat(node.foundCluster(replace)).isEqualTo(name.equals("backup") && !replace);
            return node.node();
        }
    }

    private static void awaitStop(TestNode old) {
        assertThat(old.node.whenAllPartitionsFailed().join())
                .hasMessageContaining("replaced after a split or a restore");
    }

    @Test
    void anOldNodeStopsWhenItReachesTheSplitCluster() throws IOException {
        runFormerCluster();
        try (OfflineNode node = OfflineNode.open(config("1"))) {
            node.leaveCluster(List.of());
        }
        try (Storage source = FileStorage.open(directory.resolve("1"));
                Storage target = FileStorage.open(directory.resolve("split"))) {
            DirectorySplit.plan(config("1"), source, 2, List.of(), System.currentTimeMillis())
                    .write(target, bytes -> {});
        }
        found("split", false);

        try (TestNode fresh = start("split", 1, 2);
                TestNode old = start("2", 2, 1)) {
            awaitStop(old);
            fresh.awaitReadiness(200);
        }
    }

    @Test
    void anOldNodeStopsWhenItReachesARestoreThatReplacesIt() throws IOException {
        runFormerCluster();
        int writer = found("backup", true);

        try (TestNode fresh = start("backup", writer, 1);
                TestNode old = start(String.valueOf(3 - writer), 3 - writer, 1)) {
            awaitStop(old);
            fresh.awaitReadiness(200);
        }
        String former = String.valueOf(3 - writer);
        assertThatThrownBy(() -> start(former, 3 - writer, 1).close()).hasMessageContainingAll("obsolete", "delete");
        Files.delete(directory.resolve(former).resolve("superseded"));
        start(former, 3 - writer, 1).close();
    }

    @Test
    void aRehearsalReplacesNothing() throws IOException {
        runFormerCluster();
        int writer = found("backup", false);

        try (TestNode rehearsal = start("backup", writer, 1);
                TestNode old = start(String.valueOf(3 - writer), 3 - writer, 1)) {
            rehearsal.awaitReadiness(200);
            long former = clusterIdOf(writer);
            assertThat(ClusterImage.hasReplaced(rehearsal.node.topology().clusterId(), former))
                    .isFalse();
            assertThat(old.node.whenAllPartitionsFailed()).isNotDone();
        }
    }

    private long clusterIdOf(int node) throws IOException {
        try (OfflineNode stopped = OfflineNode.open(config(String.valueOf(node)))) {
            stopped.leaveCluster(List.of());
        }
        String text = Files.readString(directory.resolve(node + "/former-cluster"));
        return Long.parseLong(text.substring("id: ".length(), text.indexOf('\n')), 16);
    }

    @Test
    void aNodeThatHasNotHeardOfItsClusterAcceptsNoLogin() throws IOException {
        start("1", 1, 1, "login.ignore-stored-users=true").close();
        try (TestNode empty = start("1", 1, 1)) {
            assertThat(empty.post("cluster/problems").status()).isNotEqualTo(200);
            try (TestNode second = start("2", 2, 1)) {
                second.awaitReadiness(200);
                empty.ok("cluster/problems");
            }
        }
    }
}
