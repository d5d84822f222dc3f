package io.corduroy.gateway;

import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ErrorCode;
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
    static final Failure JOINED = Failure.refused(
            ErrorCode.TRANSACTION_ROLLED_BACK,
            "several connections have worked in this XA branch; use one connection for it, or give each its own resource in the transaction manager");

    /** Another user's branch with the same ID is a different branch, which must not disturb this one. */
    record Key(String user, BranchId id) {}

    private final Map<Key, Workers> open = new HashMap<>();

    /** The connections in one branch. */
    static final class Workers {
        private final Set<XaBranches> present = new HashSet<>(2);
        private volatile boolean joined;

        /** Stays true when a connection leaves. */
        boolean isJoined() {
            return joined;
        }
    }

    synchronized Workers enter(Key key, XaBranches connection) {
        Workers workers = open.computeIfAbsent(key, absent -> new Workers());
        workers.present.add(connection);
        if (workers.present.size() > 1) {
            workers.joined = true;
        }
        return workers;
    }

    synchronized List<XaBranches> workersOf(Key key) {
        Workers workers = open.get(key);
        return workers == null ? List.of() : List.copyOf(workers.present);
    }

    /** Returns the connections that remain. */
    synchronized List<XaBranches> leave(Key key, XaBranches connection) {
        Workers workers = open.get(key);
        if (workers == null) {
            return List.of();
        }
        workers.present.remove(connection);
        if (workers.present.isEmpty()) {
            open.remove(key);
        }
        return List.copyOf(workers.present);
    }
}
