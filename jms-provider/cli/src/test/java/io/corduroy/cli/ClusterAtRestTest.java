package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import io.corduroy.server.config.ConfigException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** What an operator does to the data directories of servers that are stopped, and what becomes of their cluster. The servers are nodes of this process. */
@Tag("slow")
class ClusterAtRestTest {
    private static final int COUNT = 3;
    private static final long TIMEOUT_MS = 60_000;

    private final Path directory;
    private final ClusterBuilder cluster;
    private final InProcessNodes<Node> nodes;

    ClusterAtRestTest(@TempDir Path directory) {
        this.directory = directory;
        cluster = new ClusterBuilder(directory, COUNT).set("node.partitions=2", "log.segment-size=8MiB");
        nodes = cluster.inProcess(TestNodes::start);
    }

    @AfterEach
    void stopAll() {
        nodes.close();
    }

    private Node startStandalone(int node, String... settings) throws IOException {
        return nodes.start(
                node,
                own -> TestNodes.start(Stream.of(own)
                        .filter(each -> !each.startsWith("cluster.nodes="))
                        .toArray(String[]::new)),
                settings);
    }

    /** Waits until each partition has had a leader. The first election needs all replicas, so none may stop before. */
    private void startAll() throws IOException {
        nodes.startAll();
        Await.until("every partition has had a leader", TIMEOUT_MS, () -> {
            String partitions = ask("cluster", "partitions", "--output", "json").out();
            return partitions.contains("\"epoch\": 1") && !partitions.contains("\"epoch\": 0");
        });
    }

    /** Runs a command against the running nodes. */
    private CommandRun ask(String... words) {
        List<String> command = new ArrayList<>(List.of(words));
        command.add("--url");
        command.add(nodes.url());
        return CommandRun.of(command.toArray(String[]::new));
    }

    private void send(String queue, int count) {
        CommandRun sent = ask("message", "send", queue, "--text", "hello", "--count", "" + count);
        assertThat(sent.status()).as(sent.err()).isZero();
    }

    private void consume(String queue, int count) {
        CommandRun consumed = ask("message", "consume", queue, "--count", "" + count, "--wait", "20s");
        assertThat(consumed.status()).as(consumed.err()).isZero();
        assertThat(consumed.out().lines().filter(line -> line.contains("hello")))
                .hasSize(count);
    }

    /** Retries until the new server is up, as an operator would. */
    private void join(int node) {
        AtomicReference<CommandRun> last = new AtomicReference<>();
        boolean joined = Await.atMost(TIMEOUT_MS, () -> {
            CommandRun attempt = ask("cluster", "join", "" + node);
            last.set(attempt);
            return attempt.status() == ExitCode.OK;
        });
        assertThat(joined).as("%s", last).isTrue();
        assertThat(ask("cluster", "partitions", "--output", "json").out())
                .as("everybody has copies")
                .contains("1")
                .doesNotContain("\"replicas\": 1,");
    }

    private static CommandRun run(String... words) {
        return CommandRun.of(words);
    }

    @Test
    void aStandaloneServerBecomesOneOfThree() throws Exception {
        startStandalone(1);
        send("left", 20);
        send("right", 20);
        nodes.stop(1);
        String data = cluster.data(1).toString();

        assertThatThrownBy(() -> nodes.start(1))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("cluster found --data " + data);
        assertThat(run("cluster", "recover", "--data", data).err()).contains("written by a standalone node");
        assertThat(run("cluster", "found", "--data", data).status()).isZero();
        assertThat(run("cluster", "found", "--data", data).err()).contains("already belongs to a cluster node");
        assertThatThrownBy(() -> startStandalone(1))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("cluster.nodes");

        nodes.start(1);
        send("left", 10); // before the other nodes start
        nodes.start(2);
        nodes.start(3);
        join(2);
        nodes.stop(1);
        consume("left", 30);
        consume("right", 20);
    }

