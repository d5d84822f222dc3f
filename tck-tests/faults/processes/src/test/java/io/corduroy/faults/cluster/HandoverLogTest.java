package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What nodes log during planned maintenance, while an application sends and receives. */
@Tag("full")
class HandoverLogTest {
    private static final int NODES = 4;
    private static final int MESSAGES = 20;
    private static final int LOGGED_MS = 60_000;

    @Test
    void plannedChangesLogNoWarningsAndADecommissionedNodeExplainsItself() throws Exception {
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "handover-");
        try (Servers servers = new ClusterBuilder(directory, NODES)
                .founders(NODES - 1)
                .set("node.partitions=3", "log.segment-size=8MiB", "cluster.secret=a-secret-of-this-test")
                .processes(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"))) {
            for (int node = 1; node < NODES; node++) {
                servers.start(node);
            }
            Operator operator = new Operator(servers.url());
            awaitSettled(operator);
            List<String> atStart = warnings(servers, NODES - 1);
            try (AvailabilityProbe pulse = new AvailabilityProbe(servers.url(), "pulse", 20)) {
                for (int node = 1; node < NODES; node++) {
                    String number = String.valueOf(node);
                    if (node == 1) {
                        operator.run(AdminVerb.CLUSTER_DRAIN, Map.of("node", number));
                        awaitStatus(operator, row -> !number.equals(row.get("node")) || isEmpty(row, "leads"));
                    }
                    servers.stop(node);
                    servers.start(node);
                    operator.run(AdminVerb.CLUSTER_DRAIN, Map.of("node", number, "undo", "true"));
                    awaitSettled(operator);
                    pulse.await(MESSAGES);
                }
                servers.start(NODES);
                operator.run(AdminVerb.CLUSTER_JOIN, Map.of("node", String.valueOf(NODES)));
                operator.run(AdminVerb.CLUSTER_REBALANCE, Map.of());
                awaitSettled(operator);
                operator.run(AdminVerb.CLUSTER_LEAVE, Map.of("node", "2"));
                awaitStatus(operator, row -> !"2".equals(row.get("node")));
                servers.awaitLogged("this node has been decommissioned", 1, LOGGED_MS);
                pulse.await(MESSAGES);
                servers.stop(2);
            }
            List<String> warnings = warnings(servers, NODES);
            warnings.removeAll(atStart);

            servers.start(2);
            servers.awaitLogged("this node was decommissioned", 1, LOGGED_MS);
            assertThat(warnings).as("logs in %s", directory).isEmpty();
        }
    }

    /** Without the reminder of every start that clients need no login. */
    private static List<String> warnings(Servers servers, int nodes) throws IOException {
        List<String> lines = new ArrayList<>();
        for (int node = 1; node <= nodes; node++) {
            lines.addAll(Files.readAllLines(servers.node(node).log()));
        }
        lines.removeIf(line -> !line.matches(".*\\b(WARN|ERROR)\\b.*") || line.contains("authentication is off"));
        return lines;
    }

    private static void awaitSettled(Operator operator) {
        awaitStatus(operator, row -> isEmpty(row, "offline") && isEmpty(row, "under-replicated"));
        Await.until(
                "all moves are done",
                () -> operator.run(AdminVerb.CLUSTER_MOVES, Map.of()).isEmpty());
    }

    private static void awaitStatus(Operator operator, Predicate<Map<String, String>> ofEachNode) {
        Await.until(
                "every node has the expected status",
                () -> operator.run(AdminVerb.CLUSTER_STATUS, Map.of()).stream().allMatch(ofEachNode));
    }

    private static boolean isEmpty(Map<String, String> row, String column) {
        return row.getOrDefault(column, "").isEmpty();
    }
}
