package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.faults.Workers;
import io.corduroy.harness.Delay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A mirror is promoted at random moments while transactions and XA branches span the partitions of its source. Each
 * result must be a consistent prefix: no transaction in part, and all that was confirmed before the cut. The source
 * and its load run until the last promotion.
 *
 * <p>{@code -Dpromotions=N} is the number for each kind of source.
 */
@Timeout(value = 90, unit = TimeUnit.MINUTES)
@Tag("full")
class PromotionsTest {
    private static final int PROMOTIONS = Integer.getInteger("promotions", 2);
    private static final int PARTITIONS = 3;

    /** Small, so that both sides write checkpoints and delete segments between promotions. */
    private static final String[] SMALL_LOGS = {"log.segment-size=8MiB", "log.checkpoint-bytes=1MiB"};

    /** With the short ones, a mirror is nearly always in the middle of a transfer. */
    private static final List<String> INTERVALS = List.of("10ms", "50ms", "500ms");

    private final long seed = Long.getLong("seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final Path directory = Site.workDirectory("promotions-");

    /** A promotion is made and checked while the next mirror starts. */
    private final Workers checks = new Workers();

    private int directories;
    private MirrorProcess mirror = newMirror();

    private enum Case {
        /** A copy of what {@code kill -9} has left is promoted, and the mirror continues with the original. */
        KILLED,
        /** The running mirror is promoted beside its source, and the next one begins with an empty directory. */
        RUNNING,
        /** The running mirror is promoted after a {@code kill -9} of all nodes of its source. */
        LOST_SOURCE
    }

    PromotionsTest() throws IOException {}

    @AfterEach
    void endTheMirror() {
        checks.close();
        mirror.close();
    }

    @Test
    void aPromotedMirrorOfANodeHasAConsistentPrefix() throws Exception {
        promoteUnderLoad(1);
    }

    @Test
    void aPromotedMirrorOfAClusterThatLosesLeadersHasAConsistentPrefix() throws Exception {
        promoteUnderLoad(3);
    }

    private void promoteUnderLoad(int nodes) throws Exception {
        try (Site source = new Site(directory.resolve("source"), nodes, PARTITIONS, SMALL_LOGS)) {
            source.start();
            try (Chains chains = new Chains("chain", source.url() + "?reconnectTimeoutMs=-1", PARTITIONS, seed)) {
                for (int number = 1; number <= PROMOTIONS; number++) {
                    promoteOnce(number, source, chains);
                }
                checks.finish();
            }
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nlogs and data in " + directory + ", seed " + seed, e);
        }
    }

    private void promoteOnce(int number, Site source, Chains chains) throws Exception {
        String interval = "mirror.interval=" + INTERVALS.get(random.nextInt(INTERVALS.size()));
        mirror.process().startMirror(source.url(), "--set", interval);
        chains.awaitProgress();
        long progressMs = System.currentTimeMillis();
        mirror.awaitNewCut();
        checks.await("the previous promotion is checked", checks::haveEnded);
        Delay.forMs(random.nextInt(1_000));
        int killed = source.isCluster() ? source.killLeader(random) : 0;
        if (killed > 0) { // before, during or after the failover
            Delay.forMs(random.nextInt(4_000));
        }

        Case chosen = number == PROMOTIONS ? Case.LOST_SOURCE : number % 3 == 0 ? Case.RUNNING : Case.KILLED;
        if (chosen == Case.LOST_SOURCE) {
            source.kill();
            mirror.awaitState("connecting");
        }
        MirrorProcess promoted = chosen == Case.KILLED ? killAndCopy() : mirror;
        mirror = chosen == Case.KILLED ? mirror : newMirror();
        String name = "promotion " + number + " of " + PROMOTIONS + ", " + chosen + ", " + interval;
        checks.start(
                name, () -> System.out.println(name + ": " + promoteAndCheck(promoted, chosen, chains, progressMs)));
        if (killed > 0 && chosen != Case.LOST_SOURCE) {
            source.startNode(killed);
        }
    }

    private MirrorProcess killAndCopy() throws IOException, InterruptedException {
        mirror.process().kill();
        MirrorProcess copy = newMirror();
        try (Stream<Path> files = Files.walk(mirror.data())) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.data().resolve(mirror.data().relativize(file)));
            }
        }
        return copy;
    }

    private static String promoteAndCheck(MirrorProcess promoted, Case chosen, Chains chains, long progressMs)
            throws Exception {
        String summary;
        try (promoted) {
            long cutMs = chosen == Case.RUNNING
                    ? promoteBesideSource(promoted)
                    : chosen == Case.KILLED ? promoted.promote("--rehearsal") : promoted.promote();
            if (chosen == Case.KILLED) {
                promoted.process().start();
            }
            promoted.awaitServing();

            assertThat(cutMs).as("the time of the cut").isGreaterThanOrEqualTo(progressMs);
            summary = chains.requirePrefixAt(promoted.process().url(), cutMs);
        }
        Site.delete(promoted.data());
        return summary;
    }

    private MirrorProcess newMirror() throws IOException {
        return new MirrorProcess(directory.resolve("mirror-" + ++directories), SMALL_LOGS);
    }

    /** Without the file it cannot fence the source, which the later promotions need. */
    private static long promoteBesideSource(MirrorProcess running) throws IOException, InterruptedException {
        Files.delete(running.data().resolve("mirror-source"));
        return running.promote("--force");
    }
}
