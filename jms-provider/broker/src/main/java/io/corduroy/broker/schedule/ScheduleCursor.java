package io.corduroy.broker.schedule;

import java.util.Comparator;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Walks a schedule in delivery order while it changes. It meets each message that stays in the schedule once, also one that is
 * relocated meanwhile. It holds one message per run, and no page.
 */
public final class ScheduleCursor {
    private final Schedule schedule;

    /** A mask, as in the summary of a run. */
    private final long destinations;

    private final PriorityQueue<Head> heads =
            new PriorityQueue<>(Comparator.comparing(Head::message, DelayedMessage.DELIVERY_ORDER));
    private long knownRuns;
    private @Nullable DelayedMessage passed;

    private record Head(ScheduleRun run, int index, DelayedMessage message) {}

    /** Skips the runs that have no message of the destination. The caller skips the other messages. */
    public ScheduleCursor(Schedule schedule, int destination) {
        this(1L << destination, schedule);
    }

    private ScheduleCursor(long destinations, Schedule schedule) {
        this.schedule = schedule;
        this.destinations = destinations;
    }

    /** Skips the runs that have no message of some destinations, given by the bits {@code 1L << id}. */
    public static ScheduleCursor ofAny(Schedule schedule, long destinations) {
        return new ScheduleCursor(destinations, schedule);
    }

    /** An independent cursor at the same place. */
    public ScheduleCursor copy() {
        ScheduleCursor copy = new ScheduleCursor(destinations, schedule);
        copy.passed = passed;
        return copy;
    }

    /** The next message; null at the end. */
    public @Nullable DelayedMessage peek() {
        if (knownRuns < schedule.addedRuns) {
            for (ScheduleRun run : schedule.runs) {
                if (run.serial >= knownRuns && (run.summary().destinations() & destinations) != 0) {
                    offer(run, passed == null ? run.headIndex() : run.indexAfter(passed.dueMs(), passed.ordinal()));
                }
            }
            knownRuns = schedule.addedRuns;
        }
        while (!heads.isEmpty() && isStale(heads.element())) {
            Head stale = heads.remove();
            offer(stale.run, stale.run.remainingFrom(stale.index + 1));
        }
        DelayedMessage buffered = passed != null
                ? schedule.buffer.higher(passed)
                : schedule.buffer.isEmpty() ? null : schedule.buffer.first();
        Head head = heads.peek();
        return head == null || (buffered != null && head.message.isAfter(buffered.dueMs(), buffered.ordinal()))
                ? buffered
                : head.message;
    }

    /** Advances past the next message, which must exist. */
    public void pass() {
        passed = Objects.requireNonNull(peek());
    }

    private boolean isStale(Head head) {
        return !head.run.contains(head.index)
                || (passed != null && !head.message.isAfter(passed.dueMs(), passed.ordinal()));
    }

    private void offer(ScheduleRun run, int index) {
        if (index < run.summary().size()) {
            heads.add(new Head(run, index, index == run.headIndex() ? run.head() : run.at(index)));
        }
    }
}
