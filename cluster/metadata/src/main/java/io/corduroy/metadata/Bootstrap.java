package io.corduroy.metadata;

import io.corduroy.metadata.MetadataRecord.Founded;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.replication.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The first records of a new cluster. A node knows only its own zone, so once any node is known to have one, the records
 * wait until all initial nodes have reported theirs.
 */
final class Bootstrap {
    private final long clusterId;
    private final List<Integer> nodes;
    private final Map<Integer, List<Integer>> withoutZones;
    private final Map<Integer, String> reported = new TreeMap<>();

    /**
     * @param first the initial membership of partition 0
     * @param withoutZones the assignment of the other partitions if no node has a zone
     */
    Bootstrap(long clusterId, Membership first, Map<Integer, List<Integer>> withoutZones) {
        this.clusterId = clusterId;
        this.withoutZones = new TreeMap<>(withoutZones);
        nodes = Stream.concat(first.voters().stream(), first.learners().stream())
                .sorted()
                .toList();
    }

    /** Notes a node's zone, which is empty if it has none. */
    void onZone(int node, String zone) {
        if (nodes.contains(node)) {
            reported.put(node, zone);
        }
    }

    /** The nodes that must report before {@link #records} is called. */
    List<Integer> awaited() {
        return zones().areConfigured()
                ? nodes.stream().filter(node -> !reported.containsKey(node)).toList()
                : List.of();
    }

    List<MetadataRecord> records() {
        Map<Integer, List<Integer>> placement =
                zones().areConfigured() ? ReplicaPlacement.spread(withoutZones.size(), nodes, zones()) : withoutZones;
        List<MetadataRecord> records = new ArrayList<>(List.of(new Founded(clusterId)));
        placement.forEach((partition, replicas) -> records.add(new Placed(partition, replicas)));
        return records;
    }

    private Zones zones() {
        return new Zones(reported, "");
    }
}
