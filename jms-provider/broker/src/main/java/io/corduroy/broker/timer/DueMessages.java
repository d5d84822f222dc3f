package io.corduroy.broker.timer;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.schedule.DelayedMessage;
import io.corduroy.broker.schedule.ScheduleCursor;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Appends the records that end delivery delays, in rounds that are cheap to apply. A message for a topic with many selectors is read
 * first, and copied into the batch of its record.
 */
public final class DueMessages {

    private final PartitionState state;
    private final Journal journal;
    private final DeliveryPort port;
    private final Dispatcher dispatcher;
    private boolean releasing;
    private int pendingReads;

    /** The batches that were read for this round. If one has left the cache again, its messages are released without a copy. */
    private final Set<Long> read = new HashSet<>(); // for look-ups only

    public DueMessages(PartitionState state, Journal journal, DeliveryPort port, Dispatcher dispatcher) {
        this.state = state;
        this.journal = journal;
        this.port = port;
        this.dispatcher = dispatcher;
    }

    /** By the wall clock; {@link PartitionTimers#NEVER} while it waits for the log. */
    long nextDueMs() {
        return releasing || pendingReads > 0 || journal.unapplied.isDeletingDelayed()
                ? PartitionTimers.NEVER
                : state.nextDueMs();
    }

    void run() {
        List<DelayedMessage> due = nextDueMs() > journal.wallClockMs() ? List.of() : findDue();
        if (due.isEmpty() || (read.isEmpty() && beginReads(due))) {
            return;
        }
        release(due);
        read.clear();
        releasing = true;
        journal.whenApplied(() -> releasing = false); // the end of the turn checks for more
    }

    /** Stops at the leftovers of a deleted destination, all of which a record would have to pass in one step. */
    private List<DelayedMessage> findDue() {
        List<DelayedMessage> due = new ArrayList<>();
        for (ScheduleCursor cursor = state.delayed().durableInOrder();
                due.size() < state.tuning().get(Threshold.TIMED_PER_TURN);
                cursor.pass()) {
            DelayedMessage next = cursor.peek();
            if (next == null
                    || next.dueMs() > journal.wallClockMs()
                    || (state.hasLeftovers() && state.destination(next.destination()) == null)) {
                break;
            }
            due.add(next);
        }
        return due;
    }

    private boolean wantsCopy(DelayedMessage message) {
        Destination destination = state.destination(message.destination());
        return destination != null && journal.copies.isWanted(destination, message.recordBytes());
    }

    /** Reads no more batches than the cache can hold. Returns whether anything has to be read. */
    private boolean beginReads(List<DelayedMessage> due) {
        int most = Math.min(
                state.tuning().get(Threshold.DUE_READS),
                port.maxBatchesAhead(due.get(0).lane()));
        for (DelayedMessage each : due) {
            if (read.size() < most
                    && wantsCopy(each)
                    && !port.isCached(each.lane(), each.position())
                    && read.add(each.position())) {
                dispatcher.awaitRead(() -> pendingReads--, each.lane(), each.position(), false);
                pendingReads++;
            }
        }
        return !read.isEmpty();
    }

    /** Each copy follows the release of the earlier messages, so that the schedule finds the original at its head. */
    private void release(List<DelayedMessage> due) {
        long visits = 0;
        int count = 0;
        for (int i = 0; i < due.size() && visits < state.tuning().get(Threshold.VISITS_PER_TURN); i++, count++) {
            DelayedMessage next = due.get(i);
            boolean copied = wantsCopy(next) && port.cached(next.lane(), next.position()) != null;
            if (copied) {
                appendDue(count);
                count = 0;
                journal.copies.appendForRelease(next);
            } else if (i > 0 && wantsCopy(next) && !read.contains(next.position())) {
                break; // the next round reads it
            }
            visits += visitsOf(next, copied);
        }
        appendDue(count);
    }

    private long visitsOf(DelayedMessage message, boolean copied) {
        Destination destination = state.destination(message.destination());
        if (destination == null) {
            return 1;
        }
        return copied ? state.routes().fanOut(destination) : state.routes().subscriptionCount(destination);
    }

    private void appendDue(int count) {
        if (count > 0) {
            journal.append(journal.write.due(journal.wallClockMs(), count));
        }
    }
}
