package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.cluster.OperationCases.Case;
import io.corduroy.harness.Await;
import io.corduroy.harness.ClusterBuilder;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Servers;
import io.corduroy.harness.Sizes;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Operations that span partitions run on three nodes while one of them is paused or killed. Each must take effect on all
 * partitions or on none, as its response says. {@code -Doperations=200} sets how many must have been under way at a fault.
 */
@Tag("full")
class AtomicOperationsTest {
    private static final Logger LOG = LoggerFactory.getLogger(AtomicOperationsTest.class);
    private static final int OPERATIONS = Integer.getInteger("operations", Sizes.of(12, 24));
    private static final int PER_FAULT = Math.min(OPERATIONS, 2 * OperationCases.KINDS.size());
    private static final int NODES = 3;
    private static final int PAUSE_MS = 6_000;
    private static final int FINISH_S = 20;
    private static final Set<String> REFUSALS = Arrays.stream(ErrorCode.values())
            .filter(code -> code != ErrorCode.INTERNAL)
            .map(ErrorCode::name)
            .collect(Collectors.toSet());

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<String> kafkaAddresses = new ArrayList<>();
    private int named;

    private enum Response {
        DONE,
        REFUSED,
        UNKNOWN
    }

    private record Outcome(Case of, Response response, String text, boolean metFault) {
        boolean allows(String seen) {
            return (response != Response.DONE && seen.equals(of.before()))
                    || (response != Response.REFUSED && seen.equals(of.after()))
                    || (text.contains("may be partly done") && of.between().test(seen));
        }
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void eachIsDoneWholeOrNotAtAll() throws Exception {
        Path directory = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "operations-");
        for (int node = 1; node <= NODES; node++) {
            kafkaAddresses.add("127.0.0.1:" + LocalPorts.reserve());
        }
        try (Servers servers = new ClusterBuilder(directory, NODES)
                .setEach(node -> List.of(
                        "node.partitions=6", "log.segment-size=8MiB", "kafka.address=" + kafkaAddresses.get(node - 1)))
                .processes(List.of("-Xmx256m", "-XX:TieredStopAtLevel=1"))) {
            servers.start();
            List<Outcome> outcomes = new ArrayList<>();
            for (int round = 0;
                    round < 2 || outcomes.stream().filter(Outcome::metFault).count() < OPERATIONS;
                    round++) {
                awaitHealth(servers);
                outcomes.addAll(runWithFault(servers, round % 2 == 0));
            }
            awaitHealth(servers);

            List<String> wrong = new ArrayList<>();
            for (int from = 0; from < outcomes.size(); from += PER_FAULT) {
                wrong.addAll(results(outcomes.subList(from, from + PER_FAULT).stream()
                        .map(each -> threads.submit(() -> judge(servers.url(), each)))
                        .toList()));
            }
            wrong.removeIf(String::isEmpty);
            LOG.info(
                    "seed {}: {} operations, {} wrong; responses of those under way at a fault: {}",
                    seed,
                    outcomes.size(),
                    wrong.size(),
                    outcomes.stream()
                            .filter(Outcome::metFault)
                            .collect(Collectors.groupingBy(
                                    each -> each.of().operation() + " " + each.response(),
                                    TreeMap::new,
                                    Collectors.counting())));
            assertThat(wrong).as("seed %d, logs in %s", seed, directory).isEmpty();
        }
    }

