package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node restarts at once on its client, HTTP, metrics, Kafka, peer and membership ports, while old connections linger. */
@Tag("slow")
final class RebindTest {
    private static final int PORTS = 6;

    private final int first = LocalPorts.reserve(PORTS);
    private final List<Socket> lingering = new ArrayList<>();

    @TempDir
    private Path data;

    @AfterEach
    void closeConnections() throws IOException {
        for (Socket socket : lingering) {
            socket.close();
        }
    }

    @Test
    void afterAKillAndAfterEachOrderlyStop() throws Exception {
        try (ServerProcess killed = new ServerProcess(
                data, settings().stream().map(each -> "--set=" + each).toArray(String[]::new))) {
            killed.awaitReady();
            connectToEveryPort();
            killed.kill();
        }
        NodeConfig config = NodeConfig.defaults().withAssignment("node.data=" + data);
        for (String setting : settings()) {
            config = config.withAssignment(setting);
        }
        for (int start = 0; start < 2; start++) {
            try (Node node = Node.start(config)) {
                assertThat(node.listen()).endsWith(":" + first);
                connectToEveryPort();
            }
        }
    }

    private List<String> settings() {
        return List.of(
                "node.id=1",
                "node.partitions=1",
                "log.segment-size=8MiB",
                "listen.address=127.0.0.1:" + first,
                "http.address=127.0.0.1:" + (first + 1),
                "metrics.http-port=" + (first + 2),
                "kafka.address=127.0.0.1:" + (first + 3),
                "cluster.nodes=1=127.0.0.1:" + (first + 4));
    }

    /** The server closes these first, so its ends stay on its ports in FIN_WAIT, and then in TIME_WAIT. */
    private void connectToEveryPort() throws IOException {
        closeConnections();
        for (int port = first; port < first + PORTS; port++) {
            lingering.add(new Socket(InetAddress.getLoopbackAddress(), port));
        }
    }
}
