package io.corduroy.broker.state;

import io.corduroy.broker.record.Varints;
import java.nio.ByteBuffer;

/**
 * Duplicate detection by application-assigned IDs. Durable messages are checked only against the durable log, so that
 * all replicas and replays agree. IDs from the transient log last until the node stops and never affect durable state.
 */
final class DuplicateDetector {
    final DuplicateWindow durable = new DuplicateWindow();
    private final DuplicateWindow transientWindow = new DuplicateWindow();
    final ResendDetector resends = new ResendDetector();

    /** How many IDs the leader's heap holds; 0 until it has recorded that, from cluster level 4. */
    int limit;

    /** Also reads a checkpoint item. */
    void applyLimit(ByteBuffer in) {
        limit = Varints.getInt(in);
        durable.setLimit(limit);
        resends.setLimit(limit);
    }

    /** Whether an ID has been seen, so that the send need not be appended. */
    boolean isKnown(Destination destination, DuplicateId id) {
        return destination.settings().duplicateIds() > 0
                && (durable.contains(destination.id(), id) || transientWindow.contains(destination.id(), id));
    }

    /**
     * Records the ID of an arriving message.
     *
     * @return false if it is a duplicate and must be dropped
     */
    boolean accept(Destination destination, int lane, DuplicateId id) {
        int most = destination.settings().duplicateIds();
        if (most == 0) {
            transientWindow.forget(destination.id());
            if (!Lanes.isTransient(lane)) {
                durable.forget(destination.id());
            }
            return true;
        }
        if (!Lanes.isTransient(lane)) {
            return durable.add(destination.id(), id, most);
        }
        if (limit > 0) {
            transientWindow.setLimit(Math.max(limit / 4, limit - durable.count()));
        }
        return !durable.contains(destination.id(), id) && transientWindow.add(destination.id(), id, most);
    }

    boolean hasAny(Destination destination, boolean transientLog) {
        return destination.settings().duplicateIds() > 0
                && (transientLog ? transientWindow : durable).hasAny(destination.id());
    }

    void onDeleted(Destination destination) {
        durable.forget(destination.id());
        transientWindow.forget(destination.id());
    }

    int count() {
        return durable.count() + transientWindow.count();
    }

    boolean wouldGrow(Destination destination, int lane) {
        return (Lanes.isTransient(lane) ? transientWindow : durable)
                .wouldGrow(destination.id(), destination.settings().duplicateIds());
    }
}
