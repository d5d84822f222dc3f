package io.corduroy.client.receive;

import io.corduroy.client.engine.Delivery;
import io.corduroy.protocol.value.LaneRange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The message groups (JMSXGroupID) that application server sessions are processing. Later messages of such a group
 * wait, so that one session at a time processes it in order. Guarded by the connection consumer's lock.
 */
public final class ActiveGroups {

    private record Place(int lane, long sequence) {}

    private final Map<Place, String> groups = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();

    public boolean isFree(Delivery delivery) {
        return counts.isEmpty()
                || delivery.groupId().map(group -> !counts.containsKey(group)).orElse(true);
    }

    public void add(Delivery delivery) {
        Optional<String> group = delivery.groupId();
        if (group.isPresent()) {
            groups.put(new Place(delivery.lane(), delivery.sequence()), group.get());
            counts.merge(group.get(), 1, Integer::sum);
        }
    }

    /** Ignores messages that have no group or were already removed. */
    public void remove(LaneRange range) {
        for (long s = range.firstSequence(); s <= range.lastSequence() && !groups.isEmpty(); s++) {
            String group = groups.remove(new Place(range.lane(), s));
            if (group != null) {
                free(group);
            }
        }
    }

    /** Keeps the groups of these messages busy, even if the messages are settled, until each returned one is {@link #free}d. */
    public List<String> hold(List<Delivery> batch) {
        List<String> held =
                batch.stream().flatMap(each -> each.groupId().stream()).toList();
        held.forEach(group -> counts.merge(group, 1, Integer::sum));
        return held;
    }

    public void free(String group) {
        counts.computeIfPresent(group, (name, count) -> count == 1 ? null : count - 1);
    }
}
