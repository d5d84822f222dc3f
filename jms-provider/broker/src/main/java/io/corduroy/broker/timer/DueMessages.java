package io.corduroy.broker.timer;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.PartitionState;

/** Appends the records that end delivery delays, one at a time, and sizes each so that it is cheap to apply. */
final class DueMessages {
    private static final int PER_RECORD = 512;

    private final PartitionState state;
    private final Journal journal;
    private boolean releasing;

    DueMessages(PartitionState state, Journal journal) {
        this.state = state;
        this.journal = journal;
    }

    /** By the wall clock; {@link PartitionTimers#NEVER} while it waits for the log. */
    long nextDueMs() {
        return releasing || journal.isDeletingDelayed() ? PartitionTimers.NEVER : state.nextDueMs();
    }

    void run() {
        int count = nextDueMs() > journal.wallClockMs() ? 0 : countDue();
        if (count > 0) {
            journal.append(journal.write.due(journal.wallClockMs(), count));
            releasing = true;
            journal.whenApplied(() -> releasing = false); // the end of the turn checks for more
        }
    }

    /** Stops at the leftovers of a deleted destination, all of which the record would have to pass in one step. */
    private int countDue() {
        ScheduleCursor cursor = state.delayed().durableInOrder();
        int count = 0;
        for (; count < PER_RECORD; count++, cursor.pass()) {
            DelayedMessage next = cursor.peek();
            if (next == null
                    || next.dueMs() > journal.wallClockMs()
                    || (state.hasLeftovers() && state.destination(next.destination()) == null)) {
                break;
            }
        }
        return count;
    }
}
