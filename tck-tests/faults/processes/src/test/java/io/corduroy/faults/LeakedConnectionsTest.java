package io.corduroy.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.Delay;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server process with a low open-file limit, and more connections than that on each of its ports. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class LeakedConnectionsTest {
    private static final int FILE_LIMIT = 400;

    private final List<SocketChannel> leaked = new ArrayList<>();

    @Test
    void theLogStillOpensNewSegments(@TempDir Path directory) throws IOException {
        int client = LocalPorts.reserve();
        int kafka = LocalPorts.reserve();
        int http = LocalPorts.reserve();
        int metrics = LocalPorts.reserve();
        int peer = LocalPorts.reserve(2);
        List<String> options = Stream.of(
                        "kafka.address=127.0.0.1:" + kafka,
                        "http.address=127.0.0.1:" + http,
                        "metrics.http-port=" + metrics,
                        "cluster.nodes=1=127.0.0.1:" + peer,
                        "listen.handshake-timeout=60s",
                        "log.segment-size=8MiB")
                .flatMap(setting -> Stream.of("--set", setting))
                .toList();
        try (BrokerProcess server = new BrokerProcess(
                List.of("prlimit", "--nofile=" + FILE_LIMIT),
                "127.0.0.1:" + client,
                directory.resolve("data"),
                List.of("-Xmx256m"),
                options)) {
            server.start();
            leak(kafka);
            Await.until(
                    "Kafka clients are refused",
                    () -> Files.readString(server.log()).contains("TOO_MANY_SOCKETS"));
            Await.until("the problem is listed", () -> isOutOfSockets(metrics));

            try (JMSContext context =
                    new CorduroyConnectionFactory(server.url() + "?connectAttempts=50").createContext()) {
                fillASegment(context);
                for (int port : List.of(client, http, metrics, peer, peer + 1)) {
                    leak(port);
                    fillASegment(context);
                }
            } finally {
                for (SocketChannel socket : leaked) {
                    socket.close();
                }
            }

            try (JMSContext context =
                    new CorduroyConnectionFactory(server.url() + "?connectAttempts=50").createContext()) {
                fillASegment(context);
            }
            Await.until("the problem has ended", () -> !isOutOfSockets(metrics));
            assertThat(Files.readString(server.log()))
                    .contains("the open-file limit is low")
                    .doesNotContain("Too many open files", "HAS STOPPED");
        }
    }

    private static boolean isOutOfSockets(int metricsPort) throws IOException {
        try (InputStream page = URI.create("http://127.0.0.1:" + metricsPort + "/metrics")
                .toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8).contains("out-of-sockets");
        }
    }

    /** Does not wait for the connections, because some ports have a short accept queue. */
    private void leak(int port) throws IOException {
        for (int i = 0; i < FILE_LIMIT + 50; i++) {
            SocketChannel socket = SocketChannel.open();
            leaked.add(socket);
            socket.configureBlocking(false);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            Delay.forMs(1);
        }
    }

    private static void fillASegment(JMSContext context) {
        for (int i = 0; i < 45; i++) {
            context.createProducer().send(context.createQueue("orders"), new byte[200_000]);
        }
    }
}
