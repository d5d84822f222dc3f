package io.corduroy.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.MirrorFixture;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.MemoryStorage;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.server.MirrorNode;
import io.corduroy.server.Node;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.mirror.HistoriesDifferException;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A mirror and its source in this process: falling behind, growth, other histories and operators' mistakes. */
@Tag("slow")
class MirrorCommandTest extends MirrorFixture {

    /** Sends and consumes so many MiB, which leaves dead segments. */
    private void passTraffic(int mebibytes) {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext();
                JMSConsumer consumer = context.createConsumer(context.createQueue("traffic"))) {
            for (int i = 0; i < 2 * mebibytes; i++) {
                context.createProducer().send(context.createQueue("traffic"), new byte[512 << 10]);
                assertThat(consumer.receive(60_000)).isNotNull();
            }
        }
    }

    /** Promotes the stopped mirror, and drains queues. */
    private List<String> promoted(String... queues) throws IOException {
        assertThat(mirror("promote", "--rehearsal").out()).contains("Promoted");
        List<String> texts = new ArrayList<>();
        try (Node node = Node.start(config("mirror"));
                JMSContext context = new CorduroyConnectionFactory(node.listen()).createContext()) {
            for (String queue : queues) {
                JMSConsumer consumer = context.createConsumer(context.createQueue(queue));
                for (String text; (text = consumer.receiveBodyNoWait(String.class)) != null; ) {
                    texts.add(text);
                }
            }
        }
        return texts;
    }

    private boolean hasFirstSegment(String name) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(name).resolve("partition-1"))) {
            return files.anyMatch(file -> file.getFileName().toString().startsWith("0".repeat(20)));
        }
    }

    // Falling behind

    @Test
    void anAbsentMirrorCatchesUpWithoutACopyAndDeletesWhatIsConsumed() throws Exception {
        serve("source");
        new Running().awaitCut().close();
        passTraffic(40);
        send("orders", "a");
        assertThat(hasFirstSegment("source")).isTrue();

        Running again = new Running().awaitCut();

        assertThat(metrics()).contains("corduroy_mirror_copies_total 0", "corduroy_mirror_promotable 1");
        Await.until("both have deleted their first segment", () -> {
            passTraffic(1); // a segment goes after two checkpoints
            return !hasFirstSegment("source") && !hasFirstSegment("mirror");
        });
        again.awaitCut().close();
        assertThat(promoted("orders")).containsExactly("a");
    }

    @Test
    void anOvertakenMirrorCopiesAgainAndAlsoCopiesAddedPartitions() throws Exception {
        serve("source", "mirror.keep=1MiB");
        new Running().awaitCut().close();
        Await.until("the source has deleted what the mirror lacks", () -> {
            passTraffic(4);
            return !hasFirstSegment("source");
        });
        send("orders", "a");

        Running again = new Running().awaitCut();
        assertThat(metrics()).contains("corduroy_mirror_copies_total 1");
        try (Connection connection = new CorduroyConnectionFactory(url).createConnection()) {
            ((AdminConnection) connection).administer(AdminVerb.CLUSTER_GROW, Map.of("partition-count", "2"));
            ((AdminConnection) connection).administer(AdminVerb.QUEUE_CREATE, Map.of("name", "new", "layout", "2"));
        }
        send("new", "b");
        again.awaitCut().close();

        assertThat(cut().cut().active()).isEqualTo(2);
        assertThat(promoted("orders", "new")).containsExactly("a", "b");
    }

    @Test
    void anAbsentMirrorDoesNotFillTheSourcesDisk() throws Exception {
        NodeConfig config = config("source").withAssignment("listen.address=" + address);
        listen(Node.start(config, Authenticator.ANYBODY, MemoryStorage.create("small", 120 << 20)));
        new Running().awaitCut().close();

        passTraffic(160);

        send("orders", "a");
        new Running().awaitCut().close();
        assertThat(promoted("orders")).containsExactly("a");
    }

    // Clocks

    @Test
    void theTimeOfTheCutFollowsTheClockWhenThatIsSet() throws Exception {
        Node source = serve("source");
        new Running().awaitCut();

        clockOffsetMs = 3_600_000;
        Await.until("a cut has the new time", () -> cut().timeMs() > System.currentTimeMillis() + 1_800_000);
        source.close();
        assertThat(mirror("status", "--max-age", "10m").err()).contains("its age is unknown");

        clockOffsetMs = 0;
        Await.until("the last cut is dated back", () -> cut().timeMs() <= System.currentTimeMillis());
        assertThat(mirror("status", "--max-age", "10m").err()).isEmpty();
    }

    // Other histories

    private void assertStops(String evidence) throws Exception {
        try (Running again = new Running()) {
            assertThatThrownBy(again.result::get)
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOf(HistoriesDifferException.class)
                    .hasMessageContaining(evidence);
        }
    }

    @Test
    void itStopsAtAnotherServerOrAnEarlierCopyAndKeepsItsData() throws Exception {
        serve("source").close();
        try (Stream<Path> files = Files.walk(directory.resolve("source"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        directory
                                .resolve("snapshot")
                                .resolve(directory.resolve("source").relativize(file)));
            }
        }
        Node source = serve("source");
        send("orders", "a", "b");
        new Running().awaitCut().close();
        source.close();

        Node other = serve("other");
        assertStops("another log ID");
        other.close();
        serve("snapshot");
        assertStops("before the mirror's");
        send("orders", "c".repeat(10_000));
        assertStops("another batch");

        assertThat(promoted("orders")).containsExactly("a", "b");
    }

    // Mistakes

    @Test
    void aMirrorAndAServerRefuseEachOthersDirectory() throws Exception {
        serve("source").close();
        MirrorNode.open(config("mirror")).close();
        String source = directory.resolve("source").toString();

        assertThatThrownBy(() -> Node.start(config("mirror"))).hasMessageContaining("belongs to a mirror");
        assertThat(CommandRun.of("cluster", "found", "--data", directory + "/mirror")
                        .err())
                .contains("belongs to a mirror");
        assertThat(CommandRun.of("mirror", "start", "--from", url, "--data", source))
                .matches(run -> run.status() == ExitCode.USAGE && run.err().contains("has a server's data"));
        assertThat(CommandRun.of("mirror", "promote", "--data", source).status())
                .isEqualTo(ExitCode.CONFLICT);
        assertThat(CommandRun.of("mirror", "status", "--data", source + "x").status())
                .isEqualTo(ExitCode.NOT_FOUND);
        assertThat(mirror("promote").err()).contains("no recovery point yet");
        assertThat(mirror("status", "--max-age", "1h").status()).isEqualTo(ExitCode.FAILED);
        assertThat(mirror("start", "--from", "corduroy:embedded:x").status()).isEqualTo(ExitCode.USAGE);
        assertThat(mirror("start", "--from", url, "--set", "cluster.nodes=1=" + address)
                        .err())
                .contains("single node");
    }

    @Test
    void aPartitionCountThatTheServerWouldRefuseStopsTheMirrorBeforeAnySwitch() throws Exception {
        serve("source");

        assertThatThrownBy(new Running("node.partitions=2").result::get)
                .cause()
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("created with 1");
    }

    @Test
    void aServerThatCouldNotStartForbidsASwitchAndFailsAPromotion() throws Exception {
        Node source = serve("source");
        assertThat(mirror("start", "--from", url, "--set", "tls.enabled=true", "--set", "tls.key-store=missing.p12"))
                .matches(run -> run.status() == ExitCode.USAGE && run.err().contains("missing.p12"));
        try (ServerSocket busy = new ServerSocket(LocalPorts.reserve(), 1, InetAddress.getLoopbackAddress())) {
            new Running("listen.address=127.0.0.1:" + busy.getLocalPort()).awaitCut();

            assertThat(mirror("switch").err()).contains("was not fenced", "listen.address");
            send("orders", "a");
            source.close();
            assertThat(mirror("promote"))
                    .matches(run -> run.status() == ExitCode.FAILED && run.err().contains("corduroy server start"));
        }
        Node.start(config("mirror")).close();
    }

    @Test
    void aMirrorThatNoLongerReportsIsShownAsStalled() throws Exception {
        try (MirrorNode locked = MirrorNode.open(config("mirror"))) {
            Path report = Files.writeString(directory.resolve("mirror/mirror-progress"), "mirroring\n0\n");
            Files.setLastModifiedTime(report, FileTime.fromMillis(System.currentTimeMillis() - 60_000));

            assertThat(mirror("status").out()).contains("stalled").doesNotContain("mirroring");
            locked.stop();
        }
    }

    @Test
    void aSourceThatRespondsForbidsAPromotionAlsoWhileItIsNotMirrored() throws Exception {
        Node source = serve("source");
        Running mirror = new Running().awaitCut();
        source.close();
        Authenticator busy = login -> CompletableFuture.completedFuture(Authenticator.Verdict.BUSY);
        NodeConfig config = config("source").withAssignment("listen.address=" + address);
        listen(Node.start(config, busy, FileStorage.open(directory.resolve("source"))));
        Await.until("it has no connection", () -> mirror("status").out().contains("connecting"));

        CommandRun refused = mirror("promote");

        assertThat(refused.status()).as(refused.out()).isEqualTo(ExitCode.CONFLICT);
        assertThat(mirror("promote", "--force").out()).contains("is now the server");
        mirror.result.get().orElseThrow().node().close();
    }

    @Test
    void aLiveSourceForbidsAPromotionAndALostOneASwitch() throws Exception {
        Node source = serve("source");
        send("orders", "a");
        Running mirror = new Running().awaitCut();
        Await.until("it reports its state", () -> mirror("status").out().contains("mirroring"));

        assertThat(mirror("promote").status()).isEqualTo(ExitCode.CONFLICT);
        source.close();
        assertThat(mirror("switch", "--timeout", "200ms").err()).contains("did not finish in time", "was not fenced");
        Await.until("it has noticed the loss", () -> mirror("status").out().contains("connecting"));
        assertThat(mirror("promote").out()).contains("is now the server");

        MirrorNode.Takeover promoted = mirror.result.get().orElseThrow();
        running.push(promoted.node());
        try (JMSContext context = new CorduroyConnectionFactory(promoted.url()).createContext()) {
            assertThat(context.createConsumer(context.createQueue("orders")).receiveBody(String.class))
                    .isEqualTo("a");
        }
    }

    @Test
    void aFenceIsAProblemOfTheSource() throws Exception {
        Node source = serve("source");
        Running mirror = new Running().awaitCut();
        assertThat(source.metrics().text()).doesNotContain("kind=\"fenced\"");

        assertThat(mirror("switch").out()).contains("Switched");
        mirror.result.get().orElseThrow().node().close();

        Await.until("the metrics name the fence", () -> source.metrics().text().contains("kind=\"fenced\""));
        CommandRun check = CommandRun.of("cluster", "status", "--check", "--url", url);
        assertThat(check.status()).isNotZero();
        assertThat(check.err()).contains("fenced");
    }

    @Test
    @Tag("full")
    void aMirrorThatStaysAwayIsAProblemOfTheSource() throws Exception {
        Node source = serve("source");
        new Running().awaitCut().awaitCut();

        running.pop().close();

        Await.until("the metrics name the mirror", () -> source.metrics().text().contains("mirror-absent"));
        assertThat(CommandRun.of("cluster", "status", "--check", "--url", url).err())
                .contains("mirror-absent", "corduroy mirror forget");

        new Running().awaitCut();
        Await.until("the problem has ended", () -> !source.metrics().text().contains("kind=\"mirror-"));
    }

    @Test
    void afterASwitchTheSourceStaysFencedAcrossARestartUnlessForced() throws Exception {
        Node source = serve("source", "node.partitions=2");
        Running mirror = new Running().awaitCut();

        assertThat(mirror("switch").out()).contains("Switched");
        mirror.result.get().orElseThrow().node().close();
        source.close();
        Node restarted = serve("source");

        assertThatThrownBy(() -> {
                    try (Connection connection =
                            new CorduroyConnectionFactory(url + "?reconnectTimeoutMs=0").createConnection()) {
                        connection.createSession().createTemporaryQueue();
                    }
                })
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("fenced");
        assertThat(CommandRun.of("mirror", "unfence", "--url", url).status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(CommandRun.of("mirror", "unfence", "--url", url, "--force").status())
                .isZero();
        send("orders", "a");
        send("invoices", "b");
        Await.until("the problem has ended", () -> !restarted.metrics().text().contains("kind=\"fenced\""));
    }
}
