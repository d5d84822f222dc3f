package io.corduroy.server.cluster;

import io.corduroy.server.health.IsolationNotice;
import io.corduroy.server.health.ProblemKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Tracks which nodes this one hears, and decides whether it is cut off from its cluster. Any thread. */
final class QuorumContact {
    /** Every node sends a note at least twice a second. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(2);

    private final int node;
    private final long startMs;
    private final Map<Integer, Long> heardNs = new ConcurrentHashMap<>();
    private final AtomicLong newestStoredMs = new AtomicLong();
    /** When the metadata leader was last known, or else the start. */
    private volatile long leaderNs;

    private volatile boolean hadLeader;
    private volatile boolean removed;

    QuorumContact(int node, long nowMs, long nowNs) {
        this.node = node;
        startMs = nowMs;
        leaderNs = nowNs;
    }

    void onHeard(int from, long nowNs) {
        heardNs.put(from, nowNs);
    }

    void onLeaderKnown(long nowNs) {
        leaderNs = nowNs;
        hadLeader = true;
    }

    /** A log on this node's disk has a batch with this time. */
    void onStored(long timeMs) {
        newestStoredMs.accumulateAndGet(timeMs, Math::max);
    }

    void onRemoved() {
        removed = true;
    }

    boolean hears(int other, long nowNs) {
        Long lastNs = heardNs.get(other);
        return other == node || (lastNs != null && nowNs - lastNs < SILENCE_NS);
    }

    /** The nodes that have sent a note lately, as a new set. */
    Set<Integer> heard(long nowNs) {
        Set<Integer> nodes = new TreeSet<>(heardNs.keySet());
        nodes.removeIf(other -> !hears(other, nowNs));
        return nodes;
    }

    /** Empty while there is a metadata leader, or enough of its voters to elect one. */
    Optional<IsolationNotice> isolation(List<Integer> voters, long nowNs) {
        if (!removed && nowNs - leaderNs < SILENCE_NS) {
            return Optional.empty();
        }
        long storedMs = newestStoredMs.get();
        long ageMs = TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNs - leaderNs))
                + (hadLeader || storedMs == 0 ? 0 : Math.max(0, startMs - storedMs));
        if (removed) {
            return Optional.of(new IsolationNotice(
                    ProblemKind.NODE_REMOVED, ageMs, IsolationNotice.REMOVED + " by \"corduroy cluster leave\""));
        }
        List<Integer> missing =
                voters.stream().filter(voter -> !hears(voter, nowNs)).toList();
        if (missing.isEmpty() || 2 * missing.size() < voters.size()) {
            return Optional.empty();
        }
        String bound = hadLeader ? "" : storedMs == 0 ? "at least " : "up to ";
        return Optional.of(new IsolationNotice(
                ProblemKind.NO_QUORUM,
                ageMs,
                IsolationNotice.NO_QUORUM + ": nodes " + missing + " do not respond, and what it knows is " + bound
                        + textOf(ageMs) + " old"));
    }

    private static String textOf(long ms) {
        long seconds = ms / 1_000;
        return seconds < 120 ? seconds + " s" : seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }
}
