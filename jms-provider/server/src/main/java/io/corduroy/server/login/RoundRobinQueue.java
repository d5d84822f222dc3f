package io.corduroy.server.login;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A queue that serves peers round-robin, and so the users of each peer, so that none can starve the others. Bounded in total, per
 * peer, and per user of a peer. Thread-safe.
 */
final class RoundRobinQueue<T> {
    private final int maxOfUser;
    private final int maxOfPeer;
    private final int maxInAll;

    /** In these maps, the first one is next. */
    private final Map<String, Map<String, ArrayDeque<T>>> waiting = new LinkedHashMap<>();

    private int size;

    /** For tasks without a user. */
    RoundRobinQueue(int maxOfPeer, int maxInAll) {
        this(maxOfPeer, maxOfPeer, maxInAll);
    }

    RoundRobinQueue(int maxOfUser, int maxOfPeer, int maxInAll) {
        this.maxOfUser = maxOfUser;
        this.maxOfPeer = maxOfPeer;
        this.maxInAll = maxInAll;
    }

    boolean offer(String peer, T task) {
        return offer(peer, "", task);
    }

    /** Returns false if too many wait already. */
    synchronized boolean offer(String peer, String user, T task) {
        Map<String, ArrayDeque<T>> ofPeer = waiting.getOrDefault(peer, new LinkedHashMap<>());
        ArrayDeque<T> ofUser = ofPeer.getOrDefault(user, new ArrayDeque<>(1));
        if (size >= maxInAll
                || ofUser.size() >= maxOfUser
                || ofPeer.values().stream().mapToInt(ArrayDeque::size).sum() >= maxOfPeer) {
            return false;
        }
        ofUser.add(task);
        ofPeer.putIfAbsent(user, ofUser);
        waiting.putIfAbsent(peer, ofPeer);
        size++;
        return true;
    }

    /** Takes the task whose turn it is. */
    synchronized Optional<T> poll() {
        if (waiting.isEmpty()) {
            return Optional.empty();
        }
        Map.Entry<String, Map<String, ArrayDeque<T>>> peer = takeFirst(waiting);
        Map.Entry<String, ArrayDeque<T>> user = takeFirst(peer.getValue());
        T task = user.getValue().remove();
        if (!user.getValue().isEmpty()) {
            peer.getValue().put(user.getKey(), user.getValue()); // behind all others
        }
        if (!peer.getValue().isEmpty()) {
            waiting.put(peer.getKey(), peer.getValue());
        }
        size--;
        return Optional.of(task);
    }

    private static <V> Map.Entry<String, V> takeFirst(Map<String, V> map) {
        Map.Entry<String, V> first = Map.Entry.copyOf(map.entrySet().iterator().next());
        map.remove(first.getKey());
        return first;
    }
}
