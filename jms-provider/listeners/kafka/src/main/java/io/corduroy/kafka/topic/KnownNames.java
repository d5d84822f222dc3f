package io.corduroy.kafka.topic;

import io.corduroy.kafka.api.Call;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.server.heap.Heap;
import io.corduroy.server.heap.HeapLimit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;

/** The names of the topics that this node has looked up, by home and ID. They may have been deleted since. Any thread. */
final class KnownNames {

    private static final int ENTRY_BYTES = 400;

    private final Map<Long, Map<Uuid, String>> byHome = new ConcurrentHashMap<>();

    private final long maxEntries;

    private KnownNames(Heap heap) {
        maxEntries = heap.bytes(HeapLimit.KAFKA_TOPIC_NAMES) / ENTRY_BYTES;
    }

    static KnownNames of(Call call) {
        return call.listener()
                .get(KnownNames.class, () -> new KnownNames(call.listener().heap()));
    }

    void add(Topic topic) {
        Map<Uuid, String> names =
                byHome.computeIfAbsent(topic.uuid().getMostSignificantBits(), home -> new ConcurrentHashMap<>());
        if (names.size() > maxEntries / Math.max(1, byHome.size())) {
            names.clear();
        }
        names.put(topic.uuid(), topic.name());
    }

    void remove(Topic topic) {
        onHome(topic.uuid().getMostSignificantBits()).remove(topic.uuid());
    }

    /** Forgets the topics of a home that are not in its complete list. */
    void retain(MetadataImage image, int home, List<Topic> all) {
        Set<Uuid> ids = all.stream().map(Topic::uuid).collect(Collectors.toSet());
        withLogIdOf(image, home)
                .entrySet()
                .removeIf(each -> !ids.contains(each.getKey())
                        && image.partitionOf(TopicResolver.destination(each.getValue())) == home);
    }

    Optional<String> nameOf(Uuid id) {
        return Optional.ofNullable(onHome(id.getMostSignificantBits()).get(id));
    }

    Collection<String> namesOn(MetadataImage image, int home) {
        return withLogIdOf(image, home).values().stream()
                .filter(name -> image.partitionOf(TopicResolver.destination(name)) == home)
                .toList();
    }

    /** The logs of a split share their ID. */
    private Map<Uuid, String> withLogIdOf(MetadataImage image, int home) {
        return onHome(Topic.highBitsOf(image.partitions().get(home - 1).logId()));
    }

    private Map<Uuid, String> onHome(long highBits) {
        Map<Uuid, String> names = byHome.get(highBits);
        return names == null ? new HashMap<>() : names;
    }
}
