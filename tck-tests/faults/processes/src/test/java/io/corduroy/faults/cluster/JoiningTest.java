package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.ClusterBuilder.Place;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A fourth node comes and copies a backlog from three that are at work: applications hardly notice, and no process
 * needs more memory for it than its settings say.
 *
 * <p>For meaningful timings, use an idle machine with free disk space of four times the backlog: {@code mvn -Pfull -pl
 * tck-tests/faults/processes -am verify -Dtest=JoiningTest -Dsurefire.failIfNoSpecifiedTests=false -Dcopy.mib=10240
 * -Dpatience=1}.
 */
@Tag("full")
@Tag("alone")
class JoiningTest {
    private static final int MIB = Integer.getInteger("copy.mib", 64);
    private static final String RATE = System.getProperty("copy.rate", "64MiB");
    /** Timings are checked only with {@code -Dpatience=1}. */
    private static final boolean JUDGE_TIMES = Integer.getInteger("patience", 3) == 1;

    private static final double VOTED = 2;
    private static final int PER_SECOND = 500;
    private static final long CALM_US = 50_000;
    private static final int MOST_WARM_UP_S = 10;
    private static final int FOUNDERS = 3;
    private static final int COMER = 4;

    private static final int HEAP_MIB = 256;
    private static final int DIRECT_MIB = 128;
    /** Code, classes, stacks, and what the collector and the C library keep for themselves. */
    private static final int VM_MIB = 256;

    /** As long as the copy takes at its usual speed, within reason. */
    private static final long BEFORE_MS = Math.min(60_000, Math.max(2_000, MIB * 1_000L / 64));
    /** One that copies less than a MiB in a second is stuck. */
    private static final long TIMEOUT_S = 120L + MIB;

