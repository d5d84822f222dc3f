package io.corduroy.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class StallsTest {

    private static final long MS = 1_000_000;

    private final Stalls stalls = new Stalls();
    private final AtomicLong pausesMs = new AtomicLong(500);

    private List<StallSnapshot> counted(long nowMs) {
        return stalls.snapshot(nowMs * MS).stream()
                .filter(each -> each.count() > 0)
                .toList();
    }

    @Test
    void countsOnlyDelaysAboveTenMilliseconds() {
        stalls.record(StallStage.FSYNC, 0, 10 * MS, stalls.mark());
        stalls.record(StallStage.FSYNC, 20 * MS, 50 * MS, stalls.mark());
        stalls.record(StallStage.FSYNC, 60 * MS, 71 * MS, stalls.mark());

        assertThat(counted(100)).containsExactly(new StallSnapshot(StallStage.FSYNC, 2, 41, 30));
    }

    @Test
    void countsOneDelayOfSeveralPartitionsOnce() {
        stalls.record(StallStage.FSYNC, 0, 40 * MS, stalls.mark());
        stalls.record(StallStage.FSYNC, 5 * MS, 42 * MS, stalls.mark());
        stalls.record(StallStage.FSYNC, 6 * MS, 41 * MS, stalls.mark());

        assertThat(counted(100)).containsExactly(new StallSnapshot(StallStage.FSYNC, 1, 42, 40));
    }

    @Test
    void blamesACollectionOnlyIfItIsMostOfTheDelay() {
        stalls.watchCollections(pausesMs::get);

        long mark = stalls.mark();
        pausesMs.addAndGet(25);
        stalls.record(StallStage.EVENT_LOOP, 0, 30 * MS, mark);
        stalls.record(StallStage.FSYNC, 0, 200 * MS, mark);

        assertThat(counted(300))
                .containsExactly(
                        new StallSnapshot(StallStage.COLLECTION, 1, 30, 30),
                        new StallSnapshot(StallStage.FSYNC, 1, 200, 200));
    }

    @Test
    void doesNotBlameCollectionsFromBeforeItWatchedThem() {
        long mark = stalls.mark();
        stalls.watchCollections(pausesMs::get);

        stalls.record(StallStage.EVENT_LOOP, 0, 30 * MS, mark);

        assertThat(counted(100)).containsExactly(new StallSnapshot(StallStage.EVENT_LOOP, 1, 30, 30));
    }

    @Test
    void reportsTheLongestDelayForAtLeastAMinuteAndAtMostTwo() {
        stalls.record(StallStage.REPLICATION, 0, 20 * MS, stalls.mark());
        stalls.record(StallStage.REPLICATION, 59_000 * MS, 59_050 * MS, stalls.mark());

        assertThat(counted(119_050)).containsExactly(new StallSnapshot(StallStage.REPLICATION, 2, 70, 50));
        assertThat(counted(121_000)).containsExactly(new StallSnapshot(StallStage.REPLICATION, 2, 70, 0));
    }
}
