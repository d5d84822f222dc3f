package io.corduroy.client.engine;

import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LaneRangeSet;
import java.util.ArrayList;
import java.util.List;

/** One session's acknowledgments for one consumer in a turn, sent as one frame. */
final class PendingAcknowledgment {

    final LaneRangeSet ranges = new LaneRangeSet();
    final List<Completion<Nothing>> completions = new ArrayList<>();
    boolean transacted;
    int highestLane;
    /** Whether other consumers may have received messages that were removed from the ranges. */
    boolean isDoubtful;

    void add(boolean inTransaction, List<LaneRange> more, Completion<Nothing> completion) {
        transacted = inTransaction;
        for (LaneRange range : more) {
            ranges.add(range);
            highestLane = Math.max(highestLane, range.lane());
        }
        if (completion.isAwaited()) {
            completions.add(completion);
        }
    }

    /** Whether no caller waits for the confirmation. */
    boolean mayLinger() {
        return completions.isEmpty();
    }
}
