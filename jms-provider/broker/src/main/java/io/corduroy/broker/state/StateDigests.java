package io.corduroy.broker.state;

import io.corduroy.broker.collection.MessageKey;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.log.RecordBatch;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Digests of the lanes and durable subscriptions, by which running replicas are compared. While they are wanted, one is taken after the
 * first batch of each second by the log's timestamps, so that all replicas take them at the same positions. Taking one reads no page.
 */
public final class StateDigests {
    private static final int KEPT = 8;
    private static final long INTERVAL_MS = 1_000;

    private final PartitionState state;
    private final ArrayDeque<Digest> recent = new ArrayDeque<>();
    private boolean wanted;
    private long lastInterval;

    /**
     * The state at one position of the log.
     *
     * @param enqueued how many messages have ever entered the existing destinations
     * @param pending the depths of all durable subscriptions
     * @param hash of those two numbers for each lane and subscription
     */
    public record Digest(long position, long enqueued, long pending, long hash) {}

    StateDigests(PartitionState state) {
        this.state = state;
    }

    void onApplied(RecordBatch batch) {
        long interval = batch.baseTimestampMs() / INTERVAL_MS;
        if (wanted && interval != lastInterval) {
            take(batch.endPosition());
        }
        lastInterval = interval;
    }

    /** Takes digests from now on. Returns the recent ones, oldest first, and one of the present state for a log that is idle. */
    public List<Digest> recent(long appliedPosition) {
        wanted = true;
        take(appliedPosition);
        return List.copyOf(recent);
    }

    /** Takes no more digests. */
    public void stop() {
        wanted = false;
        recent.clear();
    }

    private void take(long position) {
        if (!recent.isEmpty() && recent.getLast().position == position) {
            return;
        }
        Sums sums = new Sums();
        state.destinations.all.forEach(destination -> destination.forEachLaneInLog((number, lane) -> {
            sums.enqueued += sums.add(destination.id(), number, lane.nextSequence());
            for (Subscription each : destination.subscriptions()) {
                LaneProgress progress = each.isDurable() ? each.lane(number) : null;
                sums.pending += progress == null ? 0 : sums.add(-each.id(), number, progress.pendingCount());
            }
        }));
        if (recent.size() == KEPT) {
            recent.remove();
        }
        recent.add(new Digest(position, sums.enqueued, sums.pending, sums.hash));
    }

    private static final class Sums {
        long enqueued;
        long pending;
        long hash;

        /** A count of 0 adds nothing, because an empty lane may exist on one replica only. */
        long add(long owner, int lane, long count) {
            long weight = MessageKey.of(lane, owner) * 0x9e3779b97f4a7c15L;
            hash += count * ((weight ^ weight >>> 29) * 0xbf58476d1ce4e5b9L | 1);
            return count;
        }
    }
}
