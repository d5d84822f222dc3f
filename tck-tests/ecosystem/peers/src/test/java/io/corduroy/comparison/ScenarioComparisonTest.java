package io.corduroy.comparison;

import static io.corduroy.comparison.ScenarioRun.OUTCOME;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.partitioningBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.comparison.Scenario.Interruption;
import io.corduroy.features.Brokers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plays generated scenarios with other vendors' clients, on Corduroy and on the broker that they were made for. */
@Tag("slow")
class ScenarioComparisonTest {
    private static final Path ROWS = Path.of("src/test/resources/scenario-differences.md");
    private static final Path RESULTS = Path.of("target/scenario-comparison.txt");

    /** Corduroy plays each scenario once, so that no second try hides a rare fault. */
    private static final long WAIT_MS = 60_000;

    /** The peers lose some messages, which only a wait shows. A difference may then be due to one that was late. */
    private static final List<Long> PEER_WAITS_MS = List.of(2_000L, 20_000L);

    /** So many scenarios run at a time, and share a restart. */
    private static final int BATCH = 12;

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
        List<Scenario> all =
                LongStream.range(first, first + count).mapToObj(Scenario::of).toList();

        try (Stage corduroy = new Stage(() -> Brokers.gateways(directory.resolve("corduroy")));
                Stage artemis = new Stage(() -> Brokers.artemis(directory.resolve("artemis"), true));
                Stage classic = new Stage(() -> Brokers.classic(directory.resolve("classic"), true))) {
            Future<Map<Scenario, Map<String, String>>> played = threads.submit(() -> play(all, corduroy, WAIT_MS));
            List<Scenario> open = all;
            for (long waitMs : PEER_WAITS_MS) {
                Map<Scenario, Map<String, String>> theirs = new HashMap<>();
                Map<Boolean, List<Scenario>> byPeer =
                        open.stream().map(Scenario::forPeer).collect(partitioningBy(Scenario::runsOnClassic));
                byPeer.forEach((onClassic, some) -> theirs.putAll(play(some, onClassic ? classic : artemis, waitMs)));
                Map<Scenario, Map<String, String>> ours = played.get();
                Set<Scenario> replayed = Set.copyOf(open);
                differences.removeIf(each -> replayed.contains(each.scenario()));
                for (Scenario each : open) {
                    differences.addAll(
                            compare(each, requireNonNull(ours.get(each)), requireNonNull(theirs.get(each.forPeer()))));
                }
                open = differences.stream()
                        .filter(each -> !each.isIn(manual))
                        .map(Difference::scenario)
                        .distinct()
                        .toList();
            }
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

    /** What the applications see in each scenario. Those with a restart come last, in batches. */
    private Map<Scenario, Map<String, String>> play(List<Scenario> scenarios, Stage stage, long waitMs) {
        Map<Scenario, Map<String, String>> seen = new ConcurrentHashMap<>();
        List<Scenario> restarting = new ArrayList<>(scenarios);
        restarting.removeIf(each -> each.interruption() != Interruption.RESTART);
        List<Scenario> others = new ArrayList<>(scenarios);
        others.removeIf(each -> each.interruption() == Interruption.RESTART);
        playTogether(others, stage, new Phaser(), waitMs, seen);
        for (int from = 0; from < restarting.size(); from += BATCH) {
            List<Scenario> batch = restarting.subList(from, Math.min(restarting.size(), from + BATCH));
            playTogether(batch, stage, stage.restartFor(batch.size()), waitMs, seen);
        }
        return seen;
    }

    private void playTogether(
            List<Scenario> scenarios,
            Stage stage,
            Phaser restart,
            long waitMs,
            Map<Scenario, Map<String, String>> seen) {
        Semaphore room = new Semaphore(BATCH);
        for (Scenario scenario : scenarios) {
            String name = "s" + scenario.seed() + "-" + runCount.incrementAndGet();
            long limitMs = 3 * (scenario.interruption() == Interruption.RESTART ? WAIT_MS : Math.max(waitMs, 5_000));
            room.acquireUninterruptibly();
            threads.execute(() -> {
                Future<Map<String, String>> run =
                        threads.submit(new ScenarioRun(scenario, stage, restart, name, waitMs)::play);
                seen.put(scenario, resultOf(run, limitMs));
                room.release();
            });
        }
        room.acquireUninterruptibly(BATCH);
    }

    private static List<Difference> compare(Scenario scenario, Map<String, String> ours, Map<String, String> theirs) {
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
                // A failure needs a reason also if the peer shares it, because the scenario has then compared nothing.
                .filter(each ->
                        !each.corduroy().equals(each.peer()) || each.aspect().equals(OUTCOME))
                .toList();
    }

    private static Map<String, String> resultOf(Future<Map<String, String>> run, long limitMs) {
        try {
            return run.get(limitMs, TimeUnit.MILLISECONDS);
        } catch (TimeoutException | InterruptedException e) {
            run.cancel(true);
            return Map.of(OUTCOME, "blocks");
        } catch (ExecutionException e) {
            return Map.of(OUTCOME, String.valueOf(e.getCause()));
        }
    }
}
