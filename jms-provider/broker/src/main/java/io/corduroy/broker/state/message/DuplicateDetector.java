package io.corduroy.broker.state.message;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.broker.state.duplicate.DuplicateWindow;
import java.nio.ByteBuffer;

/**
 * Duplicate detection by application-assigned IDs. Durable messages are checked only against the durable log, so that
 * all replicas and replays agree. IDs from the transient log last until the node stops and never affect durable state.
 */
public final class DuplicateDetector {
    public final DuplicateWindow durable = new DuplicateWindow();
    private final DuplicateWindow transientWindow = new DuplicateWindow();
    public final ResendDetector resends = new ResendDetector();

    /** How many IDs the leader's heap holds; 0 until it has recorded that, from cluster level 4. */
    public int limit;

    /** Also reads a checkpoint item. */
    public void applyLimit(ByteBuffer in) {
        limit = Varints.getInt(in);
        durable.setLimit(limit);
        resends.setLimit(limit);
    }

    /** Whether an ID has been seen, so that the send need not be appended. */
    public boolean isKnown(Destination destination, DuplicateId id) {
        return destination.settings().duplicateIds() > 0
                && (durable.contains(destination.id(), id) || transientWindow.contains(destination.id(), id));
    }

    /**
     * Records the ID of an arriving message.
     *
     * @return false if it is a duplicate and must be dropped
     */
    public boolean accept(Destination destination, int lane, DuplicateId id) {
        int most = destination.settings().duplicateIds();
        if (most == 0) {
            transientWindow.forget(destination.id());
            if (!LaneStore.isTransient(lane)) {
                durable.forget(destination.id());
            }
            return true;
        }
        if (!LaneStore.isTransient(lane)) {
            return durable.add(destination.id(), id, most);
        }
        if (limit > 0) {
            transientWindow.setLimit(Math.max(limit / 4, limit - durable.count()));
        }
        return !durable.contains(destination.id(), id) && transientWindow.add(destination.id(), id, most);
    }

    public boolean hasAny(Destination destination, boolean transientLog) {
        return destination.settings().duplicateIds() > 0
                && (transientLog ? transientWindow : durable).hasAny(destination.id());
    }

    public void onDeleted(Destination destination) {
        durable.forget(destination.id());
        transientWindow.forget(destination.id());
    }

    public int count() {
        return durable.count() + transientWindow.count();
    }
}
