package io.corduroy.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.CommandRun;
import io.corduroy.cli.MirrorFixture;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.login.Authenticator;
import io.corduroy.server.mirror.MirrorControl;
import io.corduroy.server.mirror.SourceProbe;
import io.corduroy.server.mirror.StoredSource;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** After a promotion, the old site returns. */
@Tag("slow")
class OneSiteTest extends MirrorFixture {
    private final String west = "127.0.0.1:" + LocalPorts.reserve();
    private final String both = url + "," + west;

    private void loseSourceAndPromote() throws IOException {
        Node source = serve("source");
        new Running().awaitCut().close();
        send("orders", "stranded");
        source.close();
        assertThat(mirror("promote").out()).contains("Promoted");
    }

    private Node serveWest() throws IOException {
        return listen(Node.start(config("mirror", "listen.address=" + west)));
    }

    private Path toFence() {
        return directory.resolve("mirror").resolve(StoredSource.TO_FENCE);
    }

    private static String orders(String at) {
        return CommandRun.of("message", "peek", "orders", "--url", at).out();
    }

    /** Only a final fence refuses this. */
    private boolean isFenced() {
        return CommandRun.of("mirror", "unfence", "--url", url).status() == ExitCode.CONFLICT;
    }

    @Test
    void neitherAConnectionNorALaterOneOfItsUrlGoesBackOrFencesTheOldSite() throws Exception {
        loseSourceAndPromote();
        Node promoted = serveWest();
        try (JMSContext context = new CorduroyConnectionFactory(both).createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
            context.createProducer().send(context.createQueue("orders"), "held");
            Message held = context.createConsumer(context.createQueue("orders")).receive(60_000);

            serve("source");
            promoted.close();
            serveWest();
            held.acknowledge();
        }
        CommandRun.of("message", "send", "orders", "--text", "later", "--url", both);

        assertThat(orders(url)).contains("stranded").doesNotContain("later");
        assertThat(orders("corduroy://" + west)).contains("later").doesNotContain("held");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void thePromotedServerFencesItsSourceAndNoOtherServerAtThatAddress() throws Exception {
        loseSourceAndPromote();
        assertThat(Files.getPosixFilePermissions(toFence())).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        AtomicInteger logins = new AtomicInteger();
        Node other = listen(Node.start(config("other", "listen.address=" + address), login -> {
            logins.incrementAndGet();
            return CompletableFuture.completedFuture(Authenticator.Verdict.ACCEPTED);
        }));
        Node promoted = serveWest();

        FormerSource.fenceFrom(promoted);
        Await.until("it has tried twice", () -> logins.get() >= 2);
        assertThat(isFenced()).isFalse();
        other.close();
        promoted.close();
        Node restarted = serveWest();
        FormerSource.fenceFrom(restarted);
        assertThat(restarted.metrics().text()).contains("fence-pending");
        serve("source");

        Await.until("it has fenced its source", () -> Files.notExists(toFence()));
        assertThat(isFenced()).isTrue();
        Await.until("the problem has ended", () -> !restarted.metrics().text().contains("fence-pending"));
    }

    @Test
    void aStoppedMirrorIsPromotedBesideItsSourceOnlyAsARehearsalThatClientsCanLeave() throws Exception {
        Node source = serve("source");
        try (Running mirror = new Running()) {
            mirror.awaitCut();
            assertThat(mirror("promote", "--rehearsal").status()).isEqualTo(ExitCode.CONFLICT);
        }
        send("orders", "real");

        assertThat(mirror("promote").status()).isEqualTo(ExitCode.CONFLICT);
        assertThat(mirror("promote", "--rehearsal").status()).isZero();

        assertThat(toFence()).doesNotExist();
        source.close();
        serveWest();
        assertThat(orders(both)).doesNotContain("real");
        serve("source");
        assertThat(orders(both)).contains("real");
    }

    @Test
    void aTlsAlertIsAResponseAndAProxyThatOnlyAcceptsIsNot() throws Exception {
        for (byte[] response : List.of(new byte[] {21, 3, 3, 0, 2, 2, 40}, new byte[0])) {
            try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                CompletableFuture<Boolean> responds = CompletableFuture.supplyAsync(
                        () -> SourceProbe.responds(List.of(address, "127.0.0.1:" + port.getLocalPort())));
                try (Socket accepted = port.accept()) {
                    assertThat(accepted.getInputStream().read())
                            .as("a TLS handshake record")
                            .isEqualTo(22);
                    accepted.getOutputStream().write(response);
                    accepted.shutdownOutput();

                    assertThat(responds.get()).isEqualTo(response.length > 0);
                }
            }
        }
    }