    @Test
    @Timeout(value = 12, unit = TimeUnit.HOURS)
    void applicationsHardlyNoticeThatANodeCopiesABacklog() throws Exception {
        Path directory = Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "joining-");
        List<String> memory = List.of("-Xmx" + HEAP_MIB + "m", "-XX:MaxDirectMemorySize=" + DIRECT_MIB + "m");
        try (Servers servers = new ClusterBuilder(COMER, node -> place(directory, node))
                .founders(FOUNDERS)
                .set("cluster.copy-rate=" + RATE)
                .processes(memory)) {
            servers.start();
            await(
                    "the fourth node is present",
                    () -> column(servers, AdminVerb.CLUSTER_STATUS, AdminColumn.PRESENCE)
                            .equals(List.of("here", "here", "here", "here")));
            Backlog backlog = new Backlog(servers.url(), MIB);
            timed("filled", backlog::fill);
            SteadyLoad load = new SteadyLoad(servers.url(), "steady", PER_SECOND);
            try (load) {
                copy(servers, load);
                lead(servers, COMER);
                timed("read from the new node", backlog::consume);
            }
            assertThat(load.faults()).isEmpty();
            assertThat(IntStream.rangeClosed(1, COMER).mapToObj(node -> servers.memoryMib(node, "VmHWM")))
                    .as("most MiB that each node has used")
                    .allSatisfy(mib -> assertThat(mib).isLessThan(HEAP_MIB + DIRECT_MIB + VM_MIB));
        } finally {
            deleteData(directory);
        }
    }

    /**
     * A real new node has its own machine. Here it would take the processors from the quorum and the applications while
     * it writes and verifies its copy, so a timed run gives it the lowest priority.
     */
    private static Place place(Path directory, int node) {
        List<String> priority = JUDGE_TIMES && node == COMER ? List.of("nice", "-n", "19") : List.of();
        return Place.onLoopback(priority, directory.resolve("node-" + node));
    }

    private static void copy(Servers servers, SteadyLoad load) throws JMSException {
        int leader = leader(servers);
        int other = leader % FOUNDERS + 1;
        warmUp(load);
        long usualNs = System.nanoTime();
        await("the baseline latency is measured", () -> {
            haveReplicas(servers); // asked as often as later, since that is work, too
            return System.nanoTime() - usualNs > TimeUnit.MILLISECONDS.toNanos(BEFORE_MS);
        });
        Histogram before = load.latencies();
        Used leaders = new Used(servers, leader);
        Used comers = new Used(servers, COMER);

        long beganNs = System.nanoTime();
        String nodes = leader + "," + other + "," + COMER;
        administer(
                servers,
                AdminVerb.CLUSTER_MOVE,
                Map.of(AdminArgument.PARTITION.key(), "1", AdminArgument.NODES.key(), nodes));
        await("the replica has moved to the new node", () -> {
            leaders.look();
            comers.look();
            return haveReplicas(servers).equals(Set.of(leader, other, COMER));
        });
        double seconds = (System.nanoTime() - beganNs) / 1e9;
        Histogram during = load.latencies();

        say("%,d MiB copied in %.1f s, %.0f MiB/s, of %s allowed", MIB, seconds, MIB / seconds, RATE);
        say("%,d messages in a second take    p50       p99       p99.9     most, in ms", PER_SECOND);
        say("    before                       %s", percentiles(before));
        say("    while it copies              %s", percentiles(during));
        say("memory of the leader: %s, of the new node: %s", leaders, comers);
        if (JUDGE_TIMES) {
            assertThat(during.getValueAtPercentile(99) / (double) before.getValueAtPercentile(99))
                    .as("how many times as long the slowest hundredth takes")
                    .isLessThanOrEqualTo(VOTED);
        }
    }

    /** Until a second is calm; a machine with much other work may have none. */
    private static void warmUp(SteadyLoad load) {
        for (int second = 0; second < MOST_WARM_UP_S; second++) {
            load.latencies();
            Delay.forMs(1_000);
            if (load.latencies().getMaxValue() < CALM_US) {
                return;
            }
        }
    }

    /** What a process has used before something, and at most since. */
    private static final class Used {
        private final Servers servers;
        private final int node;
        private final int beforeMib;
        private int mostMib;

        Used(Servers servers, int node) {
            this.servers = servers;
            this.node = node;
            beforeMib = servers.memoryMib(node, "VmRSS");
            mostMib = beforeMib;
        }

        void look() {
            mostMib = Math.max(mostMib, servers.memoryMib(node, "VmRSS"));
        }

        @Override
        public String toString() {
            return beforeMib + " MiB before, at most " + mostMib + " MiB since";
        }
    }

    private static String percentiles(Histogram us) {
        return Stream.of(50.0, 99.0, 99.9, 100.0)
                .map(percentile -> String.format("%-10.2f", us.getValueAtPercentile(percentile) / 1e3))
                .reduce("", String::concat);
    }

    /** Moves leadership to one node by draining the others, the current leader last, so that it changes once. */
    private static void lead(Servers servers, int node) throws JMSException {
        int leader = leader(servers);
        for (int other = 1; other <= FOUNDERS; other++) {
            if (other != leader) {
                drain(servers, other);
            }
        }
        drain(servers, leader);
        await("node " + node + " leads", () -> leader(servers) == node);
    }

    private static void drain(Servers servers, int node) throws JMSException {
        administer(servers, AdminVerb.CLUSTER_DRAIN, Map.of(AdminArgument.NODE.key(), "" + node));
    }

    private static int leader(Servers servers) {
        return Leaders.byPartition(servers.urls()).getOrDefault(1, -1);
    }

    /** The nodes with a complete replica; empty while a reassignment is in progress. */
    private static Set<Integer> haveReplicas(Servers servers) {
        return Leaders.ask(servers.urls(), AdminVerb.CLUSTER_PARTITIONS).stream()
                .filter(row -> row.getOrDefault(AdminColumn.MOVE.key(), "").isEmpty())
                .flatMap(row -> Stream.of(
                        row.getOrDefault(AdminColumn.REPLICAS.key(), "").split(" ", -1)))
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
    }

    private static List<String> column(Servers servers, AdminVerb verb, AdminColumn column) {
        return Leaders.ask(servers.urls(), verb).stream()
                .map(row -> row.getOrDefault(column.key(), ""))
                .toList();
    }

    private static void administer(Servers servers, AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try (Connection connection = new CorduroyConnectionFactory(servers.url()).createConnection()) {
            ((AdminConnection) connection).administer(verb, arguments);
        }
    }

    private interface Step {
        void run() throws JMSException;
    }

    private static void timed(String what, Step step) throws JMSException {
        long beganNs = System.nanoTime();
        step.run();
        double seconds = (System.nanoTime() - beganNs) / 1e9;
        say("%,d MiB %s in %.1f s, %.0f MiB/s", MIB, what, seconds, MIB / seconds);
    }

    private static void say(String what, Object... values) {
        System.out.printf(what + "%n", values);
    }

    private static void await(String what, BooleanSupplier condition) {
        Await.until(what, TimeUnit.SECONDS.toMillis(TIMEOUT_S), condition::getAsBoolean);
    }

    /** What the nodes have said stays, beside their directories. */
    private static void deleteData(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!directory.equals(file.getParent())) {
                    Files.delete(file);
                }
            }
        }
    }
}
