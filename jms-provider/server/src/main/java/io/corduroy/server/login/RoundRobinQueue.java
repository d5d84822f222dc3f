package io.corduroy.server.login;

import io.corduroy.broker.collection.FairQueue;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A queue that serves peers round-robin, and so the users of each peer, so that none can starve the others. Bounded in total, per
 * peer, and per user of a peer. Thread-safe.
 */
final class RoundRobinQueue<T> {
    private final int maxOfUser;
    private final int maxOfPeer;
    private final int maxInAll;

    /** Has a peer's name once for each of its tasks. */
    private final FairQueue<String> peers = new FairQueue<>();

    private final Map<String, FairQueue<T>> byPeer = new HashMap<>();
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
        FairQueue<T> ofPeer = byPeer.getOrDefault(peer, new FairQueue<>());
        if (size >= maxInAll || ofPeer.sizeOf(user) >= maxOfUser || peers.sizeOf(peer) >= maxOfPeer) {
            return false;
        }
        ofPeer.add(user, task);
        byPeer.put(peer, ofPeer);
        peers.add(peer, peer);
        size++;
        return true;
    }

    /** Takes the task whose turn it is. */
    synchronized Optional<T> poll() {
        if (peers.isEmpty()) {
            return Optional.empty();
        }
        String peer = peers.remove();
        FairQueue<T> ofPeer = Objects.requireNonNull(peers.sizeOf(peer) == 0 ? byPeer.remove(peer) : byPeer.get(peer));
        size--;
        return Optional.of(ofPeer.remove());
    }
}
