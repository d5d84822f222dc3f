package io.corduroy.openwire;

import io.corduroy.openwire.wire.Id;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** This node's connections by user and client process, such as those of a pool. Any thread. */
final class ProcessConnections {
    /** Announcements grow with the square of this. */
    private static final int MOST = 32;

    record Key(String user, String process) {
        /** A Java client's IDs differ only after the last hyphen. */
        static Key of(String user, Id.ConnectionId connection) {
            String id = connection.value();
            return new Key(user, id.contains("-") ? id.substring(0, id.lastIndexOf('-')) : id);
        }
    }

    final TemporaryDestinationTable temporaries = new TemporaryDestinationTable();

    private final Map<Key, List<AdvisoryWriter>> groups = new HashMap<>();

    /** Returns whether the connection is a new member. */
    synchronized boolean join(Key key, AdvisoryWriter member) {
        List<AdvisoryWriter> group = groups.computeIfAbsent(key, absent -> new ArrayList<>(1));
        return group.size() < MOST && !group.contains(member) && group.add(member);
    }

    /** Empty for a connection that is no member. */
    synchronized List<AdvisoryWriter> of(Key key, AdvisoryWriter member) {
        List<AdvisoryWriter> others = new ArrayList<>(groups.getOrDefault(key, List.of()));
        return others.remove(member) ? others : List.of();
    }

    synchronized void leave(Key key, AdvisoryWriter member) {
        groups.computeIfPresent(key, (same, group) -> group.remove(member) && group.isEmpty() ? null : group);
    }
}
