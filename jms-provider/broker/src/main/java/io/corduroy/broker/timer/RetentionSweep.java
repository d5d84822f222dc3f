package io.corduroy.broker.timer;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.storage.EarlyDiscards;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.value.LaneRange;
import java.util.Arrays;

/**
 * Discards retained messages that exceed a destination's age limit, by the leader's clock, or its size limit. It goes
 * oldest first, regardless of priority, so the remainder has no gaps. A sweep visits some destinations per turn and has
 * at most one unapplied record.
 *
 * <p>It also carries out the {@link EarlyDiscards} of a full disk.
 */
public final class RetentionSweep {
    private static final int INTERVAL_MS = 1_000;

    private static final int LANES = LaneRange.FIRST_TRANSIENT;

    private final EarlyDiscards early;
    private final PartitionState state;
    private final Journal journal;
    private long nextSweepMs;
    private long[] destinations = {};
    private int swept;
    private boolean appending;
    /** Per lane of the current destination, the end of the entries to discard. */
    private final long[] ends = new long[LANES];

    public RetentionSweep(PartitionState state, Journal journal, EarlyDiscards early) {
        this.early = early;
        this.state = state;
        this.journal = journal;
    }

    /** Starts or continues a sweep; returns whether more work is ready. */
    boolean run() {
        if (appending || journal.unapplied.isAltering() || !begin()) {
            return false;
        }
        int last = Math.min(destinations.length, swept + state.tuning().get(Threshold.ITEMS_PER_STEP));
        while (swept < last && !appending) {
            Destination destination = state.retention().destinations().get(destinations[swept]);
            if (destination == null || !sweep(destination)) {
                early.end(destinations[swept]);
                swept++; // a destination that discarded entries is visited again
            }
        }
        return swept < destinations.length && !appending;
    }

    private boolean begin() {
        if (swept < destinations.length) {
            return true;
        }
        if (journal.nowMs() < nextSweepMs || state.retention().destinations().isEmpty()) {
            return false;
        }
        nextSweepMs = journal.nowMs() + INTERVAL_MS;
        destinations = state.retention().destinations().sortedKeys();
        swept = 0;
        return true;
    }

    /** Discards some of the entries beyond the limits; returns whether there were any. */
    private boolean sweep(Destination destination) {
        DestinationSettings settings = destination.settings();
        long[] earlyEnds = early.endsOf(destination);
        if ((!settings.limitsRetention() && earlyEnds.length == 0)
                || state.replays().isPinned(destination)) {
            return false;
        }
        long tooOldMs = settings.retentionMs() == 0 ? Long.MIN_VALUE : journal.wallClockMs() - settings.retentionMs();
        long excess = settings.retentionBytes() == 0 ? 0 : destination.retainedBytes() - settings.retentionBytes();
        Arrays.fill(ends, -1);
        int entries = 0;
        while (entries < state.tuning().get(Threshold.ENTRIES_PER_RECORD)) {
            int oldest = oldestLane(destination);
            Lane lane = oldest < 0 ? null : destination.laneIfPresent(oldest);
            if (lane == null
                    || (excess <= 0
                            && lane.cameMs(end(oldest, lane)) > tooOldMs
                            && !retainsBelow(destination, earlyEnds))) {
                break;
            }
            long sequence = end(oldest, lane);
            // A message that a subscription still needs does not count toward the size.
            excess -= lane.referencesOf(sequence) == 1 ? lane.lengthOf(sequence) : 0;
            ends[oldest] = sequence + 1;
            entries++;
        }
        if (entries > 0) {
            append(destination);
        }
        return entries > 0;
    }

    /** Whether the current record would leave an entry below the given end of its lane. */
    private boolean retainsBelow(Destination destination, long[] laneEnds) {
        for (int number = 0; number < laneEnds.length; number++) {
            Lane lane = destination.laneIfPresent(number);
            long next = lane == null ? -1 : end(number, lane);
            if (next >= 0 && next < laneEnds[number]) {
                return true;
            }
        }
        return false;
    }

    /** The next entry that the current record could discard, or −1. An open Kafka transaction holds retention back. */
    private long end(int number, Lane lane) {
        long next = lane.nextRetained(ends[number]);
        return next < lane.stableSequence() ? next : -1;
    }

    /** The lane with the oldest remaining retained entry, or −1. */
    private int oldestLane(Destination destination) {
        int oldest = -1;
        long oldestMs = Long.MAX_VALUE;
        long oldestPosition = Long.MAX_VALUE;
        for (int number = 0; number < LANES; number++) {
            Lane lane = destination.laneIfPresent(number);
            if (lane == null || !lane.isRetained(end(number, lane))) {
                continue;
            }
            long cameMs = lane.cameMs(end(number, lane));
            long position = lane.positionOf(end(number, lane));
            if (cameMs < oldestMs || (cameMs == oldestMs && position < oldestPosition)) {
                oldest = number;
                oldestMs = cameMs;
                oldestPosition = position;
            }
        }
        return oldest;
    }

    private void append(Destination destination) {
        int[] lanes = new int[LANES];
        long[] sequences = new long[LANES];
        int count = 0;
        for (int number = 0; number < LANES; number++) {
            if (ends[number] >= 0) {
                lanes[count] = number;
                sequences[count++] = ends[number];
            }
        }
        journal.append(
                journal.write.letGo(destination.id(), Arrays.copyOf(lanes, count), Arrays.copyOf(sequences, count)));
        appending = true;
        journal.whenApplied(() -> appending = false);
    }
}
