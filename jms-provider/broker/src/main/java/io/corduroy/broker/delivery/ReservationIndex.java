package io.corduroy.broker.delivery;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Ends the {@link ReservationSet} of a subscription's released messages, at a cost that does not grow with its consumers.
 *
 * <p>A listed message belongs to few sets, which are found by its block of sequences. An inherited message belongs to those of all
 * resuming consumers, so its release is recorded once, here.
 */
final class ReservationIndex {
    static final int BLOCK_SIZE = 16;

    /** Null while no message is listed. */
    private @Nullable Map<Long, List<ReservationSet>> byBlock;

    /** The messages that any set has inherited, and those of them that were released since; null before the first. */
    private @Nullable Inheritance inheritance;

    private long visitCount;

    private record Inheritance(LaneRangeSet all, LaneRangeSet released) {}

    private static long key(int lane, long block) {
        return block * LaneRange.LANES + lane;
    }

    /** A set lists its first message of a block. */
    void enter(ReservationSet set, int lane, long block) {
        byBlock = byBlock == null ? new HashMap<>() : byBlock;
        byBlock.computeIfAbsent(key(lane, block), absent -> new ArrayList<>(1)).add(set);
    }

    /** A set lists nothing of a block any more. */
    void leave(ReservationSet set, int lane, long block) {
        Map<Long, List<ReservationSet>> blocks = Objects.requireNonNull(byBlock);
        List<ReservationSet> sets = Objects.requireNonNull(blocks.get(key(lane, block)));
        sets.remove(set);
        if (sets.isEmpty()) {
            blocks.remove(key(lane, block));
            byBlock = blocks.isEmpty() ? null : blocks;
        }
    }

    void onInherited(LaneRange range) {
        inheritance = inheritance == null ? new Inheritance(new LaneRangeSet(), new LaneRangeSet()) : inheritance;
        inheritance.all().add(range);
    }

    /** The inherited messages that were released. Requires an earlier {@link #onInherited}. */
    LaneRangeSet released() {
        return Objects.requireNonNull(inheritance).released();
    }

    /** Removes messages from every set. */
    void release(LaneRange range) {
        if (inheritance != null) {
            inheritance.released().addAll(inheritance.all().within(range));
        }
        long last = range.lastSequence() / BLOCK_SIZE;
        for (long block = range.firstSequence() / BLOCK_SIZE; byBlock != null && block <= last; block++) {
            List<ReservationSet> sets = byBlock.getOrDefault(key(range.lane(), block), List.of());
            for (int i = sets.size() - 1; i >= 0; i--) { // backwards, because the set may leave
                visitCount++;
                sets.get(i).unlist(range);
            }
        }
    }

    /** How often a release has searched a set. */
    long visitCount() {
        return visitCount;
    }

    boolean listsNothing() {
        return byBlock == null;
    }
}
