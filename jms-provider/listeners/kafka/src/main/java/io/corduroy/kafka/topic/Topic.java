package io.corduroy.kafka.topic;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.QueueLayout;
import org.apache.kafka.common.Uuid;

/**
 * A stream and the placement of its partitions.
 *
 * @param id the destination ID at its home, which rises when a stream is deleted and created again. Empty while the home is
 *     offline, if the stream got its layout below cluster level 3
 * @param uuid the ID that clients see
 */
public record Topic(String name, String id, QueueLayout layout, Uuid uuid) {

    /**
     * A stream whose home is the log with the given ID. The topic ID consists of values that never change, and that the other
     * partitions know too.
     */
    static Topic of(String name, String id, QueueLayout layout, long homeLogId) {
        long low = layout.isExplicit() && QueueLayout.homeIdIn(layout.id()).isEmpty()
                ? Long.parseLong(layout.id(), 16)
                : (long) name.hashCode() << Integer.SIZE | Integer.parseInt(id); // a restore can repeat destination IDs
        return new Topic(name, id, layout, new Uuid(highBitsOf(homeLogId), low));
    }

    /** Without the sign bit, the text of an ID never begins with a dash, which command lines would take for an option. */
    static long highBitsOf(long homeLogId) {
        return homeLogId & Long.MAX_VALUE;
    }

    /** See {@link LeaderEpochs}. */
    public int firstEpoch() {
        return id.isEmpty() ? LeaderEpochs.NONE : Integer.parseInt(id);
    }

    /** The partitions that clients may use. */
    public int partitionCount() {
        return layout.writable();
    }

    /** The name of a partition in its log partition. */
    public DestinationName queuePartitionName(int partition) {
        return layout.nameOf(new DestinationName(DestinationName.Kind.TOPIC, name), partition);
    }
}
