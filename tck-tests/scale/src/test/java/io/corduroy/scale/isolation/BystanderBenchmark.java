package io.corduroy.scale.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** Prints the bystander's worst delay for each costly input. Runs only when named: {@code -Dtest=BystanderBenchmark}. */
class BystanderBenchmark {
    private static final long NS_PER_MS = 1_000_000;

    @Test
    void printWorstDelays() throws Exception {
        List<String> failed = new ArrayList<>();
        long worstNs = 0;
        ExecutorService launcher = Executors.newSingleThreadExecutor();
        if (Boolean.getBoolean("equal.priority") || !Priorities.lowerAllBut(launcher)) {
            System.out.println("the costly client competes with the server for the cores");
        }
        System.out.printf(
                "%-76s %8s %9s %8s %7s  %s%n", "input", "delay ms", "stolen ms", "loop ms", "took s", "outcome");
        try (Trials trials = new Trials(!Boolean.getBoolean("cold"), launcher)) {
            for (CostlyInput input : Catalogue.selectedInputs()) {
                long startNs = System.nanoTime();
                try {
                    Trials.Result result = trials.run(input);
                    worstNs = Math.max(worstNs, result.worst().delayNs());
                    System.out.printf(
                            "%-76s %8d %9d %8d %7.1f  %s%n",
                            input.name(),
                            result.worst().delayNs() / NS_PER_MS,
                            result.worst().stolenNs() / NS_PER_MS,
                            result.worst().loopCpuNs() / NS_PER_MS,
                            (System.nanoTime() - startNs) / 1e9,
                            result.outcome());
                } catch (AssertionError e) {
                    failed.add(input.name());
                    System.out.println(e.getMessage() + ": " + e.getCause());
                }
            }
        } finally {
            launcher.shutdown();
        }
        System.out.printf("worst delay: %d ms%n", worstNs / NS_PER_MS);
        assertThat(failed).as("inputs that failed").isEmpty();
    }
}
