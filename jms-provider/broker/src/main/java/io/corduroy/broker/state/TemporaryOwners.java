package io.corduroy.broker.state;

import io.corduroy.broker.state.duplicate.DuplicateId;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * The users of the connections that have recently had temporary destinations here. A client chooses its connection's ID, which
 * begins those names, so another user could create an ended one again and receive its late replies.
 *
 * <p>Every replica learns this from the records that it applies. It is not checkpointed, and only a leader's decisions use it.
 */
public final class TemporaryOwners {
    static final int MAX_CONNECTIONS = 10_000;

    private static final int INSTANCE_ID_CHARS = 36;

    /** For look-ups only. */
    private final Map<Long, String> byConnection = new HashMap<>();

    /** Each user's connections, oldest first. */
    private final Map<String, Set<Long>> byUser = new LinkedHashMap<>();

    TemporaryOwners() {}

    /** The user of the connection that a name belongs to; empty if none is known. */
    public String of(DestinationName name) {
        return byConnection.getOrDefault(connectionOf(name), "");
    }

    /** At the limit, the user with the most connections loses the oldest, so that one cannot displace all others. */
    void remember(DestinationName name, String user) {
        if (user.isEmpty()) {
            return;
        }
        long connection = connectionOf(name);
        forget(connection);
        byConnection.put(connection, user);
        byUser.computeIfAbsent(user, absent -> new LinkedHashSet<>()).add(connection);
        if (byConnection.size() > MAX_CONNECTIONS) {
            forget(Collections.max(byUser.values(), Comparator.comparingInt(Set::size))
                    .iterator()
                    .next());
        }
    }

    private void forget(long connection) {
        String user = byConnection.remove(connection);
        if (user != null) {
            byUser.computeIfPresent(user, (same, all) -> all.remove(connection) && all.isEmpty() ? null : all);
        }
    }

    /** Hashes the instance ID of Corduroy's client, or what precedes the counter in {@code ID:host-port-time-1:1:7}. */
    private static long connectionOf(DestinationName temporary) {
        String name = temporary.name();
        int end = ClientInstanceId.isPrefixOf(name) ? INSTANCE_ID_CHARS : name.lastIndexOf(':');
        return DuplicateId.of(end > 0 ? name.substring(0, end) : name).high();
    }
}
