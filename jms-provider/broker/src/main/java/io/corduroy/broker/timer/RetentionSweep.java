package io.corduroy.broker.timer;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.LaneRange;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Discards retained messages that exceed a destination's age limit, by the leader's clock, or its size limit. It goes
 * oldest first, regardless of priority, so the remainder has no gaps. A sweep visits some destinations per turn and has
 * at most one unapplied record.
 *
 * <p>When a full disk has used half of its reserve, each destination discards an eighth per sweep. Without the reserve,
 * messages could be neither consumed nor discarded. Compacted streams and those without a limit are exempt: they hold
 * state that cannot be rebuilt.
 */
public final class RetentionSweep {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionSweep.class);

    private static final int INTERVAL_MS = 1_000;
    private static final int DESTINATIONS_PER_STEP = 256;
    /** Keeps the turn that applies a record short. */
    private static final int ENTRIES_PER_RECORD = 4_096;

    private static final int LANES = LaneRange.FIRST_VOLATILE;

    private static final int SHARE_FOR_THE_RESERVE = 8;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private long nextSweepMs;
    private long[] destinations = {};
    private int swept;
    private boolean appending;
    private boolean reserveIsLow;
    /** The bytes that the current destination may keep, or −1 if not computed yet. */
    private long keptBytes = -1;
    /** Per lane of the current destination, the end of the entries to discard. */
    private final long[] ends = new long[LANES];

    public RetentionSweep(int partition, PartitionState state, Journal journal) {
        this.partition = partition;
        this.state = state;
        this.journal = journal;
    }

    /** Starts or continues a sweep; returns whether more work is ready. */
    boolean run() {
        if (appending || journal.isAltering() || !begin()) {
            return false;
        }
        int last = Math.min(destinations.length, swept + DESTINATIONS_PER_STEP);
        while (swept < last && !appending) {
            Destination destination = state.retention().destinations().get(destinations[swept]);
            if (destination == null || !sweep(destination)) {
                swept++; // a destination that discarded entries is visited again
                keptBytes = -1;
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
        reserveIsLow = journal.needsSpaceFreed();
        return true;
    }

    /** Discards some of the entries beyond the limits; returns whether there were any. */
    private boolean sweep(Destination destination) {
        DestinationSettings settings = destination.settings();
        if (!settings.limitsRetention()
                || (!makesRoom(destination) && state.replays().isPinned(destination))) {
            return false;
        }
        long tooOldMs = settings.retentionMs() == 0 ? Long.MIN_VALUE : journal.nowMs() - settings.retentionMs();
        keptBytes = keptBytes < 0 ? keptBytesOf(destination) : keptBytes;
        long excess = destination.retainedBytes() - keptBytes;
        Arrays.fill(ends, -1);
        int entries = 0;
        while (entries < ENTRIES_PER_RECORD) {
            int oldest = oldestLane(destination);
            Lane lane = oldest < 0 ? null : destination.laneIfPresent(oldest);
            if (lane == null || (excess <= 0 && lane.cameMs(end(oldest, lane)) > tooOldMs)) {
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

    private boolean makesRoom(Destination destination) {
        return reserveIsLow && !destination.settings().compacts();
    }

    private long keptBytesOf(Destination destination) {
        long allowed = destination.settings().retentionBytes();
        long bound = allowed == 0 ? Long.MAX_VALUE : allowed;
        long retained = destination.retainedBytes();
        if (!makesRoom(destination) || retained == 0) {
            return bound;
        }
        LOG.warn(
                "the disk is full and half of the reserve is used; discarding an eighth of the retained messages: partition={} destination={} bytes={}",
                partition,
                destination.name(),
                retained);
        return Math.min(bound, Math.max(0, retained - retained / SHARE_FOR_THE_RESERVE - 1));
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
