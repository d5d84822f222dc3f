package io.corduroy.broker.delivery;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.lane.ReverseSearch;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Walks each lane from its end, and merges the lanes by timestamp. The first message costs the same for any backlog. */
final class NewestFirst implements BrowseOrder {

    /** Later than any timestamp, so that a head is read before another one is shown. */
    private static final long UNREAD = Long.MAX_VALUE;

    private final Destination destination;
    private final @Nullable Subscription subscription;
    private final List<Head> heads = new ArrayList<>();
    private int chosen;

    /** How far a lane has been walked. */
    private static final class Head {
        final int lane;
        final long lowest;
        long sequence;
        long timestampMs = UNREAD;

        Head(int lane, long lowest, long highest) {
            this.lane = lane;
            this.lowest = lowest;
            this.sequence = highest;
        }

        void moveTo(long lower) {
            sequence = lower;
            timestampMs = UNREAD;
        }
    }

    private NewestFirst(Destination destination, @Nullable Subscription subscription) {
        this.destination = destination;
        this.subscription = subscription;
    }

    static NewestFirst ofAll(Destination destination, @Nullable Subscription subscription) {
        NewestFirst order = new NewestFirst(destination, subscription);
        for (int number = 0; number < LaneRange.LANES; number++) {
            Lane lane = destination.laneIfPresent(number);
            long lowest = DeliveryOrder.firstFrom(destination, subscription, number, 0);
            if (lane != null && lowest >= 0) {
                order.heads.add(new Head(number, lowest, lane.stableSequence() - 1));
            }
        }
        return order;
    }

    static NewestFirst ofOne(Destination destination, @Nullable Subscription subscription, int lane, long sequence) {
        NewestFirst order = new NewestFirst(destination, subscription);
        order.heads.add(new Head(lane, sequence, sequence));
        return order;
    }

    @Override
    public long find() {
        int steps = 0;
        for (Head head : heads) {
            Lane lane = destination.laneIfPresent(head.lane);
            while (head.sequence >= head.lowest && (lane == null || !isShown(lane, head))) {
                if (steps++ == destination.tuning().get(Threshold.ENTRIES_PER_STEP)) {
                    return SEARCHING;
                }
                head.moveTo(lane == null ? -1 : ReverseSearch.before(lane, head.sequence));
            }
        }
        heads.removeIf(head -> head.sequence < head.lowest);
        chosen = newest();
        return heads.isEmpty() ? END : heads.get(chosen).sequence;
    }

    private boolean isShown(Lane lane, Head head) {
        if (head.sequence >= lane.stableSequence()) {
            return false;
        }
        if (subscription == null) {
            return lane.referencesOf(head.sequence) > 0;
        }
        LaneProgress progress = subscription.lane(head.lane);
        return progress != null && progress.isPending(head.sequence) && !progress.isTaken(head.sequence);
    }

    private int newest() {
        int newest = 0;
        for (int i = 1; i < heads.size(); i++) {
            newest = heads.get(i).timestampMs > heads.get(newest).timestampMs ? i : newest;
        }
        return newest;
    }

    @Override
    public int lane() {
        return heads.get(chosen).lane;
    }

    @Override
    public boolean isNext(long timestampMs) {
        heads.get(chosen).timestampMs = timestampMs;
        return newest() == chosen;
    }

    @Override
    public void pass() {
        heads.get(chosen).moveTo(heads.get(chosen).sequence - 1);
    }
}
