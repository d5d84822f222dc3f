package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.harness.Sizes;
import io.corduroy.protocol.AdminVerb;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Server processes in three zones, with a sender and a receiver on every partition. Each zone in turn is frozen,
 * which to the others is a cut network: its sockets stay open and nothing responds. With {@code -Pfull} the cluster then
 * grows, and loses each zone again.
 */
@Tag("full")
class ZoneLossTest {
    /** By node. The last node joins later. */
    private static final List<String> ZONES =
            Sizes.areFull() ? List.of("a", "a", "b", "b", "c", "c", "a") : List.of("a", "a", "b", "c", "a");

    private static final int FOUNDERS = ZONES.size() - 1;
    private static final int PARTITIONS = Sizes.of(3, 6);
    private static final int PER_SECOND = Sizes.of(2, 20);

    private final List<SteadyLoad> loads = new ArrayList<>();

    @Test
    @Timeout(1_200)
    void everyPartitionSurvivesTheLossOfAnyZoneAlsoAfterGrowth() throws Exception {
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "zones-");
        try (Servers servers = new ClusterBuilder(directory, FOUNDERS + 1)
                .founders(FOUNDERS)
                .setEach(node -> List.of(
                        "node.partitions=" + PARTITIONS, "log.segment-size=8MiB", "node.zone=" + ZONES.get(node - 1)))
                .processes(List.of("-Xmx512m", "-XX:TieredStopAtLevel=1"))) {
            for (int node = 1; node <= FOUNDERS; node++) {
                servers.start(node);
            }
            Operator operator = new Operator(servers.url());
            awaitSafe(servers, operator, FOUNDERS);
            try {
                loadUpTo(PARTITIONS, operator);
                loseEachZone(servers, operator, FOUNDERS);
                if (Sizes.areFull()) {
                    servers.start(ZONES.size());
                    operator.run(AdminVerb.CLUSTER_JOIN, Map.of("node", "" + ZONES.size()));
                    awaitSafe(servers, operator, ZONES.size());
                    operator.grow(9);
                    loadUpTo(9, operator);
                    loseEachZone(servers, operator, ZONES.size());
                }
            } finally {
                loads.forEach(SteadyLoad::close);
            }
        }

        System.out.println(loads.stream().mapToLong(SteadyLoad::received).sum() + " messages received");
        assertThat(loads).as("logs in %s", directory).allSatisfy(load -> {
            assertThat(load.faults()).isEmpty();
            assertThat(load.received()).isEqualTo(load.sent());
        });
    }

    private void loadUpTo(int partitions, Operator operator) {
        for (int partition = loads.size() + 1; partition <= partitions; partition++) {
            String queue = "on-" + partition;
            operator.run(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "layout", "" + partition));
            loads.add(new SteadyLoad(operator.url(), queue, PER_SECOND));
        }
    }

    private void loseEachZone(Servers servers, Operator operator, int nodes) throws IOException {
        for (String zone : new TreeSet<>(ZONES)) {
            awaitSafe(servers, operator, nodes);
            awaitNewMessages("before zone " + zone + " is lost");
            List<Integer> lost = IntStream.rangeClosed(1, nodes)
                    .filter(node -> ZONES.get(node - 1).equals(zone))
                    .boxed()
                    .toList();
            for (int node : lost) {
                servers.node(node).signal("STOP");
            }
            long lostNs = System.nanoTime();
            awaitNewMessages("without zone " + zone);
            System.out.printf(
                    "%d nodes without zone %s: all %d partitions deliver after %d ms%n",
                    nodes, zone, loads.size(), (System.nanoTime() - lostNs) / 1_000_000);
            for (int node : lost) {
                servers.node(node).signal("CONT");
            }
        }
        awaitSafe(servers, operator, nodes);
    }

    /** Waits until every partition has delivered a message that is sent from now on. */
    private void awaitNewMessages(String when) {
        List<Long> begun = loads.stream().map(load -> load.sent() + 1).toList();
        Await.until(
                "every partition delivers " + when,
                () -> IntStream.range(0, loads.size())
                        .allMatch(i -> loads.get(i).received() > begun.get(i)));
    }

    /** Also waits until the preferred leaders are back, so that each outage takes leaders with it. */
    static void awaitSafe(Servers servers, Operator operator, int nodes) throws IOException {
        try {
            Await.until("the cluster is in sync and reports no risk", () -> {
                Delay.forMs(250); // each look opens connections
                return isSafe(operator, nodes);
            });
        } catch (AssertionError e) {
            throw new AssertionError(
                    e.getMessage() + "\n" + operator.run(AdminVerb.CLUSTER_STATUS, Map.of()) + "\n"
                            + operator.run(AdminVerb.CLUSTER_PARTITIONS, Map.of()) + "\n"
                            + servers.firstAndLastLogLines(),
                    e);
        }
    }

    private static boolean isSafe(Operator operator, int nodes) {
        List<Map<String, String>> status = operator.run(AdminVerb.CLUSTER_STATUS, Map.of());
        return status.size() == nodes
                && status.stream().allMatch(ZoneLossTest::isSafe)
                && operator.run(AdminVerb.CLUSTER_MOVES, Map.of()).isEmpty()
                && operator.run(AdminVerb.CLUSTER_PARTITIONS, Map.of()).stream()
                        .allMatch(row -> row.getOrDefault("replicas", "").startsWith(row.get("leader") + " "));
    }

    private static boolean isSafe(Map<String, String> node) {
        return "here".equals(node.get("presence"))
                && Stream.of("offline", "under-replicated", "zone-risk")
                        .allMatch(column -> "".equals(node.get(column)));
    }
}
