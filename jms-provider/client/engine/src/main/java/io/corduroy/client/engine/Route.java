package io.corduroy.client.engine;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.message.DuplicateDetection;
import java.nio.ByteBuffer;

/**
 * Routes a session's messages to a destination. Grouped messages are routed by group ID. The others all go to one
 * queue partition, which keeps their send order (Jakarta Messaging 3.1, 6.2.9).
 *
 * @param partitionSet the log partitions of the destination
 * @param own the one that this session sends to
 * @param ownQueuePartition the queue partition on {@code own} that this session sends to
 * @param explicit whether queue partitions are addressed by number; see {@link QueueLayout}
 */
public record Route(PartitionSet partitionSet, int own, int ownQueuePartition, boolean explicit) {

    /**
     * Where one message goes.
     *
     * @param destination the name for the {@link SendRequest}, which includes the queue partition
     * @param partition the log partition
     */
    public record Target(DestinationName destination, int partition) {}

    /** The same route for a session that sends to another queue partition. */
    public Route withOwnQueuePartition(int queuePartition) {
        return new Route(partitionSet, partitionSet.partitions().get(queuePartition), queuePartition, explicit);
    }

    /** The target for a message without a duplicate ID. */
    public Target targetFor(DestinationName name, String groupId) {
        return targetOf(
                name,
                groupId.isEmpty() || !isPartitioned()
                        ? ownQueuePartition
                        : QueueLayout.queuePartitionOfKey(name, groupId, partitionSet.size()));
    }

    /** The target for any message. Ungrouped ones with a duplicate ID all go to the first queue partition. */
    public Target targetFor(DestinationName name, String groupId, ByteBuffer message) {
        return isPartitioned() && groupId.isEmpty() && DuplicateDetection.idOf(message) != null
                ? targetOf(name, 0)
                : targetFor(name, groupId);
    }

    /** The target for a queue partition that the sender has chosen. */
    public Target targetOf(DestinationName name, int queuePartition) {
        return new Target(
                name.withQueuePartition(explicit ? queuePartition : 0),
                partitionSet.partitions().get(queuePartition));
    }

    /** Whether this is a route to a topic that a partition may hand over to log partition 1. */
    public boolean mayLeave(DestinationName name, int partition) {
        return name.kind() == DestinationName.Kind.TOPIC && !explicit && own == partition;
    }

    /** Whether the destination has several queue partitions. */
    public boolean isPartitioned() {
        return partitionSet.size() > 1;
    }
}
