package io.corduroy.protocol.group;

import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The partitions that a member of Kafka's consumer protocol holds. The collections are never changed.
 *
 * @param epoch rises when it gains partitions, or has confirmed that it gave some up
 * @param held each with the epoch in which the member gained it
 * @param revoking the held ones that it was told to give up
 */
public record MemberAssignment(
        int epoch, int previousEpoch, NavigableMap<MemberPartition, Integer> held, List<MemberPartition> revoking) {
    public static final MemberAssignment NONE = new MemberAssignment(0, 0, Collections.emptyNavigableMap(), List.of());

    /** What the member may keep, in order. */
    public List<MemberPartition> assigned() {
        return List.copyOf(withoutRevoking().keySet());
    }

    /** A copy of {@link #held} that the caller may change. */
    public NavigableMap<MemberPartition, Integer> withoutRevoking() {
        NavigableMap<MemberPartition, Integer> kept = new TreeMap<>(held);
        revoking.forEach(kept::remove);
        return kept;
    }

    /** Whether it has held a partition from an epoch on. */
    public boolean holdsSince(GroupOffset.Key key, int since) {
        MemberPartition first = held.ceilingKey(new MemberPartition(key.topic(), "", 0));
        return first != null
                && held.getOrDefault(
                                new MemberPartition(key.topic(), first.topicId(), key.partition()), Integer.MAX_VALUE)
                        <= since;
    }
}
