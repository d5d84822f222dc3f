package io.corduroy.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.harness.Delay;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.LocalPorts;
import io.corduroy.transport.secret.SharedSecret;
import io.corduroy.transport.tls.TlsOptions;
import io.corduroy.transport.tls.TlsOptions.KeyStoreFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Who sees whom where nodes have to show who they are. */
@Tag("slow")
class PeerHandshakeTest {
    private static final LinkOptions OPEN = LinkOptions.defaults();
    private static final LinkOptions SECRET =
            OPEN.withSecret(new SharedSecret("known to nodes 1 and 2", SharedSecret.Use.REQUIRED));

    private final LoopbackNodes nodes = new LoopbackNodes();
    private final BlockingQueue<List<Integer>> views = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final Logger log = (Logger) LoggerFactory.getLogger(PeerSockets.class);
    private final AppenderBase<ILoggingEvent> listening = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
        }
    };

    @BeforeEach
    void listen() {
        listening.start();
        log.addAppender(listening);
        log.setAdditive(false);
        log.setLevel(Level.WARN);
    }

    @AfterEach
    void close() {
        nodes.close();
        log.detachAppender(listening);
    }

    /** All nodes have the same certificate, and trust no other. */
    static LinkOptions tls(Path identity) {
        KeyStoreFile own = new KeyStoreFile(identity, "changeit");
        return OPEN.withTls(TlsOptions.listening(own).withTrusted(own));
    }

    private static LinkOptions tls(String identity) {
        return tls(Path.of("../transport/src/test/resources/tls", identity + ".p12"));
    }

    private void assertSeeEachOther(LinkOptions links) throws Exception {
        nodes.join(LoopbackNodes.impatient(nodes.config(1, links)), view -> {}, 1_000);
        nodes.join(nodes.config(2, links), views::add, 1_000);

        awaitCommonView();
        views.clear();
    }

    /** A node whose join times out on a busy machine forms its own view until the views merge. */
    private void awaitCommonView() throws InterruptedException {
        List<Integer> view;
        do {
            view = views.poll(60, TimeUnit.SECONDS);
        } while (List.of(2).equals(view));
        assertThat(view).containsExactlyInAnyOrder(1, 2);
    }

    private void assertStaysAlone(LinkOptions links, String said) throws Exception {
        BlockingQueue<List<Integer>> alone = new LinkedBlockingQueue<>();
        nodes.join(nodes.config(3, links), alone::add, 1_000);

        String line;
        do {
            line = lines.poll(20, TimeUnit.SECONDS);
            assertThat(line).as("a line with \"%s\"", said).isNotNull();
        } while (!line.contains(said));
        assertThat(alone).containsExactly(List.of(3));
        assertThat(views).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"NONE, OFF", "OFF, NONE", "OFF, OPTIONAL", "OPTIONAL, OFF", "OPTIONAL, REQUIRED", "REQUIRED, OPTIONAL"})
    void nodesOneStepApartOnTheWayToASecretSeeEachOther(String first, String second) throws Exception {
        nodes.join(LoopbackNodes.impatient(nodes.config(1, step(first))), view -> {}, 1_000);
        nodes.join(nodes.config(2, step(second)), views::add, 1_000);

        awaitCommonView();
    }

    private static LinkOptions step(String use) {
        return use.equals("NONE") ? OPEN : OPEN.withSecret(new SharedSecret("known", SharedSecret.Use.valueOf(use)));
    }

    @Test
    void aRunningNodeAcceptsAPeerAfterItsCertificateIsRenewed(@TempDir Path directory) throws Exception {
        Path stores = Path.of("../transport/src/test/resources/tls");
        Path own = Files.copy(stores.resolve("elsewhere.p12"), directory.resolve("node.p12"));
        nodes.join(LoopbackNodes.impatient(nodes.config(1, tls(own))), view -> {}, 1_000);

        Files.copy(stores.resolve("listener.p12"), own, StandardCopyOption.REPLACE_EXISTING);
        Delay.forMs(1_100); // the files are compared once a second
        nodes.join(nodes.config(2, tls("listener")), views::add, 1_000);

        awaitCommonView();
    }

    @Test
    void rejectsAPeerWithAnotherCertificate() throws Exception {
        assertSeeEachOther(tls("listener"));

        assertStaysAlone(tls("elsewhere"), "certificates that the others trust");
    }

    @Test
    void rejectsAPeerWithoutACertificate() throws Exception {
        assertSeeEachOther(tls("listener"));

        assertStaysAlone(OPEN, "all nodes of a cluster need cluster.tls");
    }

    @Test
    void rejectsAPeerWithAnotherSecret() throws Exception {
        assertSeeEachOther(SECRET);

        assertStaysAlone(
                OPEN.withSecret(new SharedSecret("guessed", SharedSecret.Use.REQUIRED)),
                "need the same cluster.secret");
    }

    @Test
    void rejectsAPeerWithoutASecret() throws Exception {
        assertSeeEachOther(SECRET);

        assertStaysAlone(OPEN, "need the same cluster.secret");
    }

    @Test
    void asksForTheSecretBehindTlsToo() throws Exception {
        LinkOptions both =
                tls("listener").withSecret(new SharedSecret("known to nodes 1 and 2", SharedSecret.Use.REQUIRED));
        assertSeeEachOther(both);

        assertStaysAlone(tls("listener"), "rejected a membership connection from 127.0.0.1");
    }

    @Test
    void acceptsOthersWhileOnePeerIsSilent() throws Exception {
        PeerSockets sockets = new PeerSockets(new PeerHandshake(SECRET));
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (ServerSocket server = sockets.createServerSocket("test")) {
            server.bind(new InetSocketAddress(loopback, 0));
            try (Socket silent = new Socket(loopback, server.getLocalPort());
                    Socket caller = sockets.createSocket("test")) {
                caller.connect(server.getLocalSocketAddress(), 10_000);
                caller.getOutputStream().write(7);
                try (Socket accepted =
                        CompletableFuture.supplyAsync(() -> accept(server)).get(20, TimeUnit.SECONDS)) {
                    assertThat(accepted.getInputStream().read()).isEqualTo(7);
                }

                silent.setSoTimeout(100); // it received the greeting and is still open
                assertThatThrownBy(() -> silent.getInputStream().readNBytes(33))
                        .isInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    private static Socket accept(ServerSocket server) {
        try {
            return server.accept();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void theMembershipPortIsFreeWhenCloseReturns() throws Exception {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), LocalPorts.reserve());
        try (PeerSockets sockets = new PeerSockets(new PeerHandshake(LinkOptions.defaults()))) {
            for (int start = 0; start < 300; start++) {
                try (ServerSocket server = sockets.createServerSocket("test")) {
                    server.bind(address);
                    try (Socket caller = new Socket(address.getAddress(), address.getPort());
                            Socket accepted = server.accept()) {
                        assertThat(accepted.getPort()).isEqualTo(caller.getLocalPort());
                    }
                }
            }
        }
    }
}
