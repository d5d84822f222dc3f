package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import io.corduroy.harness.Delay;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import io.corduroy.server.cluster.ClusterHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaHealth;
import io.corduroy.server.cluster.ClusterHealth.ReplicaState;
import io.corduroy.server.config.NodeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes in this process, with real files and sockets, report and repair damage without an operator. */
@Tag("slow")
class ClusterRepairTest {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    private final Path directory;
    private final ClusterBuilder cluster;
    private final InProcessNodes<Node> nodes;
    private final List<String> sent = new ArrayList<>();

    ClusterRepairTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = new ClusterBuilder(directory, NODES.size())
                .set("node.partitions=1", "log.segment-size=8MiB", "cluster.scrub-interval=100ms");
        nodes = cluster.inProcess(TestNodes::start);
    }

    @AfterEach
    void stopAll() {
        nodes.close();
    }

    @Test
    void flippedBitsAreRestoredInPlaceOnLeaderAndFollowers() throws Exception {
        startAndSend();

        for (int node : NODES) { // a different message on each, so that no replica is intact
            flipBit(node, sent.get(node - 1));
        }

        for (int node : NODES) {
            await(() -> offsetOf(node, sent.get(node - 1)) >= 0);
        }
        awaitHealthy();
        nodes.stop(leader());
        await(() -> check().err().contains("offline partitions: [], under-replicated partitions: [0, 1]"));
        assertThat(check().status()).isEqualTo(ExitCode.FAILED);
        assertAllAreDelivered();
    }

    @Test
    @Tag("full")
    void aLeaderThatReadsDamageRepairsItWithoutTheScrub() throws Exception {
        cluster.set("cluster.scrub-rate=0");
        startAndSend();

        // A leader reads nothing from disk if it has cached the batch since its start, or has just handed over.
        boolean repaired = false;
        for (int attempt = 0; attempt < 30 && !repaired; attempt++) {
            stopAll();
            startAll();
            repaired = isRepairedByBrowsing(leader(), sent.get(1));
        }

        assertThat(repaired).as("repaired after a read").isTrue();
        assertAllAreDelivered();
        awaitHealthy();
    }

    /** Damages a message and browses the queue; undoes the damage if the node does not. */
    private boolean isRepairedByBrowsing(int node, String body) throws Exception {
        int offset = offsetOf(node, body);
        flipBit(node, body);
        assertThat(ask("message", "peek", "orders").out()).contains(sent);
        if (Await.atMost(1_500, () -> offsetOf(node, body) >= 0)) {
            return true;
        }
        try (RandomAccessFile segment =
                new RandomAccessFile(file(node, 1, ".log").toFile(), "rw")) {
            segment.seek(offset);
            segment.write(body.charAt(0));
        }
        return false;
    }

    @Test
    @Tag("full")
    void aReplicaThatCannotOpenIsRebuiltOnlyWhenTheOthersHaveAQuorum() throws Exception {
        startAndSend();
        stopAll();
        Files.write(file(1, 1, "promise"), new byte[28]);
        nodes.start(1);
        nodes.start(2);

        await(() -> state(2, 1).equals(Optional.of(ReplicaState.REPAIRING)));
        await(() -> check().err().contains("offline partitions: [1]"));
        Delay.forMs(5_000); // long enough for a premature rebuild to begin
        assertThat(offsetOf(1, sent.get(0))).as("the log stays in place").isPositive();

        nodes.start(3);
        awaitRebuilt(1, 1);
        nodes.stop(2);
        assertAllAreDelivered();
    }

    @Test
    @Tag("full")
    void aLeadersMissingSegmentAndDamagedMetadataAreRebuilt() throws Exception {
        startAndSend();
        int victim = leader();

        Files.delete(file(victim, 1, ".log"));
        await(() -> !files(victim, 1, ".log").isEmpty());
        awaitRebuilt(victim, 1);
        nodes.stop(victim);
        Files.delete(file(victim, 0, ".log"));
        nodes.start(victim);
        awaitRebuilt(victim, 0);

        nodes.stop(victim % 3 + 1);
        assertAllAreDelivered();
    }

    @Test
    @Tag("full")
    void aSecondProcessWithTheSameNodeIdStops() throws Exception {
        startAndSend();

        Place elsewhere = Place.onLoopback(List.of(), directory.resolve("duplicate"));
        String[] settings = new ClusterBuilder(NODES.size(), node -> node == 3 ? elsewhere : cluster.place(node))
                .settings(3, "node.partitions=1", "log.segment-size=8MiB");
        try (Node duplicate = Node.start(TestNodes.config(NodeConfig.defaults(), settings))) {
            assertThat(duplicate.whenAllPartitionsFailed().get(60, TimeUnit.SECONDS))
                    .hasMessageContaining("another process is running with node.id 3");
        }

        awaitHealthy();
        assertAllAreDelivered();
    }

    // Nodes

    private void startAll() throws Exception {
        nodes.startAll();
        awaitHealthy();
    }

    private void startAndSend() throws Exception {
        startAll();
        for (int node : NODES) {
            String body = "payload-" + node;
            assertThat(ask("message", "send", "orders", "--text", body).status())
                    .isZero();
            sent.add(body);
        }
        for (int node : NODES) {
            await(() -> offsetOf(node, sent.get(2)) >= 0);
        }
    }

    private CommandRun ask(String... words) {
        String url = nodes.url();
        return CommandRun.of(
                Stream.concat(Stream.of(words), Stream.of("--url", url)).toArray(String[]::new));
    }

    private CommandRun check() {
        return ask("cluster", "status", "--check");
    }

    private void assertAllAreDelivered() {
        CommandRun consumed = ask("message", "consume", "orders", "--count", "3", "--wait", "60s", "--body-only");
        assertThat(consumed.out().lines()).as(consumed.err()).containsExactlyElementsOf(sent);
    }

    private ClusterHealth health(int node) {
        return nodes.node(node).clusterHealth().orElseThrow();
    }

    private Optional<ReplicaState> state(int observer, int node) {
        return health(observer).partitions().get(1).replicaOn(node).map(ReplicaHealth::state);
    }

    private int leader() throws Exception {
        await(() -> health(1).isHealthy());
        return health(1).partitions().get(1).leader().orElseThrow();
    }

    private void awaitHealthy() throws Exception {
        await(() -> NODES.stream().allMatch(node -> health(node).isHealthy()) && check().status() == ExitCode.OK);
    }

    private void awaitRebuilt(int node, int partition) throws Exception {
        awaitHealthy();
        await(() -> files(node, partition, ".damaged").isEmpty());
        assertThat(offsetOf(node, sent.get(0))).isPositive();
    }

    private void await(Callable<Boolean> condition) throws Exception {
        assertThat(Await.atMost(60_000, condition::call))
                .as(() -> nodes.running().stream()
                        .map(Node::clusterHealth)
                        .toList()
                        .toString())
                .isTrue();
    }

    // Files

    private List<Path> files(int node, int partition, String suffix) throws IOException {
        try (Stream<Path> all = Files.list(cluster.data(node).resolve("partition-" + partition))) {
            return all.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
        }
    }

    private Path file(int node, int partition, String suffix) throws IOException {
        return files(node, partition, suffix).get(0);
    }

    private int offsetOf(int node, String body) throws IOException {
        try (InputStream in = Files.newInputStream(file(node, 1, ".log"))) {
            return new String(in.readNBytes(1 << 20), StandardCharsets.ISO_8859_1).indexOf(body);
        }
    }

    private void flipBit(int node, String body) throws IOException {
        try (RandomAccessFile segment =
                new RandomAccessFile(file(node, 1, ".log").toFile(), "rw")) {
            segment.seek(offsetOf(node, body));
            segment.write(body.charAt(0) ^ 1);
        }
    }
}
