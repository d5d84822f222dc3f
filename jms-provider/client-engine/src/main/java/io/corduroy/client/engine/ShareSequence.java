package io.corduroy.client.engine;

import io.corduroy.protocol.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Messages of a queue that is spread over several partitions, as the engine's users see them: one consumer has lanes from each
 * of its shares, and every partition numbers the messages of its own. So the share goes with the sequence:
 *
 * <pre>
 *   bits 62…55  number of the share, 0 at home and for all that lives on one partition
 *   bits 54…0   sequence in the lane there
 * </pre>
 *
 * Only what passes the engine's door is named like this.
 */
final class ShareSequence {

    private static final int SHIFT = 55;
    private static final long IN_LANE = (1L << SHIFT) - 1;

    private ShareSequence() {}

    static long of(int share, long sequence) {
        return ((long) share << SHIFT) | sequence;
    }

    /** The sequence in its lane. */
    static long inLane(long named) {
        return named & IN_LANE;
    }

    private static int shareOf(LaneRange named) {
        return (int) (named.firstSequence() >>> SHIFT);
    }

    /** The number of the share that a message is from. */
    static int shareOf(long named) {
        return (int) (named >>> SHIFT);
    }

    /** What a partition calls messages of one share. */
    static List<LaneRange> inLanes(List<LaneRange> named) {
        if (isFromHome(named)) {
            return named;
        }
        return named.stream().map(ShareSequence::inLane).toList();
    }

    private static LaneRange inLane(LaneRange named) {
        return new LaneRange(named.lane(), inLane(named.firstSequence()), inLane(named.lastSequence()));
    }

    /** Whether nothing is from another share than the first: almost always. */
    static boolean isFromHome(List<LaneRange> named) {
        for (int i = 0; i < named.size(); i++) {
            if (shareOf(named.get(i)) != 0) {
                return false;
            }
        }
        return true;
    }

    /** By share, what its partition calls them. */
    static NavigableMap<Integer, List<LaneRange>> byShare(List<LaneRange> named) {
        NavigableMap<Integer, List<LaneRange>> shares = new TreeMap<>();
        for (LaneRange range : named) {
            shares.computeIfAbsent(shareOf(range), share -> new ArrayList<>()).add(inLane(range));
        }
        return shares;
    }
}