    @Test
    void aClusterGoesOnWithTheLastDiskAndKnowsTheOthersNoMore() throws Exception {
        startAll();
        send("kept", 20);
        nodes.stop(1);
        send("lost", 5); // which a majority has, and node 1 does not
        nodes.stop(2);
        nodes.stop(3);
        String data = cluster.data(1).toString();
        String identity = Files.readString(cluster.data(1).resolve("node"));

        CommandRun looked = run("cluster", "recover", "--data", data);
        assertThat(looked.status()).as(looked.err()).isZero();
        assertThat(looked.out()).contains("1 2 3");
        assertThat(looked.err()).contains("2 of 3 nodes formed a quorum", "Nothing was changed");
        assertThat(Files.readString(cluster.data(1).resolve("node"))).isEqualTo(identity);
        CommandRun done = run("cluster", "recover", "--data", data, "--yes");
        assertThat(done.status()).as(done.err()).isZero();

        nodes.start(1);
        consume("kept", 10);
        assertThat(ask("queue", "list").out()).contains("kept").doesNotContain("lost");
        Node second = nodes.start(2); // with its old disk, and so is the third: a majority of what was
        Node third = nodes.start(3);
        for (Node old : List.of(second, third)) {
            assertThat(old.whenAllPartitionsFailed().get(30, TimeUnit.SECONDS))
                    .hasMessageContaining("recovered without this node");
        }

        List<Node> newcomers = new ArrayList<>();
        for (int node = 2; node <= COUNT; node++) {
            nodes.stop(node);
            PathUtils.deleteDirectory(cluster.data(node));
            newcomers.add(nodes.start(node));
        }
        join(3);
        assertThat(newcomers)
                .as("what they have learnt of the cluster does not tell them that they were left behind")
                .noneMatch(newcomer -> newcomer.whenAllPartitionsFailed().isDone());
        nodes.stop(1);
        consume("kept", 10);
    }

    @Test
    void takesOfEachPartitionTheBestCopyThatIsLeft() throws Exception {
        startAll();
        send("everywhere", 10);
        nodes.stop(1);
        send("elsewhere", 5);
        nodes.stop(2);
        nodes.stop(3);
        String data = cluster.data(1).toString();
        String other = cluster.data(2).toString();

        assertThat(run("cluster", "recover", "--data", data).err()).contains("may have newer data: 2 3.");
        CommandRun looked = run("cluster", "recover", "--data", data, "--also", other, "--output", "json");
        assertThat(looked.status()).as(looked.err()).isZero();
        assertThat(looked.out()).contains(data, other);
        assertThat(looked.err()).contains("may have newer data: 3.", "Nothing was changed");
        CommandRun done = run("cluster", "recover", "--data", data, "--also", other, "--yes");
        assertThat(done.status()).as(done.err()).isZero();

        nodes.start(1);
        consume("everywhere", 10);
        consume("elsewhere", 5);
        nodes.stop(1);
        assertThat(run("cluster", "recover", "--data", other).status())
                .as("what was taken from it is still there")
                .isZero();
    }

    @Test
    void theLastNodeOfAClusterCanBeStandaloneAgain() throws Exception {
        startStandalone(1);
        send("kept", 5);
        nodes.stop(1);
        String data = cluster.data(1).toString();
        assertThat(run("cluster", "found", "--data", data).status()).isZero();
        nodes.start(1);
        send("kept", 5);
        nodes.stop(1);

        CommandRun done = run("cluster", "recover", "--data", data, "--alone", "--yes");

        assertThat(done.status()).as(done.err()).isZero();
        startStandalone(1);
        consume("kept", 10);
    }

    /** A connection that has sent to a queue, and reconnects to node 1 for as long as it takes. */
    private JMSContext senderTo(String queue) {
        JMSContext context = new CorduroyConnectionFactory(cluster.url(1) + "?reconnectTimeoutMs=-1").createContext();
        context.createProducer().send(context.createQueue(queue), "hello");
        return context;
    }

    private static void assertRefused(JMSContext context, String queue) {
        assertThatThrownBy(() -> context.createProducer().send(context.createQueue(queue), "late"))
                .hasMessageContaining("restored to an earlier state");
    }

    @Test
    void aClusterFoundedOnABackupRefusesEarlierConnections() throws Exception {
        startStandalone(1);
        try (JMSContext old = senderTo("kept")) {
            succeed("backup monday");
            nodes.stop(1);
            Path backup = cluster.data(1).resolve("backups/monday");
            assertThat(run("cluster", "found", "--data", backup.toString()).status())
                    .isZero();
            nodes.start(1, "node.data=" + backup);
            nodes.start(2);
            nodes.start(3);
            join(2);

            assertRefused(old, "kept");
        }
        nodes.stop(1);
        consume("kept", 1);
    }

    @Test
    void foundingAClusterKeepsConnectionsButRecoveryRefusesThemAlsoWhereNoReplicaIsLeft() throws Exception {
        String data = cluster.data(1).toString();
        startStandalone(1);
        succeed("queue create gone --layout 2");
        try (JMSContext old = senderTo("gone")) {
            nodes.stop(1);
            assertThat(run("cluster", "found", "--data", data).status()).isZero();
            nodes.start(1);
            old.createProducer().send(old.createQueue("gone"), "hello");
            nodes.stop(1);
            assertThat(run("server", "mark-restored", "--data", data).err()).contains("cluster recover");
            PathUtils.deleteDirectory(cluster.data(1).resolve("partition-2"));
            assertThat(run("cluster", "recover", "--data", data, "--yes").status())
                    .isZero();
            nodes.start(1);

            assertRefused(old, "gone");
        }
        send("gone", 1);
        consume("gone", 1);
    }

