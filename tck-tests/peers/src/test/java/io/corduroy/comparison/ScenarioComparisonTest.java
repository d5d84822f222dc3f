package io.corduroy.comparison;

import static io.corduroy.comparison.ScenarioRun.OUTCOME;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.features.Broker;
import io.corduroy.features.Brokers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays generated scenarios with other vendors' clients, on Corduroy and on the broker that they were made for. */
@Tag("slow")
class ScenarioComparisonTest {
    private static final Path ROWS = Path.of("src/test/resources/scenario-differences.md");
    private static final Path RESULTS = Path.of("target/scenario-comparison.txt");

    /** A difference may be due to a message that was late, so its scenario is played again with the next of these. */
    private static final List<Long> WAITS_MS = List.of(1_000L, 5_000L, 20_000L);

    private static final int THREADS = 4;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger runCount = new AtomicInteger();

    private record Difference(Scenario scenario, String aspect, String corduroy, String peer) {
        /** Nothing needs a reason where only the peer departs from what was sent. */
        boolean isIn(Manual manual) {
            return (corduroy.equals(ScenarioRun.AS_SENT) && !peer.equals("added"))
                    || manual.explainsFor("Peer", aspect + ": " + scenario.summary(), corduroy, peer);
        }

        @Override
        public String toString() {
            return String.join(" | ", aspect + ": " + scenario.summary(), corduroy, peer, scenario.toString());
        }
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void theTableListsEveryDifference(@TempDir Path directory) throws Exception {
        long first = Long.getLong("scenarios.first", 1);
        int count = Integer.getInteger("scenarios.count", 40);
        Manual manual = new Manual(Files.readAllLines(ROWS));
        List<Difference> differences = new ArrayList<>();
        ExecutorService players = Executors.newFixedThreadPool(THREADS);

        try (Broker corduroy = Brokers.gateways();
                Broker artemis = Brokers.artemis(directory.resolve("artemis"));
                Broker classic = Brokers.classic(directory.resolve("classic"))) {
            List<Future<List<Difference>>> results = new ArrayList<>();
            for (long seed = first; seed < first + count; seed++) {
                Scenario scenario = Scenario.of(seed);
                Broker peer = scenario.sender() == Client.CLASSIC ? classic : artemis;
                results.add(players.submit(() -> compareUntilExplained(scenario, corduroy, peer, manual)));
            }
            for (Future<List<Difference>> result : results) {
                differences.addAll(result.get());
            }
        } finally {
            players.shutdownNow();
        }

        Files.write(
                RESULTS,
                differences.stream()
                        .map(each -> (each.isIn(manual) ? "" : "! ") + each)
                        .toList());
        assertThat(runCount.get()).isGreaterThanOrEqualTo(count);
        assertThat(differences.stream().filter(each -> !each.isIn(manual)))
                .as("differences without a row (aspect | Corduroy | peer | scenario)")
                .isEmpty();
    }

    private List<Difference> compareUntilExplained(Scenario scenario, Broker corduroy, Broker peer, Manual manual)
            throws Exception {
        List<Difference> differences = List.of();
        for (long waitMs : WAITS_MS) {
            differences = compare(scenario, corduroy, peer, waitMs);
            List<Difference> unexplained =
                    differences.stream().filter(each -> !each.isIn(manual)).toList();
            if (unexplained.isEmpty()) {
                break;
            }
            unexplained.forEach(each -> System.out.println("with waits of " + waitMs + " ms: " + each));
        }
        return differences;
    }

    private List<Difference> compare(Scenario scenario, Broker corduroy, Broker peer, long waitMs) throws Exception {
        String name = "s" + scenario.seed() + "-" + runCount.incrementAndGet();
        Future<Map<String, String>> onCorduroy =
                threads.submit(new ScenarioRun(scenario, corduroy, name, waitMs)::play);
        Future<Map<String, String>> onPeer = threads.submit(new ScenarioRun(scenario, peer, name, waitMs)::play);
        Map<String, String> ours = resultOf(onCorduroy, waitMs);
        Map<String, String> theirs = resultOf(onPeer, waitMs);

        Set<String> aspects = new TreeSet<>(ours.keySet());
        aspects.addAll(theirs.keySet());
        if (ours.containsKey(OUTCOME) || theirs.containsKey(OUTCOME)) { // one has no message to compare with
            aspects.retainAll(Set.of(OUTCOME, Letter.BODY));
        }
        return aspects.stream()
                .map(aspect -> new Difference(
                        scenario,
                        aspect,
                        ours.getOrDefault(aspect, ScenarioRun.AS_SENT),
                        theirs.getOrDefault(aspect, ScenarioRun.AS_SENT)))
                .filter(each -> !each.corduroy().equals(each.peer()))
                .toList();
    }

    private static Map<String, String> resultOf(Future<Map<String, String>> run, long waitMs) throws Exception {
        try {
            return run.get(10 * waitMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            run.cancel(true);
            return Map.of(OUTCOME, "blocks");
        }
    }
}