    @Test
    void anOperatorFencesAStoppedOrARunningSiteAndNoMirrorTakesOver() throws Exception {
        serve("source", "node.partitions=2").close();
        assertThat(CommandRun.of("mirror", "fence").status()).isEqualTo(ExitCode.USAGE);

        assertThat(CommandRun.of("mirror", "fence", "--data", directory + "/source")
                        .status())
                .isZero();
        serve("source");
        Await.until("the fence is in the logs", () -> Files.notExists(directory.resolve("source/fence-pending")));
        assertThat(isFenced()).isTrue();
        CommandRun.of("mirror", "unfence", "--url", url, "--force");
        send("orders", "a");

        Running mirror = new Running().awaitCut();
        assertThat(CommandRun.of("mirror", "fence", "--url", url).status()).isZero();
        assertThat(CommandRun.of("mirror", "fence", "--url", url).status()).isZero();
        assertThat(isFenced()).isTrue();
        mirror.awaitCut().awaitCut();
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void noBadRequestFileEndsTheMirror() throws Exception {
        serve("source");
        Running mirror = new Running().awaitCut();
        Path failure = directory.resolve("mirror/mirror-failure");

        for (Path bad : List.of(
                Files.write(directory.resolve("binary"), new byte[] {-1, -2, 0}),
                Files.write(directory.resolve("large"), new byte[2 << 20]),
                Files.writeString(directory.resolve("words"), "switch now"),
                Files.createSymbolicLink(directory.resolve("link"), directory.resolve("missing")),
                Objects.requireNonNull(Files.createDirectories(directory.resolve("folder/content"))
                        .getParent()))) {
            Files.deleteIfExists(failure);
            Files.move(bad, directory.resolve("mirror/mirror-request"));
            Await.until("it has refused " + bad, () -> Files.exists(failure));
            mirror.awaitCut();
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void whatRootCreatesInAPromotionBelongsToTheMirrorsAccount() throws Exception {
        Assumptions.assumeTrue(
                System.getProperty("user.name").equals("root"), "SKIPPED: changing the owner of a file needs root");
        serve("source");
        new Running().awaitCut().close();
        for (Path file : mirrorFiles()) {
            Files.setAttribute(file, "unix:uid", 10_001);
        }

        assertThat(mirror("promote", "--force").status()).isZero();
        assertThat(CommandRun.of("cluster", "found", "--data", directory + "/mirror")
                        .status())
                .isZero();

        for (Path file : mirrorFiles()) {
            assertThat(Files.getAttribute(file, "unix:uid")).as("%s", file).isEqualTo(10_001);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void everyAccountCanReadARequest() throws IOException {
        Files.createFile(
                directory.resolve("mirror-request.tmp"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));

        new MirrorControl(directory).ask(new MirrorControl.Request(1, false));

        assertThat(Files.getPosixFilePermissions(directory.resolve("mirror-request")))
                .isEqualTo(PosixFilePermissions.fromString("rw-r--r--"));
    }

    private List<Path> mirrorFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory.resolve("mirror"))) {
            return files.toList();
        }
    }

    @Test
    void theSourceListsAMirrorAcrossARestartUntilItIsForgotten() throws Exception {
        Node source = serve("source", "node.partitions=2");
        new Running().awaitCut().awaitCut().close();
        String id = Long.toHexString(cut().mirror());
        source.close();
        serve("source");

        assertThat(mirror("status").out()).contains(id);
        assertThat(CommandRun.of("mirror", "list", "--url", url).out()).containsOnlyOnce(id);
        assertThat(CommandRun.of("mirror", "forget", id, "--url", url).status()).isZero();
        assertThat(CommandRun.of("mirror", "forget", id, "--url", url).err()).contains("unknown mirror");
        assertThat(CommandRun.of("mirror", "list", "--url", url).out()).doesNotContain(id);
        new Running().awaitCut().awaitCut();
        assertThat(CommandRun.of("mirror", "list", "--url", url).out()).contains(id);
    }
}
