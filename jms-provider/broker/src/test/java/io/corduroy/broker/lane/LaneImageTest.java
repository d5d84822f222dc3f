package io.corduroy.broker.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What a checkpoint keeps of a lane, and what comes back of it. */
class LaneImageTest {
    private static final int PER_CHUNK = 64;

    private final KeptChunks kept = new KeptChunks();
    private final LaneMemory memory = kept.memory(0, PER_CHUNK);

    private LaneImage checkpoint(Lane lane, LaneProgress... transientNeeds) {
        assertThat(lane.isToBePaged()).isTrue();
        LaneImage image = lane.image(List.of(transientNeeds));
        kept.write(image, Set.of());
        image.settle();
        memory.onCheckpointed();
        return image;
    }

    private static List<String> entriesOf(Lane lane) {
        List<String> entries = new ArrayList<>();
        for (long s = lane.nextLive(0); s >= 0; s = lane.nextLive(s + 1)) {
            entries.add(s + "@" + lane.positionOf(s) + "/" + lane.recordIndexOf(s) + " x" + lane.referencesOf(s)
                    + " until " + lane.expirationOf(s) + " moved " + lane.moveReasonOf(s) + " bytes "
                    + lane.lengthOf(s) + " came " + lane.cameMs(s));
        }
        return entries;
    }

    @Test
    void anythingThatIsKnownOfAnEntryComesBack() {
        Random random = new Random(7);
        Lane lane = new Lane(memory);
        LaneProgress progress = new LaneProgress(lane, 1, 0);
        for (int i = 0; i < 1_000; i++) {
            if (i == 300) {
                lane.retain();
            }
            long expirationMs = random.nextInt(3) == 0 ? 1_700_000_000_000L + random.nextInt() : 0;
            long sequence = lane.append(
                    random.nextLong() >>> 2,
                    random.nextInt(65_536),
                    1,
                    expirationMs,
                    random.nextInt(5_000),
                    1_000L * i);
            if (random.nextInt(5) == 0) {
                lane.setMoveReasonOfLast(1 + random.nextInt(3));
            }
            progress.onAppended(sequence, true);
        }
        for (int i = 0; i < 500; i++) {
            progress.acknowledge(progress.nextPending(random.nextInt(900)));
        }
        List<String> entries = entriesOf(lane);
        long pending = progress.pendingCount();

        LaneImage image = checkpoint(lane);
        Lane restored = kept.restored(image, memory);
        LaneProgress restoredProgress = new LaneProgress(restored, 1, 0);
        restoredProgress.restorePendingCount(pending);

        assertThat(entriesOf(lane)).isEqualTo(entries);
        assertThat(entriesOf(restored)).isEqualTo(entries);
        assertThat(restored.nextSequence()).isEqualTo(1_000);
        assertThat(restored.liveCount()).isEqualTo(lane.liveCount());
        restored.assertInvariants();
        restoredProgress.assertInvariants();
    }

    @Test
    void whatOnlyATransientSubscriptionNeedsDoesNotComeBack() {
        Lane lane = new Lane(memory);
        lane.retain();
        LaneProgress durable = new LaneProgress(lane, 0, 0);
        LaneProgress fleeting = new LaneProgress(lane, 1, 100);
        for (int i = 0; i < 200; i++) {
            long sequence = lane.append(1_000L * i, 0, i < 100 ? 1 : 2, 0, 10, 0);
            durable.onAppended(sequence, true);
            if (i >= 100) {
                fleeting.onAppended(sequence, true);
            }
        }
        for (int i = 50; i < 150; i++) {
            durable.acknowledge(i);
        }

        Lane restored = kept.restored(checkpoint(lane, fleeting), memory);

        restored.assertInvariants();
        assertThat(restored.retainedCount()).isEqualTo(100);
        assertThat(restored.referencesOf(120)).isEqualTo(1);
        assertThat(restored.referencesOf(160)).isEqualTo(2);
        assertThat(lane.referencesOf(160)).as("here it is still needed").isEqualTo(3);
    }

