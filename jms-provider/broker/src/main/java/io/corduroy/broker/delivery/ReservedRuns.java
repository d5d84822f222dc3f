package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.BitSet;
import java.util.List;

/**
 * Ranges in which every available message is reserved for some consumer, so that the others can pass them in one step. Otherwise each
 * would search all consumers for each such message. Valid until a message returns or a reservation ends.
 */
final class ReservedRuns {

    private final LaneRangeSet runs = new LaneRangeSet();

    /** Records the run that begins with a message that was found to be left to a consumer. */
    void find(List<Consumer> consumers, Consumer reserver, LaneProgress progress, int lane, long first) {
        if (reserver.selector() != null && !reserver.order.hasReturned(lane, first)) {
            if (reserver.order.reserves(lane, first)) { // its selector may reject the next one
                runs.add(new LaneRange(lane, first, Math.max(first, progress.nextAvailable(first + 1) - 1)));
            }
            return;
        }
        LaneRange slice =
                new LaneRange(lane, first, first + progress.lane().tuning().get(Threshold.RESERVED_PER_STEP) - 1);
        BitSet reserved = new BitSet();
        for (Consumer each : consumers) {
            if (each.isCurrent()) {

                each.order.forEachReserved(
                        slice,
                        each.selector() != null,
                        range -> reserved.set(
                                (int) (range.firstSequence() - first), (int) (range.lastSequence() - first) + 1));
            }
        }
        long last = -1;
        long next = first;
        while (next >= 0 && next <= slice.lastSequence() && reserved.get((int) (next - first))) {
            last = next;
            next = progress.nextAvailable(next + 1);
        }
        if (last >= 0) {
            runs.add(new LaneRange(lane, first, Math.max(last, next - 1)));
        }
    }

    /** Whether an available message is known to be reserved. */
    boolean contains(int lane, long sequence) {
        return runs.contains(lane, sequence);
    }

    /** Moves a consumer past the run at a message that is late for it. Returns false if none is known there. */
    boolean pass(Consumer consumer, int lane, long sequence) {
        long end = consumer.order.endOfForeign(lane, sequence);
        if (end <= sequence || !runs.contains(lane, sequence)) {
            return false;
        }
        consumer.skipped(lane, sequence);
        consumer.scanned(
                lane, runs.within(new LaneRange(lane, sequence, end - 1)).get(0).lastSequence());
        return true;
    }
}
