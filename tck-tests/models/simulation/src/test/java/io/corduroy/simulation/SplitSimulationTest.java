package io.corduroy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.log.sim.DiskFault;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.DiskFullException;
import io.corduroy.server.offline.DirectorySplit;
import io.corduroy.simulation.history.Totals;
import io.corduroy.simulation.node.StateComparison;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Splits the states that simulated runs leave. {@code -Dsplit.first} and {@code -Dsplit.seeds} choose the seeds. */
@DisabledIfSystemProperty(named = "seed", matches = SimulationTest.ANY_NUMBER)
@DisabledIfSystemProperty(named = "seeds", matches = SimulationTest.ANY_NUMBER)
@Tag("slow")
class SplitSimulationTest {
    /** By then every delayed message is due, and every expiring one has expired. */
    private static final long LATER_MS = 3_600_000;

    private final Totals totals = new Totals();

    @Test
    void aSplitSiteServesTheSameAsAnUnsplitOne() {
        compare(1, 4);

        assertThat(totals.of("new messages")).isPositive();
    }

    @Test
    @Tag("full")
    void thatHoldsForEveryFeature() {
        compare(Long.getLong("split.first", 1), Long.getLong("split.seeds", 200));

        assertThat(List.of(
                        "messages",
                        "moved messages",
                        "delayed messages",
                        "large messages",
                        "redelivered messages",
                        "messages of patterns",
                        "stream records",
                        "offsets",
                        "rights",
                        "gathered topics",
                        "refused: XA branch",
                        "refused: Kafka transaction"))
                .allSatisfy(kind -> assertThat(totals.of(kind)).as(kind).isPositive());
    }

    private void compare(long first, long count) {
        List<Long> failed = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            try {
                compare(new StoppedSite(seed), 2 + (int) (seed % 5));
            } catch (IOException | RuntimeException | AssertionError e) {
                System.out.println("seed " + seed + ": " + e);
                failed.add(seed);
            }
        }
        System.out.println("splits: " + totals);
        assertThat(failed).as("failed seeds; see the output").isEmpty();
    }

    private void compare(StoppedSite site, int partitions) throws IOException {
        site.keepEverything();
        DirectorySplit split = site.plan(partitions);
        if (!split.log().obstacles().isEmpty()) {
            Stream.of(
                            "XA branch",
                            "heuristic",
                            "Kafka transaction",
                            "rewound",
                            "forwarded",
                            "is a fork",
                            "being changed",
                            "empty")
                    .filter(split.log().obstacles().toString()::contains)
                    .forEach(kind -> totals.count("refused: " + kind));
            site.removeObstacles();
            split = site.plan(partitions);
        }
        SimulatedDisk target = new SimulatedDisk(site.seed);
        split.write(target.storage(), bytes -> {});
        assertThat(split.log().predictLimits()).hasSameSizeAs(split.log().reachedLimits());
        target.powerCut();
        requireSameByReplay(site, target.copy(0));

        PartitionState before = site.state();
        Drain expected = new Drain(site, site.restored(), 1, LATER_MS).of(before);
        Drain found = new Drain(site, target, partitions, LATER_MS).of(before);
        expected.seen.forEach((subject, all) ->
                assertThat(found.seen.get(subject)).as(subject).isEqualTo(all));
        assertThat(found.seen.keySet()).isEqualTo(expected.seen.keySet());
        target.kill();
        for (int partition = 1; partition <= partitions; partition++) {
            PartitionState after = site.state(target, partition);
            after.assertInvariants();
            assertThat(after.access().policy().text())
                    .isEqualTo(before.access().policy().text());
        }
        totals.add("rights", before.access().policy().entries().size());
        totals.addAll(found.totals);
        totals.add("gathered topics", split.log().gathered().size());
        totals.count("states");
    }

    /** A joining replica may get the whole log instead of a checkpoint. */
    private void requireSameByReplay(StoppedSite site, SimulatedDisk disk) throws IOException {
        if (disk.files().stream().filter(file -> file.endsWith(".log")).allMatch(file -> file.matches(".*/0+-.*"))) {
            List<Long> fromCheckpoints = hashes(site, disk.copy(0));
            disk.files().stream().filter(file -> file.contains("/checkpoint")).forEach(disk::remove);
            assertThat(hashes(site, disk)).isEqualTo(fromCheckpoints);
            totals.count("replays from the start");
        }
    }

    private enum Mishap {
        KILL,
        POWER_CUT,
        FULL_DISK
    }

    @Test
    void aSplitCanBeRepeatedAfterAMishap() throws IOException {
        interrupt(1, 23);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 4, 5, 8})
    @Tag("full")
    void aSplitCanBeRepeatedAfterAMishapAtEveryWrite(long seed) throws IOException {
        interrupt(seed, 1);
    }

    private static void interrupt(long seed, int stride) throws IOException {
        StoppedSite site = new StoppedSite(seed);
        site.removeObstacles();
        DirectorySplit split = site.plan(2);
        SimulatedDisk whole = new SimulatedDisk(0);
        AtomicInteger writes = fillAt(whole, Integer.MAX_VALUE);
        split.write(whole.storage(), bytes -> {});
        List<Long> expected = hashes(site, whole.copy(0));
        System.out.println("splits: seed " + seed + " has " + writes + " writes");

        for (int at = 0; at < writes.get(); at += stride) {
            for (Mishap mishap : Mishap.values()) {
                SimulatedDisk target = new SimulatedDisk(at);
                // The second mishap hits the repetition, which first removes what is there.
                for (int next : new int[] {at, at % 17, Integer.MAX_VALUE}) {
                    if (!target.files().contains("/node")) {
                        assertThat(target.files()).isSubsetOf("/node.tmp");
                    } else if (!DirectorySplit.isUnfinished(target.storage())) {
                        break; // it would start, so it must be complete
                    }
                    attempt(split, target, mishap, next);
                }
                assertThat(DirectorySplit.isUnfinished(target.storage())).isFalse();
                assertThat(hashes(site, target))
                        .as("%s at write %d", mishap, at)
                        .isEqualTo(expected);
            }
        }
    }

    private static void attempt(DirectorySplit split, SimulatedDisk target, Mishap mishap, int at) throws IOException {
        if (mishap == Mishap.FULL_DISK) {
            fillAt(target, at);
        } else {
            target.crashAfter(at);
        }
        try {
            split.write(target.storage(), bytes -> {});
        } catch (SimulatedCrash | IOException e) {
            if (at == Integer.MAX_VALUE) {
                throw e;
            }
        }
        if (mishap == Mishap.POWER_CUT) {
            target.powerCut();
        } else {
            target.kill();
        }
        target.setFault(DiskFault.NONE);
    }

    /** Makes the disk full from one of its changes on, and returns their count. */
    private static AtomicInteger fillAt(SimulatedDisk disk, int at) {
        AtomicInteger changes = new AtomicInteger();
        disk.setFault((operation, path) -> {
            if (operation != DiskFault.Operation.READ
                    && operation != DiskFault.Operation.OPEN
                    && changes.getAndIncrement() >= at
                    && operation != DiskFault.Operation.DELETE) {
                throw new DiskFullException("no space left for " + path);
            }
        });
        return changes;
    }

    private static List<Long> hashes(StoppedSite site, SimulatedDisk disk) throws IOException {
        return List.of(
                StateComparison.replayed(1, disk.storage(), site.settings, site.nowMs),
                StateComparison.replayed(2, disk.storage(), site.settings, site.nowMs));
    }
}
