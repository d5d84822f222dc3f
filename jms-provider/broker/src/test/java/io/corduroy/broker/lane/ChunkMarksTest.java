package io.corduroy.broker.lane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ChunkMarksTest {
    private static final int SLOTS = 10_000;

    @Test
    void anEntryThatOneOfManySubscriptionsWantsTakesLittleMemory() {
        ChunkMarks marks = new ChunkMarks();
        ChunkMarks restored = new ChunkMarks();
        for (int i = 0; i < LaneChunk.CAPACITY; i++) {
            marks.exclude(i, SLOTS);
            restored.exclude(i, SLOTS);
            marks.setAcknowledged(2 * i, i, false);
        }

        for (int slot = 0; slot < SLOTS; slot++) {
            restored.restore(slot, marks.acknowledgedWords(slot));
        }

        assertThat(marks.footprintBytes()).isLessThan(100L * LaneChunk.CAPACITY);
        assertThat(restored.footprintBytes()).isLessThan(100L * LaneChunk.CAPACITY);
    }

    @Test
    void aSlotAgreesWithABitSetWhileItGrowsAndAfterItIsFrozenOrRestored() {
        Random random = new Random(1);
        for (int round = 0; round < 300; round++) {
            ChunkMarks marks = new ChunkMarks();
            BitSet model = new BitSet();
            int range = 1 << (1 + round % 12);
            for (int step = random.nextInt(40); step > 0; step--) {
                ChunkMarks frozen = marks.frozen();
                BitSet before = (BitSet) model.clone();
                int i = random.nextInt(range);
                model.flip(i);

                marks.setAcknowledged(1, i, model.get(i));

                ChunkMarks restored = new ChunkMarks();
                restored.restore(1, marks.acknowledgedWords(1));
                assertThat(BitSet.valueOf(restored.acknowledgedWords(1))).isEqualTo(model);
                assertThat(BitSet.valueOf(frozen.acknowledgedWords(1))).isEqualTo(before);
                assertThat(marks.next(1, i, LaneChunk.CAPACITY, false)).isEqualTo(model.nextClearBit(i));
            }
        }
    }

    @Test
    void aSlotWithoutMarksHasEveryEntryPendingAlsoAfterALaterOneGetsMarks() {
        ChunkMarks marks = new ChunkMarks();
        marks.exclude(0, 3);
        ChunkMarks merged = new ChunkMarks();
        merged.setAcknowledged(8, 0, true);
        merged.copy(1, marks, 0);

        assertThat(marks.isAcknowledged(5, 0)).isFalse();
        marks.setAcknowledged(7, 1, true);
        marks.setTaken(9, 0, true);
        marks.exclude(2, 12);

        for (int slot = 0; slot < 13; slot++) {
            assertThat(marks.isAcknowledged(slot, 0)).isEqualTo(slot < 3);
            assertThat(marks.isAcknowledged(slot, 2)).isEqualTo(slot < 12);
            assertThat(merged.isAcknowledged(slot, 1)).isEqualTo(slot < 3);
        }
    }
}
