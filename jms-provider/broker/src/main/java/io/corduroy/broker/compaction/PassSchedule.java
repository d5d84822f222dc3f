package io.corduroy.broker.compaction;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.destination.Compaction;

/**
 * Decides when a pass is worth its cost. A pass reads the compacted part again, so it needs enough new messages: at first
 * as many messages or bytes as that part has, then fewer the longer ago the last pass was, and finally one.
 * One is also enough once it is older than Kafka's {@code max.compaction.lag.ms}.
 */
final class PassSchedule {
    /** The least time between passes, and the least age of a message, so that readers at the end see every value. */
    static final long MIN_WAIT_MS = 5_000;

    /** The demand for new messages starts to fall after this multiple of the time that reading the compacted part takes. */
    private static final int WAIT_FACTOR = 4;

    /** Once the demand is below this part of the compacted messages, one new message is enough. */
    private static final double LEAST_DEMAND = 0.01;

    /** Due tombstones wait until the demand is below this part. */
    private static final double TOMBSTONE_DEMAND = 0.25;

    private PassSchedule() {}

    /** Whether a retained message may supersede others and be removed: it is old enough, and no subscription needs it. */
    static boolean isEligible(Lane lane, long offset, Compaction settings, long wallClockMs) {
        return lane.referencesOf(offset) == 1
                && wallClockMs - lane.cameMs(offset) >= Math.max(MIN_WAIT_MS, settings.lagMs());
    }

    static boolean isDue(Destination stream, Lane lane, long wallClockMs) {
        CompactionMark mark = stream.compactionMark();
        long sinceMs = wallClockMs < mark.passMs()
                ? Long.MAX_VALUE
                : wallClockMs - mark.passMs(); // a new leader has another clock
        if (sinceMs < MIN_WAIT_MS) {
            return false;
        }
        long newCount = stream.uncompactedCount();
        long from = stream.endOffset() - newCount;
        long oldCount = Math.max(0, lane.liveCount() - newCount);
        double oldBytes = (double) Math.min(mark.compactedBytes(), lane.retainedBytes());
        double newBytes = Math.max(1, lane.retainedBytes() - oldBytes);
        double readMs = (oldBytes + (double) oldCount * CompactionRate.MESSAGE_BYTES) / CompactionRate.BYTES_PER_MS;
        double demand = Math.min(1, WAIT_FACTOR * readMs / sinceMs);
        if (demand < TOMBSTONE_DEMAND
                && mark.hasDueTombstones(stream.settings().compaction().tombstoneRetentionMs(), wallClockMs)) {
            return true;
        }
        long needed = demand < LEAST_DEMAND || isOverdue(stream, lane, from, wallClockMs)
                ? 0
                : (long) (demand * Math.min((double) oldCount, newCount * oldBytes / newBytes));
        return canCover(stream, lane, from, wallClockMs) && canCover(stream, lane, from + needed, wallClockMs);
    }

    private static boolean isOverdue(Destination stream, Lane lane, long from, long wallClockMs) {
        long oldest = lane.nextRetained(from);
        return oldest >= 0
                && wallClockMs - lane.cameMs(oldest)
                        >= stream.settings().kafkaConfigs().maxCompactionLagMs();
    }

    /** Whether a pass would get beyond an offset, which may be in a gap. */
    private static boolean canCover(Destination stream, Lane lane, long offset, long wallClockMs) {
        if (offset >= stream.stableOffset()) {
            return false;
        }
        long next = lane.nextRetained(offset);
        return next < 0
                || next >= stream.stableOffset()
                || isEligible(lane, next, stream.settings().compaction(), wallClockMs);
    }
}
