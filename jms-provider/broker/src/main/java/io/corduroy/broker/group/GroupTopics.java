package io.corduroy.broker.group;

import io.corduroy.protocol.group.ConsumerHeartbeat.TopicSize;
import io.corduroy.protocol.group.MemberPartition;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * The topics that a group's members subscribe to or hold partitions of. A log partition does not know the streams of other homes, so
 * heartbeats bring their sizes. None of this is recorded: a new leader begins with the partitions that members hold.
 */
final class GroupTopics {
    /** Below the default heartbeat interval, so that a lone member looks with every heartbeat. */
    static final int FRESH_MS = 4_000;

    private static final int TOPIC_BYTES = 32;
    private static final int PARTITION_BYTES = 24;

    private static final class Entry {
        final BitSet held = new BitSet(0);
        TopicSize size;
        int members;

        /** Partitions of a deleted topic stay held for a while. */
        int mostPartitions;

        long lookedUpMs = Long.MIN_VALUE / 2;
        boolean unreachable;

        Entry(String name) {
            size = TopicSize.missing(name);
        }

        long bytes() {
            return bytesOf(size.name(), members, mostPartitions);
        }
    }

    private final Map<String, Entry> entries = new TreeMap<>();
    private long bytes;

    /** Reserves room for any assignment, because refusing one later would leave partitions unread. */
    private static long bytesOf(String name, int members, int partitions) {
        return members == 0
                ? 0
                : (1L + Math.min(members, partitions)) * (TOPIC_BYTES + name.length())
                        + (long) PARTITION_BYTES * partitions;
    }

    long bytes() {
        return bytes;
    }

    /** By how much {@link #bytes} rises at most if a member that uses some topics subscribes to others, and reports their sizes. */
    long growth(Set<String> used, List<String> wanted, Map<String, TopicSize> found) {
        long growth = 0;
        for (String name : wanted) {
            Entry entry = entries.getOrDefault(name, new Entry(name));
            int partitions = Math.max(
                    entry.mostPartitions, found.getOrDefault(name, entry.size).partitions());
            growth += bytesOf(name, entry.members + (used.contains(name) ? 0 : 1), partitions) - entry.bytes();
        }
        return growth;
    }

    /** Counts a member, with 1, or takes that back, with −1. */
    void count(Set<String> used, int change) {
        for (String name : used) {
            Entry entry = entries.computeIfAbsent(name, Entry::new);
            bytes -= entry.bytes();
            entry.members += change;
            bytes += entry.bytes();
            if (entry.members == 0) {
                entries.remove(name);
            }
        }
    }

    /** Returns whether the topic has changed. A failed look-up changes nothing, or an offline home would revoke healthy partitions. */
    boolean onLookedUp(TopicSize found, long nowMs) {
        Entry entry = entry(found.name());
        entry.lookedUpMs = nowMs;
        entry.unreachable = found.partitions() < 0;
        return !entry.unreachable && learn(found);
    }

    /** Look-ups overtake each other, so under one ID the count only rises. */
    boolean learn(TopicSize found) {
        Entry entry = entry(found.name());
        if (entry.size.id().equals(found.id()) && entry.size.partitions() >= found.partitions()) {
            return false;
        }
        bytes -= entry.bytes();
        entry.size = found;
        entry.mostPartitions = Math.max(entry.mostPartitions, found.partitions());
        bytes += entry.bytes();
        return true;
    }

    /** A topic that is missing may be created by the member's next request. */
    boolean isFresh(String name, long nowMs) {
        Entry entry = entries.get(name);
        return entry != null
                && Math.abs(nowMs - entry.lookedUpMs) < (entry.size.partitions() == 0 ? FRESH_MS / 10 : FRESH_MS);
    }

    TopicSize size(String name) {
        return entry(name).size;
    }

    /** Whatever its topic ID: clients fetch and commit by name too. */
    boolean isHeld(MemberPartition partition) {
        return entry(partition.topic()).held.get(partition.index());
    }

    /** Whether the last look-up found its topic ID. */
    boolean isResolvable(MemberPartition partition) {
        Entry entry = entry(partition.topic());
        return !entry.unreachable && entry.size.id().equals(partition.topicId());
    }

    void setHeld(Collection<MemberPartition> partitions, boolean held) {
        partitions.forEach(each -> entry(each.topic()).held.set(each.index(), held));
    }

    Set<String> names() {
        return entries.keySet();
    }

    private Entry entry(String name) {
        return Objects.requireNonNull(entries.get(name));
    }
}
