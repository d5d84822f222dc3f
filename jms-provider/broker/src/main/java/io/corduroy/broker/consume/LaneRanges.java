package io.corduroy.broker.consume;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Works on a client's list of ranges in time that does not depend on their order, overlap or length. */
final class LaneRanges {
    /** No lane gets this far. Longer ranges are cut, so that counts and ends cannot overflow. */
    static final long MAX_SEQUENCE = Long.MAX_VALUE >> 6;

    /** Visits one message. */
    @FunctionalInterface
    interface Visitor {
        void visit(LaneProgress progress, int lane, long sequence);
    }

    private LaneRanges() {}

    /** The same messages, ascending and each once within a lane. The same list if it is like that already. */
    static List<LaneRange> normalized(List<LaneRange> ranges) {
        if (isNormal(ranges)) {
            return ranges;
        }
        int[] counts = new int[LaneRange.LANES];
        ranges.forEach(range -> counts[range.lane()]++);
        long[][] firsts = Arrays.stream(counts).mapToObj(long[]::new).toArray(long[][]::new);
        long[][] lasts = Arrays.stream(counts).mapToObj(long[]::new).toArray(long[][]::new);
        for (LaneRange range : ranges) {
            int at = --counts[range.lane()];
            firsts[range.lane()][at] = Math.min(range.firstSequence(), MAX_SEQUENCE);
            lasts[range.lane()][at] = Math.min(range.lastSequence(), MAX_SEQUENCE);
        }
        List<LaneRange> union = new ArrayList<>();
        for (int lane = 0; lane < LaneRange.LANES; lane++) {
            addUnion(lane, firsts[lane], lasts[lane], union);
        }
        return union;
    }

    private static boolean isNormal(List<LaneRange> ranges) {
        if (ranges.size() == 1) {
            return ranges.get(0).lastSequence() <= MAX_SEQUENCE;
        }
        long[] ends = new long[LaneRange.LANES];
        for (LaneRange range : ranges) {
            if (range.firstSequence() < ends[range.lane()] || range.lastSequence() > MAX_SEQUENCE) {
                return false;
            }
            ends[range.lane()] = range.lastSequence() + 1;
        }
        return true;
    }

    /** With starts and ends sorted apart, the union has a gap wherever as many ranges have ended as have started. */
    private static void addUnion(int lane, long[] firsts, long[] lasts, List<LaneRange> union) {
        Arrays.sort(firsts);
        Arrays.sort(lasts);
        int start = 0;
        for (int i = 0; i < firsts.length; i++) {
            if (i == firsts.length - 1 || firsts[i + 1] > lasts[i] + 1) {
                union.add(new LaneRange(lane, firsts[start], lasts[i]));
                start = i + 1;
            }
        }
    }

    /**
     * Visits the messages of normalized ranges that a subscription has not acknowledged. Each gap is searched once. Those
     * from the stable offset on are left out: no client can have received them.
     */
    static void forEachPending(Subscription subscription, List<LaneRange> ranges, Visitor visitor) {
        long[] searchedTo = new long[ranges.size() == 1 ? 0 : LaneRange.LANES];
        for (LaneRange range : ranges) {
            int lane = range.lane();
            LaneProgress progress = subscription.lane(lane);
            long from =
                    searchedTo.length == 0 ? range.firstSequence() : Math.max(range.firstSequence(), searchedTo[lane]);
            while (progress != null && from <= range.lastSequence()) {
                long next = progress.nextPending(from);
                from = next < 0 || next >= progress.lane().stableSequence() ? Long.MAX_VALUE : next;
                if (from <= range.lastSequence()) {
                    visitor.visit(progress, lane, from++);
                }
            }
            if (searchedTo.length > 0) {
                searchedTo[lane] = from;
            }
        }
    }
}
