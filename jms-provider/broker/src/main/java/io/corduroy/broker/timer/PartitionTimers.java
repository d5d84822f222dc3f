package io.corduroy.broker.timer;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;

/** Runs a partition's time-based work. The leader decides by its clock and logs the decisions as records. */
public record PartitionTimers(
        PartitionState state,
        Journal journal,
        DueMessages due,
        RedeliveryHandler redelivery,
        SelectorSweep selectors,
        ExpiryScanner expiry,
        DropOldest dropOldest,
        RetentionSweep retention,
        LengthScanner measure)
        implements LeaderTask {
    public static final long NEVER = Long.MAX_VALUE;

    @Override
    public boolean run(Conditions conditions) {
        long wallClockMs = journal.wallClockMs();
        boolean more = redelivery.run(state.tuning().get(Threshold.TIMED_PER_TURN));
        due.run();
        more |= selectors.run();
        more |= expiry.sweep(state.tuning().get(Threshold.TIMED_PER_TURN), this::check);
        expiry.removeFound();
        more |= retention.run();
        more |= measure.run();
        state.releaseTransient(wallClockMs, state.tuning().get(Threshold.TIMED_PER_TURN));
        more |= dropOldest.run();
        more |= state.transientChanges().releaseEnded();
        return more || state.nextTransientDueMs() <= wallClockMs;
    }

    private void check(Destination destination) {
        dropOldest.check(destination);
        measure.check(destination);
    }

    /** Whether expired or unfiltered messages were found since the last run. */
    public boolean hasFound() {
        return expiry.hasFound() || selectors.hasWork() || measure.hasWork();
    }

    /** When work is next due by the monotonic clock, or {@link #NEVER}. */
    @Override
    public long nextDueMs() {
        return journal.whenWallClockReaches(
                Math.min(Math.min(due.nextDueMs(), state.nextTransientDueMs()), redelivery.nextDueMs()));
    }
}
