package io.corduroy.protocol.destination;

import java.util.ArrayList;
import java.util.List;

/**
 * The hashed layout of a destination: the home partition, which holds its settings, and for a partitioned queue the
 * following partitions. Each holds one <em>queue partition</em>. Every node and client computes the same layout.
 *
 * @param partitions home first; at least one
 */
public record PartitionSet(List<Integer> partitions) {

    /** The maximum number of queue partitions of a destination. */
    public static final int MOST = 64;

    public PartitionSet {
        partitions = List.copyOf(partitions);
        if (partitions.isEmpty()) {
            throw new IllegalArgumentException("a destination requires at least one partition");
        }
    }

    /**
     * Computes the layout.
     *
     * @param home the first partition, from 1
     * @param wanted the requested number of queue partitions, capped at the partition count
     * @param partitionCount the number of log partitions
     */
    public static PartitionSet of(int home, int wanted, int partitionCount) {
        List<Integer> partitions = new ArrayList<>();
        for (int i = 0; i < Math.max(1, Math.min(wanted, partitionCount)); i++) {
            partitions.add(1 + (home - 1 + i) % partitionCount);
        }
        return new PartitionSet(partitions);
    }

    /** The number of partitions. */
    public int size() {
        return partitions.size();
    }

    /** The partition of a message group (JMSXGroupID), the same for all producers. */
    public int partitionOfGroup(String groupId) {
        return partitions.get(QueueLayout.queuePartitionOfQueueKey(groupId, size()));
    }
}
