package io.corduroy.metadata;

import io.corduroy.metadata.MetadataRecord.Grown;
import io.corduroy.metadata.MetadataRecord.Listens;
import io.corduroy.metadata.MetadataRecord.NodeLeft;
import io.corduroy.metadata.MetadataRecord.ReplicationFactor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * The metadata that exists from cluster level 2. Immutable.
 *
 * @param counts empty until partitions are added
 * @param replicationFactor empty until an administrator sets it
 * @param listeners by node, the address of each additional listener
 */
public record ClusterSettings(
        Optional<PartitionCounts> counts, OptionalInt replicationFactor, Map<Integer, Map<String, String>> listeners) {
    /** Nothing is set. */
    public static final ClusterSettings NONE = new ClusterSettings(Optional.empty(), OptionalInt.empty(), Map.of());

    public ClusterSettings {
        listeners = Map.copyOf(listeners);
    }

    /** The addresses of a node's additional listeners, by listener name. */
    public Map<String, String> listenersOf(int node) {
        return listeners.getOrDefault(node, Map.of());
    }

    ClusterSettings with(MetadataRecord record) {
        if (record instanceof Grown grown) {
            return new ClusterSettings(
                    Optional.of(counts.orElse(grown.counts()).merge(grown.counts())), replicationFactor, listeners);
        } else if (record instanceof ReplicationFactor set) {
            return new ClusterSettings(counts, OptionalInt.of(set.factor()), listeners);
        } else if (record instanceof Listens listens) {
            return withListeners(listens.node(), listens.addresses());
        } else if (record instanceof NodeLeft left) {
            return withListeners(left.node(), Map.of());
        }
        return this;
    }

    private ClusterSettings withListeners(int node, Map<String, String> addresses) {
        Map<Integer, Map<String, String>> changed = new TreeMap<>(listeners);
        changed.put(node, addresses);
        changed.values().removeIf(Map::isEmpty);
        return new ClusterSettings(counts, replicationFactor, changed);
    }

    /** The records for a checkpoint. */
    List<MetadataRecord> records() {
        List<MetadataRecord> records = new ArrayList<>();
        counts.ifPresent(known -> records.add(new Grown(known)));
        replicationFactor.ifPresent(factor -> records.add(new ReplicationFactor(factor)));
        new TreeMap<>(listeners).forEach((node, addresses) -> records.add(new Listens(node, addresses)));
        return records;
    }
}
