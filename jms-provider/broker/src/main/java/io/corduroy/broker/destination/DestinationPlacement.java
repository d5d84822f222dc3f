package io.corduroy.broker.destination;

import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.PartitionSet;
import io.corduroy.protocol.destination.QueueLayout;

/** Which partition a destination is placed on. */
public record DestinationPlacement(int partition, PartitionEffects shell) {
    private static final int SUFFIX_LENGTH = 5;

    public boolean isHere(DestinationName name) {
        return partitionOf(name) == partition;
    }

    /** Whether the entry under this name is the one that records the destination's layout. */
    public boolean isHome(DestinationName name) {
        return name.queuePartition() == 0 && isHere(name);
    }

    /** Whether the settings put the named queue or stream partition on this log partition. */
    public boolean holds(DestinationName name, DestinationSettings settings) {
        QueueLayout layout = layoutOf(name, settings);
        return layout.isExplicit()
                ? name.queuePartition() < layout.size() && layout.partitionOf(name.queuePartition()) == partition
                : name.queuePartition() == 0
                        && settings.layout().isEmpty()
                        && name.kind() == DestinationName.Kind.QUEUE;
    }

    public QueueLayout layoutOf(DestinationName name, DestinationSettings settings) {
        return QueueLayout.of(settings.layout(), settings.partitions(), partitionOf(name), shell.hashModulus());
    }

    public int partitionOf(DestinationName name) {
        return name.pinnedPartition() == partition ? partition : shell.partitionOf(name);
    }

    /** Whether a message was routed by another layout than the destination has. */
    public boolean isMisrouted(Destination destination, String groupId) {
        DestinationName name = destination.name();
        int count = destination.settings().partitions();
        boolean byGroup = count > 1 && destination.isQueue() && !groupId.isEmpty();
        if (destination.hasLayout()) {
            return destination.isOnlyLayoutOn(partition)
                    || (byGroup && QueueLayout.queuePartitionOfKey(name, groupId, count) != name.queuePartition());
        }
        return byGroup
                && shell.hashModulus() > 1
                && PartitionSet.of(partitionOf(name), count, shell.hashModulus())
                                .partitionOfGroup(groupId)
                        != partition;
    }

    /** The queue of a name if it lives here, else the first of NAME.1, NAME.2 … that does: "DLQ", or perhaps "DLQ.4". */
    DestinationName queueHere(String name) {
        DestinationName wanted = new DestinationName(DestinationName.Kind.QUEUE, name);
        return isHere(wanted) ? wanted : numberedQueueHere(name);
    }

    /** The name of the inbox of a subscription on this partition. */
    public DestinationName inboxOf(long subscription) {
        return numberedQueueHere(DestinationName.INBOX_PREFIX + subscription);
    }

    /** The first of NAME.1, NAME.2 … that is placed on this partition. */
    DestinationName numberedQueueHere(String name) {
        String base = name.substring(0, Math.min(name.length(), DestinationName.MAX_NAME_LENGTH - SUFFIX_LENGTH));
        // No name hashes to an added partition. A shell that reports no count has the modulus 1 for any number.
        if (partition > shell.hashModulus() && partition <= shell.createdPartitionCount()) {
            return new DestinationName(DestinationName.Kind.QUEUE, base + "@" + partition);
        }
        DestinationName wanted = new DestinationName(DestinationName.Kind.QUEUE, base + ".1");
        for (int n = 2; !isHere(wanted); n++) {
            wanted = new DestinationName(DestinationName.Kind.QUEUE, base + "." + n);
        }
        return wanted;
    }
}