    /** Each node takes a third of the requests, and the fault follows the first few responses. */
    private List<Outcome> runWithFault(Servers servers, boolean pause) throws Exception {
        List<Future<Case>> setUps = new ArrayList<>();
        List<Connection> connections = new ArrayList<>();
        for (int i = 0; i < PER_FAULT; i++) {
            Connection connection = connect(servers.urls().get(random.nextInt(NODES)));
            OperationCases.Kind kind = OperationCases.KINDS.get(named % OperationCases.KINDS.size());
            String name = "case-" + ++named;
            connections.add(connection);
            setUps.add(threads.submit(() -> setUp(kind, connection, name)));
        }
        List<Case> cases = results(setUps);

        CountDownLatch responded = new CountDownLatch(1 + random.nextInt(1 + PER_FAULT / 4));
        AtomicInteger faults = new AtomicInteger();
        List<Future<Outcome>> running = new ArrayList<>();
        for (int i = 0; i < PER_FAULT; i++) {
            running.add(threads.submit(request(connections.get(i), cases.get(i), responded, faults)));
        }
        responded.await();
        int victim = 1 + random.nextInt(NODES);
        if (pause) {
            servers.node(victim).signal("STOP");
            faults.incrementAndGet();
            Delay.forMs(PAUSE_MS);
            servers.node(victim).signal("CONT");
        } else {
            servers.kill(victim);
            faults.incrementAndGet();
            servers.start(victim);
        }
        return results(running);
    }

    /** A restarted node gets its partitions back one after the other, which can interrupt a set-up. */
    private Case setUp(OperationCases.Kind kind, Connection connection, String name) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try {
                return kind.setUp(
                        new OperationCases(connection, String.join(",", kafkaAddresses), name + "-" + attempt));
            } catch (JMSException e) {
                if (attempt == 3 || REFUSALS.contains(e.getErrorCode())) {
                    throw e;
                }
            }
        }
    }

    private static Callable<Outcome> request(
            Connection connection, Case of, CountDownLatch responded, AtomicInteger faults) {
        return () -> {
            try {
                of.request().send();
                return new Outcome(of, Response.DONE, "", faults.get() > 0);
            } catch (JMSException e) {
                LOG.info("{} {}: {} {}", of.operation(), of.name(), e.getErrorCode(), e.getMessage());
                Response response = REFUSALS.contains(e.getErrorCode()) ? Response.REFUSED : Response.UNKNOWN;
                return new Outcome(of, response, String.valueOf(e.getMessage()), true);
            } finally {
                responded.countDown();
                connection.close();
            }
        };
    }

    /** Returns what is wrong, or nothing. Only an operation with an unknown outcome may still be unfinished. */
    private static String judge(String url, Outcome outcome) throws JMSException {
        Case of = outcome.of();
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(FINISH_S);
        try (Connection connection = connect(url)) {
            while (true) {
                String seen;
                try {
                    seen = of.look().at(new OperationCases(connection, "", of.name()));
                } catch (JMSException e) {
                    seen = e.toString();
                }
                if (outcome.allows(seen)) {
                    return "";
                }
                if (outcome.response() != Response.UNKNOWN || System.nanoTime() > deadlineNs) {
                    return "%s %s was %s (%s): saw %s; before %s, after %s"
                            .formatted(
                                    of.operation(),
                                    of.name(),
                                    outcome.response(),
                                    outcome.text(),
                                    seen,
                                    of.before(),
                                    of.after());
                }
                Delay.forMs(1_000);
            }
        }
    }

    private static Connection connect(String url) throws JMSException {
        Connection connection = new CorduroyConnectionFactory(url).createConnection();
        connection.start();
        return connection;
    }

    /** Waits until every node sees all replicas in sync and three nodes leading, so that the next fault is the only one. */
    private static void awaitHealth(Servers servers) {
        for (String url : servers.urls()) {
            Await.until(
                    url + " reports a healthy cluster",
                    () -> new Operator(url)
                            .run(AdminVerb.CLUSTER_STATUS, Map.of()).stream()
                                    .allMatch(row -> row.getOrDefault("offline", "")
                                                    .isEmpty()
                                            && row.getOrDefault("under-replicated", "")
                                                    .isEmpty()
                                            && !row.getOrDefault("leads", "").isEmpty()));
        }
    }

    private static <T> List<T> results(List<Future<T>> futures) throws Exception {
        List<T> results = new ArrayList<>();
        for (Future<T> each : futures) {
            results.add(each.get());
        }
        return results;
    }
}
