package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.server.Node;
import io.corduroy.server.config.ListenAddress;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.login.Users;
import io.corduroy.server.port.ListenerProtocol;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** What the server's log, the metrics and the client say about connections and certificates. */
@Tag("slow")
class RefusedConnectionsTest {

    private static final Path KEYS = Path.of("../../cluster/transport/src/test/resources/tls/formats");
    private static final String TRUST = "?tls.trustedCertificates=" + KEYS.resolve("ec.pem");

    private final BlockingQueue<String> refusals = new LinkedBlockingQueue<>();
    private final Logger logger = (Logger) LoggerFactory.getLogger("io.corduroy");
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getFormattedMessage().startsWith("connection refused")) {
                refusals.add(event.getFormattedMessage());
            }
        }
    };

    @BeforeEach
    void listenToTheLog() {
        appender.start();
        logger.addAppender(appender);
    }

    @AfterEach
    void stopListening() {
        logger.detachAppender(appender);
    }

    private static NodeConfig plain() {
        return NodeConfig.defaults().withAssignment("listen.address=127.0.0.1:0");
    }

    private static NodeConfig tls(String clientAuth) {
        return plain().withAssignment("tls.enabled=true")
                .withAssignment("tls.certificates=" + KEYS.resolve("ec.pem"))
                .withAssignment("tls.private-key=" + KEYS.resolve("ec.key"))
                .withAssignment("tls.trusted=" + KEYS.resolve("ed25519.pem"))
                .withAssignment("tls.client-auth=" + clientAuth);
    }

    private static String errorAt(String url) {
        CommandRun run = CommandRun.of("queue", "list", "--url", url);
        assertThat(run.status()).isEqualTo(ExitCode.UNREACHABLE);
        return run.err();
    }

    private String nextRefusal() throws InterruptedException {
        return refusals.poll(20, TimeUnit.SECONDS);
    }

    @Test
    void theLogGivesThePeerAndTheReason() throws Exception {
        try (Node node = Node.start(plain().withAssignment("listen.max-connections=1"))) {
            String url = node.listen();
            try (Connection only = new CorduroyConnectionFactory(url).createConnection()) {
                only.start();
                errorAt(url);

                assertThat(nextRefusal()).contains("peer=127.0.0.1:", "listen.max-connections");
            }
        }
    }

    @Test
    void aKafkaClientInARetryLoopIsLoggedTenTimes() throws Exception {
        try (Node node = Node.start(plain().withAssignment("kafka.address=127.0.0.1:0"))) {
            int port = node.address(ListenerProtocol.KAFKA)
                    .flatMap(ListenAddress::parse)
                    .orElseThrow()
                    .port();
            for (int i = 0; i < 15; i++) {
                try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    socket.getOutputStream().write(new byte[] {0, 0, 0, 4, 1, 2, 3, 4});
                    assertThat(socket.getInputStream().read()).isNegative();
                }
            }

            assertThat(refusals).hasSize(10).allMatch(line -> line.contains("malformed Kafka request"));
        }
    }

    @Test
    void theHttpPortLogsRefusedLoginsHostsAndRequests(@TempDir Path directory) throws Exception {
        Users.none().write(directory.resolve("users"));
        try (Node node = Node.start(plain().withAssignment("http.address=127.0.0.1:0")
                .withAssignment("login.users=" + directory.resolve("users")))) {
            node.listen();
            String post = "POST /api/v1/queue/list HTTP/1.1\r\nContent-Type: application/json\r\nHost: ";
            String basic = Base64.getEncoder().encodeToString("ann:secret".getBytes(StandardCharsets.UTF_8));

            sendToHttpPort(node, post + "localhost"); // only asks how to log in
            sendToHttpPort(node, post + "localhost\r\nAuthorization: Basic " + basic);
            assertThat(nextRefusal())
                    .contains("peer=127.0.0.1:", "cause=LOGIN_FAILED", "wrong user name or password")
                    .doesNotContain("secret", basic);
            sendToHttpPort(node, post + "elsewhere.example");
            assertThat(nextRefusal()).contains("cause=FORBIDDEN_REQUEST", "http.allowed-hosts");
            sendToHttpPort(node, "nonsense");
            assertThat(nextRefusal()).contains("cause=MALFORMED_REQUEST");
        }
    }

    @Test
    void theHttpPortLogsAFailedHandshake() throws Exception {
        try (Node node = Node.start(
                tls("none").withAssignment("http.address=127.0.0.1:0").withAssignment("http.tls=true"))) {
            node.listen();

            sendToHttpPort(node, "GET /?token=secret HTTP/1.1");

            assertThat(nextRefusal())
                    .contains("peer=127.0.0.1:", "cause=TLS_FAILED", "HTTP port: the client does not use TLS");
        }
    }

    private static void sendToHttpPort(Node node, String head) throws IOException {
        int port = URI.create(node.httpUrl().orElseThrow()).getPort();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((head + "\r\nConnection: close\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().readAllBytes();
        }
    }

    @Test
    void bothSidesNameAMissingClientCertificate() throws Exception {
        try (Node node = Node.start(tls("need"))) {
            assertThat(errorAt(node.listen() + TRUST))
                    .contains("requires a client certificate", "tls.certificates")
                    .doesNotContain("is the broker running");
            assertThat(nextRefusal()).contains("sent no client certificate");
        }
    }

    @Test
    void bothSidesNameACertificateThatOnlyTheLoginNeeds() throws Exception {
        try (Node node = Node.start(tls("want").withAssignment("login.certificate=cn"))) {
            assertThat(errorAt(node.listen() + TRUST)).contains("no user name and no client certificate");
            assertThat(nextRefusal()).contains("no user name and no client certificate");
        }
    }

    @Test
    void theClientIsToldThatItsCertificateWasRejected() throws Exception {
        try (Node node = Node.start(tls("need"))) {
            String untrusted =
                    "&tls.certificates=" + KEYS.resolve("rsa.pem") + "&tls.privateKey=" + KEYS.resolve("rsa.key");

            assertThat(errorAt(node.listen() + TRUST + untrusted)).contains("did not accept the client certificate");
        }
    }

    @Test
    void theMetricsHaveTheExpiryOfEachCertificateInUse(@TempDir Path directory) throws Exception {
        NodeConfig config = tls("none")
                .withAssignment("node.data=" + directory)
                .withAssignment("node.partitions=1")
                .withAssignment("node.id=1")
                .withAssignment("cluster.nodes=1=127.0.0.1:" + LocalPorts.reserve(2))
                .withAssignment("cluster.tls.enabled=true")
                .withAssignment("cluster.tls.certificates=" + KEYS.resolve("rsa.pem"))
                .withAssignment("cluster.tls.private-key=" + KEYS.resolve("rsa.key"));

        try (Node node = Node.start(config)) {
            assertThat(node.metrics().text().lines())
                    .contains(expiry("client", "ec.pem"), expiry("cluster", "rsa.pem"));
        }
    }

    @SuppressWarnings("JavaUtilDate") // certificates have no other type for it
    private static String expiry(String listener, String file) throws Exception {
        try (InputStream in = Files.newInputStream(KEYS.resolve(file))) {
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return "corduroy_certificate_expiry_timestamp_seconds{listener=\"" + listener + "\"} "
                    + certificate.getNotAfter().toInstant().getEpochSecond();
        }
    }

    @Test
    void metricLabelsHaveNoControlCharacters() throws IOException {
        try (Node node = Node.start(plain())) {
            CommandRun.of("message", "send", "a\u001b[2J\rb", "--text", "x", "--url", node.listen());
            node.metrics().sample();

            assertThat(node.metrics().text())
                    .contains("name=\"a\\\\u001b[2J\\\\rb\"")
                    .doesNotContain("\u001b", "\r", "certificate_expiry");
        }
    }
}
