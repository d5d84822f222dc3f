package io.corduroy.model;

import io.corduroy.harness.Sizes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Compares Corduroy with the model. The deployments share {@code model.histories}, and each has seeds of its own. */
@Tag("slow")
class CorduroyModelTest {
    private static final int HISTORIES = Integer.getInteger("model.histories", Sizes.of(120, 600));

    /** Keeps the patterns below their limit, and the data directory small. */
    private static final int PER_SERVER = 2000;

    private static final int PER_FAULT = 50;
    private static final long SEEDS_APART = 1_000_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @Test
    void onePartition() throws Exception {
        steady("onePartition", 0, 1);
    }

    @Test
    void fourPartitions() throws Exception {
        steady("fourPartitions", 1, 4);
    }

    @Test
    void restart() throws Exception {
        faulty("restart", 2, 1);
    }

    @Test
    void failover() throws Exception {
        faulty("failover", 3, 3);
    }

    /** Every wave has a kill: of a single server for half of the histories, and of one of three nodes for the others. */
    @Test
    @Tag("full")
    void rules() throws Exception {
        Findings findings = findings("rules");
        List<History> all = Findings.histories(
                4 * SEEDS_APART,
                HISTORIES,
                history -> history.layout() != History.Layout.STREAM
                        && history.layout() != History.Layout.WILDCARD
                        && !history.partitioned()
                        && history.steps().stream().allMatch(step -> step.count() < 1_000));
        int nodes = 1;
        int round = 0;
        for (List<History> histories : split(all, (all.size() + 1) / 2)) {
            try (Corduroy corduroy = Corduroy.withRules(folder(histories), nodes, 4)) {
                for (List<History> wave : split(histories, PER_FAULT)) {
                    corduroy.startMissing();
                    new Runner(corduroy, findings).run(wave, corduroy.fault(round++, true), nodes > 1);
                }
            }
            nodes = 3;
        }
        findings.assertNone();
    }

    private void steady(String test, int number, int partitions) throws Exception {
        Findings findings = findings(test);
        List<History> all = Findings.histories(number * SEEDS_APART, HISTORIES * 2 / 5, any -> true);
        for (List<History> histories : split(all, PER_SERVER)) {
            try (Corduroy corduroy = new Corduroy(folder(histories), 1, partitions, histories.size() == PER_SERVER)) {
                new Runner(corduroy, findings).run(histories, Findings.CONCURRENCY);
                findings.shrinkIfAsked();
            }
        }
        findings.assertNone();
    }

    /** Two of three faults are a kill, and the third is a clean stop. */
    private void faulty(String test, int number, int nodes) throws Exception {
        Findings findings = findings(test);
        List<History> all = Findings.histories(number * SEEDS_APART, Math.max(1, HISTORIES / 10), any -> true);
        int round = 0;
        for (List<History> histories : split(all, PER_SERVER / 2)) {
            try (Corduroy corduroy = new Corduroy(folder(histories), nodes, 4, false)) {
                for (List<History> wave : split(histories, PER_FAULT)) {
                    corduroy.startMissing();
                    boolean crash = round++ % 3 != 2;
                    new Runner(corduroy, findings).run(wave, corduroy.fault(round + round / 3, crash), nodes > 1);
                }
            }
        }
        findings.assertNone();
    }

    private Path folder(List<History> histories) throws IOException {
        return Files.createTempDirectory(directory, "from-" + histories.get(0).seed() + "-");
    }

    private static Findings findings(String test) {
        return new Findings("CorduroyModelTest#" + test, "");
    }

    static List<List<History>> split(List<History> all, int size) {
        return IntStream.iterate(0, from -> from < all.size(), from -> from + size)
                .mapToObj(from -> all.subList(from, Math.min(from + size, all.size())))
                .toList();
    }
}
