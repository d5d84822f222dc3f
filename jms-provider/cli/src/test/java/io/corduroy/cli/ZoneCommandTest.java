package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.InProcessNodes;
import io.corduroy.server.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's steps for adding zones to a running cluster. The zones are numbered, as on Azure. */
class ZoneCommandTest {
    private static final List<String> ZONES = List.of("1", "1", "2", "3");

    private final InProcessNodes<Node> nodes;

    ZoneCommandTest(@TempDir Path directory) {
        nodes = new ClusterBuilder(directory, ZONES.size())
                .set("log.segment-size=8MiB")
                .inProcess(TestNodes::start);
    }

    @AfterEach
    void stopAll() {
        nodes.close();
    }

    @Test
    @Tag("full")
    void aClusterGetsItsZonesByARollingRestartAndARebalance() throws IOException {
        nodes.startAll();
        awaitSuccess("cluster status --check");
        assertThat(ask("cluster status").out()).doesNotContain("ZONE");
        assertThat(ask("message send orders --text kept").status()).isZero();

        for (int node = 1; node <= ZONES.size(); node++) {
            nodes.start(node, "node.zone=" + ZONES.get(node - 1));
            awaitSuccess("cluster status --check --ignore-zones");
        }
        Await.until(
                "the check fails",
                () -> ask("cluster status --check")
                        .err()
                        .contains("would not survive the loss of a zone: [1]; run \"corduroy cluster rebalance\""));
        assertThat(ask("cluster status --check").status()).isEqualTo(ExitCode.FAILED);
        awaitOutput("cluster partitions --output json", "\"zones\": \"1 1 2\", \"critical-zones\": \"1\"");
        awaitOutput("cluster status --output json", "\"zone\": \"1\", \"zone-risk\": \"1\"");

        awaitSuccess("cluster rebalance");
        awaitSuccess("cluster status --check");
        awaitSuccess("cluster leader-zone 3");
        awaitOutput("cluster settings --output json", "\"leader-zone\": \"3\"");
        awaitOutput("cluster partitions --output json", "\"leader\": 4");

        nodes.stop(1);
        nodes.stop(2);
        awaitSuccess("queue stat orders");
        assertThat(ask("message consume orders --count 1 --wait 60s --body-only")
                        .out()
                        .lines())
                .containsExactly("kept");
    }

    @Test
    void ignoringZonesNeedsTheCheck() {
        CommandRun run = ask("cluster status --ignore-zones");

        assertThat(run.status()).isEqualTo(2);
        assertThat(run.err()).contains("--ignore-zones needs --check");
    }

    private CommandRun ask(String command) {
        return CommandRun.of((command + " --url " + nodes.layout().url()).split(" ", -1));
    }

    private void awaitSuccess(String command) {
        Await.until(command + " succeeds", () -> ask(command).status() == ExitCode.OK);
    }

    private void awaitOutput(String command, String text) {
        Await.until(command + " prints " + text, () -> ask(command).out().contains(text));
    }
}
