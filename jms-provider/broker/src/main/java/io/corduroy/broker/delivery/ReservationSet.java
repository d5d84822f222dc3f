package io.corduroy.broker.delivery;

import static io.corduroy.broker.delivery.ReservationIndex.BLOCK_SIZE;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A set of messages that are reserved for one consumer, from which the {@link ReservationIndex} removes released ones. A message is
 * either <i>listed</i>, or <i>inherited</i> with everything that the previous leader may have dispatched.
 */
final class ReservationSet {
    /** Never changed. Most consumers reserve nothing, and so need no sets of their own. */
    private static final LaneRangeSet NONE = new LaneRangeSet();

    private final ReservationIndex index;
    private LaneRangeSet listed = NONE;

    /** Counts only where the index has recorded no release. */
    private LaneRangeSet inherited = NONE;

    ReservationSet(ReservationIndex index) {
        this.index = index;
    }

    private static LaneRangeSet writable(LaneRangeSet set) {
        return set == NONE ? new LaneRangeSet() : set;
    }

    // Queries

    boolean contains(int lane, long sequence) {
        return listed.contains(lane, sequence)
                || (inherited.contains(lane, sequence) && !index.released().contains(lane, sequence));
    }

    /** The first message of a lane from a sequence on; -1 if there is none. */
    long next(int lane, long fromSequence) {
        long next = inherited.next(lane, fromSequence);
        for (LaneRange gap = releasedAround(lane, next); gap != null; gap = releasedAround(lane, next)) {
            next = inherited.next(lane, gap.lastSequence() + 1);
        }
        long nextListed = listed.next(lane, fromSequence);
        return next < 0 || nextListed < 0 ? Math.max(next, nextListed) : Math.min(next, nextListed);
    }

    /** The sequence after the last message of a lane; 0 if it has none. */
    long end(int lane) {
        long end = listed.end(lane);
        for (LaneRange part : inherited.within(wholeOf(lane))) {
            LaneRange gap = releasedAround(lane, part.lastSequence());
            long partEnd = gap == null ? part.lastSequence() + 1 : gap.firstSequence();
            end = partEnd > part.firstSequence() ? Math.max(end, partEnd) : end;
        }
        return end;
    }

    private @Nullable LaneRange releasedAround(int lane, long sequence) {
        return sequence < 0 ? null : index.released().around(lane, sequence).orElse(null);
    }

    private static LaneRange wholeOf(int lane) {
        return new LaneRange(lane, 0, Long.MAX_VALUE);
    }

    /** The parts of this set within a range, in order. */
    List<LaneRange> within(LaneRange range) {
        return inherited.isEmpty() ? listed.within(range) : union(inherited.within(range), listed.within(range));
    }

    List<LaneRange> toList() {
        return union(inherited.toList(), listed.toList());
    }

    private List<LaneRange> union(List<LaneRange> inheritedParts, List<LaneRange> listedParts) {
        LaneRangeSet all = new LaneRangeSet();
        for (LaneRange part : inheritedParts) {
            all.add(part);
            all.removeAll(index.released().within(part));
        }
        all.addAll(listedParts);
        return all.toList();
    }

    private boolean isUnused() {
        return listed.isEmpty() && inherited.isEmpty();
    }

    private boolean listsAnyOf(int lane, long block) {
        long next = listed.next(lane, block * BLOCK_SIZE);
        return next >= 0 && next / BLOCK_SIZE == block;
    }

    // Adding

    /** Lists messages. The cost is proportional to their number. */
    void addAll(List<LaneRange> ranges) {
        for (LaneRange range : ranges) {
            for (long block = range.firstSequence() / BLOCK_SIZE; block <= range.lastSequence() / BLOCK_SIZE; block++) {
                if (!listsAnyOf(range.lane(), block)) {
                    index.enter(this, range.lane(), block);
                }
            }
            listed = writable(listed);
            listed.add(range);
        }
    }

    /** Adds the messages of another set, except those that it has inherited in another subscription. */
    void addAll(ReservationSet other) {
        addAll(other.listed.toList());
        if (other.index == index) {
            other.inherited.toList().forEach(this::addInherited);
        }
    }

    /** Adds a range of any length. */
    void inherit(LaneRange range) {
        index.onInherited(range);
        addInherited(range);
        addAll(index.released().within(range)); // a release ends only the reservations that precede it
    }

    private void addInherited(LaneRange range) {
        inherited = writable(inherited);
        inherited.add(range);
    }

    // Removing

    /** Like {@link #removeUpTo}, and adds the messages to a set with the same index. */
    boolean moveUpTo(int lane, long sequence, ReservationSet target) {
        if (isUnused()) {
            return false;
        }
        LaneRange range = new LaneRange(lane, 0, sequence);
        target.addAll(listed.within(range));
        inherited.within(range).forEach(target::addInherited);
        return removeUpTo(lane, sequence);
    }

    /** Removes a message and the earlier ones of its lane. Returns whether there was an earlier one. */
    boolean removeUpTo(int lane, long sequence) {
        if (isUnused()) {
            return false;
        }
        long first = next(lane, 0);
        remove(new LaneRange(lane, 0, sequence));
        return first >= 0 && first < sequence;
    }

    void remove(LaneRange range) {
        if (!inherited.isEmpty()) {
            inherited.remove(range);
        }
        unlist(range);
    }

    void unlist(LaneRange range) {
        int lane = range.lane();
        long next = listed.next(lane, range.firstSequence());
        while (next >= 0 && next <= range.lastSequence()) {
            long block = next / BLOCK_SIZE;
            listed.remove(lane, next, Math.min(range.lastSequence(), (block + 1) * BLOCK_SIZE - 1));
            if (!listsAnyOf(lane, block)) {
                index.leave(this, lane, block);
            }
            next = listed.next(lane, next);
        }
    }

    void clear() {
        listed.toList().forEach(this::unlist);
        inherited = NONE;
    }
}
