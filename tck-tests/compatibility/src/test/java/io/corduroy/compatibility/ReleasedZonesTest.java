package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.BrokerProcess;
import io.corduroy.transport.LocalPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Nodes with a zone beside a released node, which cannot read the records of zones. */
@Timeout(1800)
@Tag("full")
final class ReleasedZonesTest {
    private final Build current = Build.current();

    @ParameterizedTest
    @EnumSource(names = {"FIRST", "SECOND"}) // later releases have zones
    void zonesWaitUntilTheLevelIsRaised(Release release, @TempDir Path directory) throws Exception {
        Build released = release.build();
        int port = LocalPorts.reserve(6);
        String peers = "cluster.nodes=1=127.0.0.1:%d,2=127.0.0.1:%d,3=127.0.0.1:%d".formatted(port, port + 2, port + 4);
        try (BrokerProcess old = released.server(directory.resolve("node-1"), "node.id=1", peers);
                BrokerProcess east = current.server(directory.resolve("node-2"), "node.id=2", peers, "node.zone=east");
                BrokerProcess west =
                        current.server(directory.resolve("node-3"), "node.id=3", peers, "node.zone=west")) {
            old.start(); // the oldest node is the first candidate for controller, which reads the reports
            east.start();
            west.start();
            Await.until("the node warns", () -> Files.readString(east.log()).contains("node.zone has no effect"));
            awaitSuccess(released, "message", "send", "orders", "--text", "mixed", "--url", old.url());
            assertThat(current.corduroy("cluster", "leader-zone", "west", "--url", east.url())
                            .status())
                    .isNotZero();

            old.terminate(60_000);
            old.useJar(current.jar());
            old.start();
            awaitSuccess(current, "cluster", "upgrade", "--url", east.url());

            awaitSuccess(current, "cluster", "leader-zone", "west", "--url", east.url());
            awaitSuccess(released, "cluster", "status", "--url", east.url());
        }
    }

    private static void awaitSuccess(Build build, String... command) throws Exception {
        Await.until(
                String.join(" ", command) + " succeeds",
                () -> build.corduroy(command).status() == 0);
    }
}
