package io.corduroy.client.engine;

import io.corduroy.protocol.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Encodes the share in a message's sequence. Each share numbers its messages separately, but the engine's callers see
 * one consumer for all shares.
 *
 * <pre>
 *   bits 62…55  number of the share, 0 for an unpartitioned destination
 *   bits 54…0   sequence in the lane there
 * </pre>
 *
 * Only the engine's API uses this encoding; frames carry plain sequences.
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

    /** Strips the share from ranges of one share. */
    static List<LaneRange> inLanes(List<LaneRange> named) {
        if (isFromHome(named)) {
            return named;
        }
        return named.stream().map(ShareSequence::inLane).toList();
    }

    private static LaneRange inLane(LaneRange named) {
        return new LaneRange(named.lane(), inLane(named.firstSequence()), inLane(named.lastSequence()));
    }

    /** Whether all ranges are from share 0, the usual case. */
    static boolean isFromHome(List<LaneRange> named) {
        for (int i = 0; i < named.size(); i++) {
            if (shareOf(named.get(i)) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Groups ranges by share and strips the share from them. */
    static NavigableMap<Integer, List<LaneRange>> byShare(List<LaneRange> named) {
        NavigableMap<Integer, List<LaneRange>> shares = new TreeMap<>();
        for (LaneRange range : named) {
            shares.computeIfAbsent(shareOf(range), share -> new ArrayList<>()).add(inLane(range));
        }
        return shares;
    }
}