    @Test
    void aChunkThatHasNotChangedIsWrittenOnce() {
        Lane lane = new Lane(memory);
        LaneProgress progress = new LaneProgress(lane, 0, 0);
        for (int i = 0; i < 100 * PER_CHUNK; i++) {
            progress.onAppended(lane.append(1_000L * i, 0, 1, 0), true);
        }
        checkpoint(lane);
        long before = kept.keptBytes();

        progress.acknowledge(10 * PER_CHUNK);
        progress.acknowledge(20 * PER_CHUNK);
        checkpoint(lane);

        assertThat(kept.keptBytes() - before).isLessThan(before / 30);
    }

    @Test
    void whatIsTakenStaysInMemory() {
        Lane lane = new Lane(memory);
        LaneProgress progress = new LaneProgress(lane, 0, 0);
        for (int i = 0; i < 10 * PER_CHUNK; i++) {
            progress.onAppended(lane.append(1_000L * i, 0, 1, 0), true);
        }
        progress.take(5 * PER_CHUNK);

        checkpoint(lane);

        assertThat(lane.isOnPage(4 * PER_CHUNK)).isTrue();
        assertThat(lane.isOnPage(5 * PER_CHUNK)).isFalse();
        progress.giveBack(5 * PER_CHUNK);
        memory.trim();
        assertThat(lane.isOnPage(5 * PER_CHUNK)).isTrue();
    }

    @Test
    void looksThatNeedNoEntriesReadNoPages() {
        Lane lane = new Lane(memory);
        LaneProgress slow = new LaneProgress(lane, 0, 0);
        LaneProgress fast = new LaneProgress(lane, 1, 0);
        for (int i = 0; i < 100 * PER_CHUNK + 5; i++) {
            long sequence = lane.append(1_000L * i, 0, 2, 0);
            slow.onAppended(sequence, true);
            fast.onAppended(sequence, true);
        }
        for (int i = 0; i < 100 * PER_CHUNK; i++) {
            fast.acknowledge(i);
        }
        checkpoint(lane);
        int before = kept.reads;

        assertThat(fast.nextPending(0)).isEqualTo(100 * PER_CHUNK);
        assertThat(lane.nextExpired(0, Long.MAX_VALUE - 1)).isNegative();
        assertThat(lane.visitBetween(0, Long.MAX_VALUE - 1, Long.MAX_VALUE, (s, p, i) -> {}))
                .isNegative();
        lane.visitNeeds((lowest, highest, count) -> true);
        assertThat(lane.footprintBytes()).isLessThan(100 * 120 + 5_000);

        assertThat(kept.reads).isEqualTo(before);
    }

    @Test
    void runsEqualSingleAppendsBeforeAndAfterPaging() {
        Random random = new Random(11);
        Lane runs = new Lane(memory);
        Lane singles = new Lane();
        long position = 0;
        int index = 0;
        for (int run = 0; run < 600; run++) {
            if (run == 10) {
                runs.retain();
                singles.retain();
            }
            position += random.nextInt(30) == 0 ? 1L << 33 : random.nextInt(2);
            index = random.nextBoolean() ? index : 1;
            int count = 1 + random.nextInt(random.nextInt(8) == 0 ? 3 * PER_CHUNK : 8);
            int needers = random.nextInt(2);
            int bytes = random.nextInt(2);
            long cameMs = 1_000L * (run / 3);
            assertThat(runs.appendRun(position, index, count, needers, bytes, cameMs))
                    .isEqualTo(singles.nextSequence());
            for (int i = 0; i < count; i++) {
                singles.append(position, index++, needers, 0, bytes, cameMs);
            }
            if (random.nextInt(20) == 0) {
                runs.append(position, index, 1, 77, bytes, cameMs);
                singles.append(position, index++, 1, 77, bytes, cameMs);
            }
        }

        assertThat(entriesOf(runs)).isEqualTo(entriesOf(singles));
        runs.assertInvariants();
        assertThat(runs.liveCount()).isEqualTo(singles.liveCount());
        assertThat(entriesOf(kept.restored(checkpoint(runs), memory))).isEqualTo(entriesOf(singles));
    }

    @Test
    void aLongStreamIsPagedEvenIfItFitsIntoMemory() {
        Lane lane = new Lane();
        lane.retain();

        lane.appendRun(0, 1, 50_000, 0, 100, 0);
        assertThat(lane.isToBePaged()).isFalse();
        lane.appendRun(1 << 23, 1, 50_000, 0, 100, 0);

        assertThat(lane.isToBePaged()).isTrue();
    }
}