    @Test
    void aMarkedCopyRefusesEarlierConnectionsOnce() throws Exception {
        startStandalone(1);
        try (JMSContext old = senderTo("kept")) {
            nodes.stop(1);
            assertThat(run("server", "mark-restored", "--data", cluster.data(1).toString())
                            .status())
                    .isZero();
            startStandalone(1);
            assertRefused(old, "kept");
        }
        try (JMSContext later = senderTo("kept")) {
            nodes.stop(1);
            startStandalone(1);
            later.createProducer().send(later.createQueue("kept"), "hello");
        }
        consume("kept", 3);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aPowerLossWithoutFsyncCountsAsARestore() throws Exception {
        cluster.set("log.durability=os");
        Path mark = cluster.data(1).resolve("counts-on-power");
        startStandalone(1);
        try (JMSContext old = senderTo("kept")) {
            String thisBoot = Files.readString(mark);
            nodes.stop(1);
            assertThat(mark).doesNotExist();
            Files.writeString(mark, thisBoot); // as when only the process dies
            startStandalone(1);
            old.createProducer().send(old.createQueue("kept"), "hello");

            nodes.stop(1);
            Files.writeString(mark, "an earlier boot");
            startStandalone(1);

            assertRefused(old, "kept");
        }
    }

    @Test
    void aConnectionSendsNothingToAnotherInstallationAndReturnsToItsOwn() throws Exception {
        startStandalone(1);
        String url = cluster.url(1) + "?reconnectTimeoutMs=";
        try (JMSContext patient = new CorduroyConnectionFactory(url + "-1").createContext();
                JMSContext hasty = new CorduroyConnectionFactory(url + "3000").createContext()) {
            patient.createProducer().send(patient.createQueue("orders"), "first");
            hasty.createProducer().send(hasty.createQueue("other"), "first");
            nodes.stop(1);
            startStandalone(2, "listen.address=127.0.0.1:" + cluster.place(1).clientPort());

            assertThatThrownBy(() -> hasty.createProducer().send(hasty.createQueue("orders"), "astray"))
                    .isInstanceOf(JMSRuntimeException.class);
            assertNoOrders(new CorduroyConnectionFactory(url + "-1"));
            nodes.stop(2);
            startStandalone(1);

            assertThat(patient.createConsumer(patient.createQueue("orders")).receiveBody(String.class, 60_000))
                    .isEqualTo("first");
        }
    }

    private static void assertNoOrders(CorduroyConnectionFactory factory) {
        try (JMSContext context = factory.createContext()) {
            assertThat(context.createConsumer(context.createQueue("orders")).receiveNoWait())
                    .isNull();
        }
    }

    @Test
    void saysWhichDirectoryIsNone() {
        assertThat(run("cluster", "recover", "--data", directory.toString()).err())
                .contains("not a Corduroy data directory");
        assertThat(run("cluster", "found").err()).contains("--data DIR is missing");
    }

    @Test
    @Tag("full")
    void addedPartitionsSurviveFoundingBackupAndRecovery() throws Exception {
        startStandalone(1);
        succeed("cluster grow 3 --yes", "queue create third --layout 3");
        send("third", 5);
        nodes.stop(1);
        assertThat(run("cluster", "found", "--data", cluster.data(1).toString()).status())
                .isZero();
        nodes.startAll();
        join(2);
        join(3);
        nodes.stop(3); // it misses the second growth
        succeed("cluster replication-factor 2 --force", "cluster grow 4 --yes", "queue create fourth --layout 4");
        send("fourth", 5);
        CommandRun backup = run("backup", "grown", "--url", cluster.url(1));
        assertThat(backup.status()).as(backup.err()).isZero();
        stopAll();

        int writer = Files.exists(cluster.data(1).resolve("backups/grown")) ? 1 : 2;
        startStandalone(writer, "node.data=" + cluster.data(writer).resolve("backups/grown"));
        consume("fourth", 5);
        stopAll();

        CommandRun recovered = run(
                "cluster",
                "recover",
                "--data",
                cluster.data(3).toString(),
                "--also",
                cluster.data(2).toString(),
                "--yes");
        assertThat(recovered.status()).as(recovered.err()).isZero();
        nodes.start(3);
        consume("third", 5);
        consume("fourth", 5);
    }

    private void succeed(String... commands) {
        for (String command : commands) {
            CommandRun done = ask(command.split(" ", -1));
            assertThat(done.status()).as("%s: %s", command, done.err()).isZero();
        }
    }
}
