package io.corduroy.gateway;

import io.corduroy.protocol.BranchId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the unprepared XA branches that several connections of a listener work in. Atomikos joins a branch without asking
 * {@code isSameRM}, and completes it through one connection, which would commit only its own part. Any thread.
 */
final class OpenBranches {
    private final Map<BranchId, Workers> open = new HashMap<>();

    /** The connections in one branch. */
    static final class Workers {
        private final Set<XaBranches> present = new HashSet<>(2);
        private volatile boolean joined;

        /** Stays true when a connection leaves. */
        boolean isJoined() {
            return joined;
        }
    }

    synchronized Workers enter(BranchId id, XaBranches connection) {
        Workers workers = open.computeIfAbsent(id, absent -> new Workers());
        workers.present.add(connection);
        if (workers.present.size() > 1) {
            workers.joined = true;
        }
        return workers;
    }

    /** Returns the connections that remain. */
    synchronized List<XaBranches> leave(BranchId id, XaBranches connection) {
        Workers workers = open.get(id);
        if (workers == null) {
            return List.of();
        }
        workers.present.remove(connection);
        if (workers.present.isEmpty()) {
            open.remove(id);
        }
        return List.copyOf(workers.present);
    }
}
