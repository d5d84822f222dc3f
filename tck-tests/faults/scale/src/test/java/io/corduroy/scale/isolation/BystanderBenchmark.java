package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Prints the bystander's worst delay for each costly input. Runs only when named: {@code -Dtest=BystanderBenchmark}. */
@Timeout(value = 3, unit = TimeUnit.HOURS)
class BystanderBenchmark {
    private static final long NS_PER_MS = 1_000_000;

    private final Map<String, List<Long>> delaysMs = new LinkedHashMap<>();
    private final List<String> failed = new ArrayList<>();

    @Test
    void printWorstDelays() throws Exception {
        ExecutorService launcher = Executors.newSingleThreadExecutor();
        if (Boolean.getBoolean("equal.priority") || !Priorities.lowerAllBut(launcher)) {
            System.out.println("the costly client competes with the server for the cores");
        }
        try {
            for (int round = 0; round < Integer.getInteger("rounds", 1); round++) {
                runRound(launcher);
            }
        } finally {
            launcher.shutdown();
        }
        printMedians();
        assertThat(failed).as("inputs that failed").isEmpty();
    }

    private void runRound(Executor launcher) throws Exception {
        System.out.printf(
                "%-76s %8s %9s %8s %7s  %s%n", "input", "delay ms", "stolen ms", "loop ms", "took s", "outcome");
        try (Trials trials = new Trials(true, !Boolean.getBoolean("cold"), launcher)) {
            for (CostlyInput input : Catalogue.selectedInputs()) {
                long startNs = System.nanoTime();
                try {
                    Trials.Result result = trials.run(input);
                    long delayMs = result.worst().delayNs() / NS_PER_MS;
                    delaysMs.computeIfAbsent(input.name(), name -> new ArrayList<>())
                            .add(delayMs);
                    System.out.printf(
                            "%-76s %8d %9d %8d %7.1f  %s%n",
                            input.name(),
                            delayMs,
                            result.worst().stolenNs() / NS_PER_MS,
                            result.worst().loopCpuNs() / NS_PER_MS,
                            (System.nanoTime() - startNs) / 1e9,
                            result.outcome());
                } catch (AssertionError e) {
                    failed.add(input.name());
                    System.out.println(e.getMessage() + ": " + e.getCause());
                }
            }
        }
    }

    private void printMedians() {
        System.out.printf("%n%-76s %9s  %s%n", "input", "median ms", "delay ms by round");
        delaysMs.forEach((input, delays) -> System.out.printf("%-76s %9d  %s%n", input, median(delays), delays));
        System.out.printf(
                "worst median: %d ms; worst single delay: %d ms%n",
                delaysMs.values().stream()
                        .mapToLong(BystanderBenchmark::median)
                        .max()
                        .orElse(0),
                delaysMs.values().stream()
                        .flatMap(List::stream)
                        .mapToLong(Long::longValue)
                        .max()
                        .orElse(0));
    }

    /** Of an even number of values, the higher of the two in the middle. */
    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
