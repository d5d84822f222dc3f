package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Servers;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.destination.MetadataImage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * How long applications wait when a leader is killed, whatever the backlog, and when one shuts down.
 *
 * <p>For meaningful timings, use an idle machine: {@code mvn -Pfull -pl tck-tests/faults/processes -am verify -Dtest=PausesTest
 * -Dsurefire.failIfNoSpecifiedTests=false -Dbacklog=10000000 -Dpartitions=100 -Drestarts=3 -Dpatience=1}.
 */
@Tag("full")
@Tag("alone")
class PausesTest {
    private static final int FEW = 500;
    private static final int BACKLOG = Integer.getInteger("backlog", 20_000);
    private static final int PARTITIONS = Integer.getInteger("partitions", 1);
    private static final int TIMEOUT = Integer.getInteger("patience", 1);
    private static final int RESTARTS = Integer.getInteger("restarts", 3);
    private static final int KILLED_MS = 2_000;
    private static final int PLANNED_MS = 500;
    private static final int ALL_SERVE_MS = 3_000;
    private static final int NODES = 3;
    private static final int UNCONFIRMED = 2_000;

    private final List<String> missed = new ArrayList<>();

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void aLeaderIsKilledOrGoes() throws Exception {
        try (Servers servers = new ClusterBuilder(directory(), NODES).processes(List.of("-Xmx256m"))) {
            servers.start();
            try (AvailabilityProbe pulse = new AvailabilityProbe(servers.url(), "pulse", 1)) {
                pulse.await(FEW);
                fill(servers.url(), FEW);
                killed(servers, pulse, FEW);
                fill(servers.url(), BACKLOG);
                killed(servers, pulse, FEW + BACKLOG);

                int leader = leader(servers, "pulse");
                pulse.begin();
                drain(servers, leader, false);
                Await.until("another node leads", () -> leader(servers, "pulse") != leader);
                pulse.await(FEW);
                measured("the leading node is drained", pulse, PLANNED_MS);
                drain(servers, leader, true);

                for (int node = 1; node <= RESTARTS; node++) {
                    pulse.begin();
                    servers.stop(node);
                    servers.start(node);
                    awaitTogether(servers);
                    pulse.await(FEW);
                    measured("node " + node + " is restarted", pulse, PLANNED_MS);
                }
                assertThat(pulse.errors()).isEmpty();
            }
        }
        assertThat(missed).isEmpty();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void aNodeThatLeadsManyPartitionsIsKilled() throws Exception {
        int partitions = Math.max(12, PARTITIONS);
        List<AvailabilityProbe> pulses = new ArrayList<>();
        try (Servers servers = new ClusterBuilder(directory(), NODES)
                .set("node.partitions=" + partitions, "log.segment-size=8MiB")
                .processes(List.of("-Xmx512m"))) {
            servers.start();
            for (int partition = 1; partition <= partitions; partition++) {
                pulses.add(new AvailabilityProbe(servers.url(), nameOn(partition, partitions), 20));
            }
            pulses.forEach(pulse -> pulse.await(20));
            Await.until("three nodes lead", () -> leaders(servers).size() == NODES);

            int victim = Leaders.any(servers, new Random(Long.getLong("seed", System.nanoTime())));
            pulses.forEach(AvailabilityProbe::begin);
            servers.kill(victim);
            pulses.forEach(pulse -> pulse.await(20));

            long longestMs = pulses.stream()
                    .mapToLong(AvailabilityProbe::longestMs)
                    .max()
                    .orElseThrow();
            measured("a node that leads a third of " + partitions + " partitions is killed", longestMs, ALL_SERVE_MS);
            assertThat(leaders(servers)).as("who leads now").hasSize(NODES - 1).doesNotContain(victim);
            assertThat(pulses).allSatisfy(pulse -> assertThat(pulse.errors()).isEmpty());
            for (AvailabilityProbe pulse : pulses) {
                pulse.close();
            }
        }
        assertThat(missed).isEmpty();
    }

    private static Set<Integer> leaders(Servers servers) {
        return new HashSet<>(Leaders.byPartition(servers.urls()).values());
    }

    private static Path directory() throws IOException {
        return Files.createTempDirectory(Path.of(System.getProperty("work.dir", "target")), "pauses-");
    }

    private static String nameOn(int partition, int partitions) {
        for (int i = 0; ; i++) {
            if (partitionOf("pulse-" + i, partitions) == partition) {
                return "pulse-" + i;
            }
        }
    }

    private static int partitionOf(String queue, int partitions) {
        return MetadataImage.partitionOf(new DestinationName(DestinationName.Kind.QUEUE, queue), partitions);
    }

    private static int leader(Servers servers, String queue) {
        return Leaders.byPartition(servers.urls()).getOrDefault(partitionOf(queue, 1), -1);
    }

    private void killed(Servers servers, AvailabilityProbe pulse, int backlog) throws IOException {
        int leader = leader(servers, "pulse");
        pulse.begin();
        servers.kill(leader);
        pulse.await(FEW);
        measured(String.format("the leader is killed, %,d messages wait", backlog), pulse, KILLED_MS);
        servers.start(leader);
        awaitTogether(servers);
        pulse.await(FEW);
    }

    private void measured(String what, AvailabilityProbe pulse, int promisedMs) {
        measured(what, pulse.longestMs(), promisedMs);
    }

    private void measured(String what, long longestMs, int promisedMs) {
        String line = String.format("%-60s %,6d ms without a confirmation, %,6d promised", what, longestMs, promisedMs);
        System.out.println(line);
        if (longestMs > (long) promisedMs * TIMEOUT) {
            missed.add(line);
        }
    }

    private static void awaitTogether(Servers servers) throws IOException {
        Await.until("each node sees all others", servers::areTogether);
    }

    private static void drain(Servers servers, int node, boolean undo) throws JMSException {
        try (Connection connection = new CorduroyConnectionFactory(servers.url()).createConnection()) {
            ((AdminConnection) connection)
                    .administer(
                            AdminVerb.CLUSTER_DRAIN,
                            undo
                                    ? Map.of(AdminArgument.NODE.key(), "" + node, AdminArgument.UNDO.key(), "true")
                                    : Map.of(AdminArgument.NODE.key(), "" + node));
        }
    }

    /** Sends a backlog that is not consumed. */
    private static void fill(String url, int count) throws InterruptedException {
        Semaphore window = new Semaphore(UNCONFIRMED);
        AtomicReference<Exception> failure = new AtomicReference<>();
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            Queue queue = context.createQueue("backlog");
            JMSProducer producer = context.createProducer().setAsync(new CompletionListener() {
                @Override
                public void onCompletion(Message message) {
                    window.release();
                }

                @Override
                public void onException(Message message, Exception exception) {
                    failure.set(exception);
                    window.release();
                }
            });
            for (int i = 0; i < count; i++) {
                window.acquire();
                producer.send(queue, "waiting");
            }
            window.acquire(UNCONFIRMED);
        }
        assertThat(failure.get()).isNull();
    }
}
