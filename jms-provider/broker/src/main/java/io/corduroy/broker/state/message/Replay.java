package io.corduroy.broker.state.message;

import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.lane.ReplayCursor;
import io.corduroy.broker.record.ReplayKind;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.selector.Selector;
import org.jspecify.annotations.Nullable;

/** A rewind or fork in progress. Its cursors are in the {@link LaneProgress} of the subscription. */
public final class Replay {
    private final Subscription subscription;
    private final ReplayKind kind;
    public final Destination target;
    public final String selectorText;
    public long count;
    public boolean complete;

    public Replay(Subscription subscription, ReplayKind kind, Destination target, String selectorText) {
        this.subscription = subscription;
        this.kind = kind;
        this.target = target;
        this.selectorText = selectorText;
    }

    /** The subscription that is rewound, or that of the queue that is forked. */
    public Subscription subscription() {
        return subscription;
    }

    public ReplayKind kind() {
        return kind;
    }

    public @Nullable Selector selector() {
        return LaneStore.parsed(selectorText);
    }

    /** How many messages it has replayed. */
    public long count() {
        return count;
    }

    public boolean isComplete() {
        return complete;
    }

    /** Whether its subscription or target was deleted. */
    public boolean isAborted() {
        return subscription.isDeleted() || target.isDeleted();
    }

    public ReplayCursor cursor(int lane) {
        LaneProgress progress = subscription.lane(lane);
        return progress == null ? ReplayCursor.NONE : progress.replayCursor();
    }

    /** The unfinished lane of the highest priority, which dispatch needs first; -1 if there is none. */
    public int nextLane() {
        int lane = LaneRange.FIRST_TRANSIENT - 1;
        while (lane >= 0 && !cursor(lane).isActive()) {
            lane--;
        }
        return lane;
    }
}
