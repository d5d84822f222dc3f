package io.corduroy.broker.destination;

import io.corduroy.broker.port.Effects;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.Spread;

/** Which partition a destination is placed on. */
public final class Placement {
    private static final int SUFFIX_LENGTH = 5;

    private final int partition;
    private final Effects shell;

    public Placement(int partition, Effects shell) {
        this.partition = partition;
        this.shell = shell;
    }

    public boolean isHere(DestinationName name) {
        return shell.partitionOf(name) == partition;
    }

    public int partitionOf(DestinationName name) {
        return shell.partitionOf(name);
    }

    /** Whether a message was routed by another partition count than the queue has. */
    public boolean isGroupElsewhere(DestinationName queue, int partitions, String groupId) {
        return partitions > 1
                && !groupId.isEmpty()
                && shell.partitionCount() > 1
                && Spread.of(partitionOf(queue), partitions, shell.partitionCount())
                                .partitionOfGroup(groupId)
                        != partition;
    }

    /** The queue of a name if it lives here, else the first of NAME.1, NAME.2 … that does: "DLQ", or perhaps "DLQ.4". */
    DestinationName queueHere(String name) {
        DestinationName wanted = new DestinationName(DestinationName.Kind.QUEUE, name);
        return isHere(wanted) ? wanted : numberedQueueHere(name);
    }

    /** The first of NAME.1, NAME.2 … that is placed on this partition. */
    DestinationName numberedQueueHere(String name) {
        String base = name.substring(0, Math.min(name.length(), DestinationName.MAX_NAME_LENGTH - SUFFIX_LENGTH));
        DestinationName wanted = new DestinationName(DestinationName.Kind.QUEUE, base + ".1");
        for (int n = 2; !isHere(wanted); n++) {
            wanted = new DestinationName(DestinationName.Kind.QUEUE, base + "." + n);
        }
        return wanted;
    }
}
