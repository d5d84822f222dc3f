package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the manual's steps for adding zones to a running cluster. The zones are numbered, as on Azure. */
class ZoneCommandTest {
    private static final List<String> ZONES = List.of("1", "1", "2", "3");

    @TempDir
    private Path directory;

    private final int firstPort = LocalPorts.reserve(3 * ZONES.size());
    private final Map<Integer, Node> running = new TreeMap<>();

    @AfterEach
    void stopAll() {
        running.values().forEach(Node::close);
    }

    @Test
    @Tag("full")
    void aClusterGetsItsZonesByARollingRestartAndARebalance() throws IOException {
        for (int node = 1; node <= ZONES.size(); node++) {
            restart(node, "");
        }
        awaitSuccess("cluster status --check");
        assertThat(ask("cluster status").out()).doesNotContain("ZONE");
        assertThat(ask("message send orders --text kept").status()).isZero();

        for (int node = 1; node <= ZONES.size(); node++) {
            restart(node, ZONES.get(node - 1));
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

        stop(1);
        stop(2);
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

    private String address(int node, int offset) {
        return "127.0.0.1:" + (firstPort + 3 * (node - 1) + offset);
    }

    private static String ofAllNodes(IntFunction<String> text) {
        return IntStream.rangeClosed(1, ZONES.size()).mapToObj(text).collect(Collectors.joining(","));
    }

    private void stop(int node) {
        Optional.ofNullable(running.remove(node)).ifPresent(Node::close);
    }

    private void restart(int number, String zone) throws IOException {
        stop(number);
        Node node = Node.start(NodeConfig.defaults()
                .withAssignment("node.id=" + number)
                .withAssignment("node.zone=" + zone)
                .withAssignment("node.data=" + directory.resolve("node-" + number))
                .withAssignment("log.segment-size=8MiB")
                .withAssignment("listen.address=" + address(number, 0))
                .withAssignment("cluster.nodes=" + ofAllNodes(each -> each + "=" + address(each, 1))));
        running.put(number, node);
        node.listen();
    }

    private CommandRun ask(String command) {
        return CommandRun.of((command + " --url corduroy://" + ofAllNodes(node -> address(node, 0))).split(" ", -1));
    }

    private void awaitSuccess(String command) {
        Await.until(command + " succeeds", () -> ask(command).status() == ExitCode.OK);
    }

    private void awaitOutput(String command, String text) {
        Await.until(command + " prints " + text, () -> ask(command).out().contains(text));
    }
}
