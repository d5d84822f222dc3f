package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The files that relate a data directory to its cluster from 0.7.0 on: a release writes them, and this build acts on them. */
@Timeout(1800)
@Tag("full")
final class ReleasedDirectoryTest {
    private final Build current = Build.current();
    private final int port = LocalPorts.reserve(4);

    @TempDir
    Path directory;

    static Stream<Release> releases() {
        return Release.testedFromLevel(7);
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aNodeThatWasJoiningEndsThatAfterItsUpgrade(Release release) throws Exception {
        Build released = release.build();
        Path mark = directory.resolve("node-1/joining");
        try (BrokerProcess first = node(released, 1, "node-1");
                BrokerProcess second = node(current, 2, "node-2")) {
            first.start();
            first.kill();
            first.useJar(current.jar());
            first.start();
            assertThat(mark).exists();

            second.start();

            Await.until("the node has learned that its cluster stores no users", () -> Files.notExists(mark));
        }
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aRestoreOfAReleasedBackupStopsTheReleasedNodesForGood(Release release) throws Exception {
        Build released = release.build();
        try (BrokerProcess first = node(released, 1, "node-1");
                BrokerProcess second = node(released, 2, "node-2")) {
            first.start();
            second.start();
            Await.until(
                    "the cluster stores a message",
                    () -> released.corduroy("message", "send", "orders", "--text", "kept", "--url", first.url())
                                    .status()
                            == 0);
            released.corduroy("backup", "copy", "--url", first.url()).succeeded();
            assertThat(directory.resolve("copy/former-cluster")).exists();
            String founded = current.corduroy("cluster", "found", "--replace", "--data=" + directory.resolve("copy"))
                    .succeeded();
            int writer = founded.startsWith("Node 1 ") ? 1 : 2;
            BrokerProcess former = writer == 1 ? second : first;
            (writer == 1 ? first : second).kill();
            former.expectExit();

            try (BrokerProcess restored = node(current, writer, "copy")) {
                restored.start();

                Await.until("the released node stops", () -> !former.isRunning());
                try (JMSContext context = current.client(restored.url()).createContext()) {
                    assertThat(context.createConsumer(context.createQueue("orders"))
                                    .receiveBody(String.class, 60_000))
                            .isEqualTo("kept");
                }
            }
            assertThat(directory.resolve("node-" + (3 - writer) + "/superseded"))
                    .exists();
            former.useJar(current.jar());
            assertThatThrownBy(former::start).hasMessageContaining("is obsolete");
        }
    }

    private BrokerProcess node(Build build, int id, String data) throws IOException {
        return build.server(
                directory.resolve(data),
                "node.id=" + id,
                "node.backups=" + directory,
                "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d".formatted(port, port + 2));
    }
}
