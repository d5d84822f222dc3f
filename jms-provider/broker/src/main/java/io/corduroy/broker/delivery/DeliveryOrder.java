package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import org.jspecify.annotations.Nullable;

/** Highest priority first, in order within a lane (Jakarta Messaging 3.1, 4.1.4 and 6.2.13). */
final class DeliveryOrder implements BrowseOrder {
    private static final int[] FIRST_LANES = {LaneRange.FIRST_PERSISTENT_FOR_NOBODY, 0, LaneRange.FIRST_TRANSIENT};

    private final Destination destination;
    private final @Nullable Subscription subscription;
    private final boolean withTaken;
    private final long[] ends = new long[LaneRange.LANES];
    private int lanesDone;
    private long next;
    private long candidate;

    DeliveryOrder(Destination destination, @Nullable Subscription subscription, boolean withTaken) {
        this.withTaken = withTaken;
        this.destination = destination;
        this.subscription = subscription;
        for (int number = 0; number < ends.length; number++) {
            Lane lane = destination.laneIfPresent(number);
            ends[number] = lane == null ? 0 : lane.stableSequence();
        }
    }

    @Override
    public long find() {
        while (lanesDone < LaneRange.LANES) {
            LaneProgress all = withTaken && subscription != null ? subscription.lane(lane()) : null;
            candidate = all != null ? all.nextPending(next) : firstFrom(destination, subscription, lane(), next);
            if (candidate >= 0 && candidate < ends[lane()]) {
                return candidate;
            }
            lanesDone++;
            next = 0;
        }
        return END;
    }

    /** Persistent messages of a priority before the others. */
    @Override
    public int lane() {
        int priority = SubscriptionDelivery.PRIORITIES - 1 - lanesDone / FIRST_LANES.length;
        return FIRST_LANES[lanesDone % FIRST_LANES.length] + priority;
    }

    @Override
    public boolean isNext(long timestampMs) {
        return true;
    }

    @Override
    public void pass() {
        next = candidate + 1;
    }

    /** The lowest sequence from a given one on that a browser shows in a lane, or −1. */
    static long firstFrom(Destination destination, @Nullable Subscription subscription, int number, long from) {
        if (subscription != null) {
            LaneProgress progress = subscription.lane(number);
            return progress == null ? -1 : progress.nextAvailable(from);
        }
        Lane lane = destination.laneIfPresent(number);
        return lane == null ? -1 : lane.nextLive(from);
    }
}
