package io.corduroy.broker.record;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.TopicPattern;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Makes a copy of a site's only log one of several partitions. The placement rules here are part of the format.
 *
 * @param partition which one this copy becomes
 * @param count the new hash modulus
 * @param position the end of the log that was copied
 */
public record SplitRecord(int partition, int count, long position) {
    /** Of a log that was never split. */
    public static final SplitRecord NONE = new SplitRecord(0, 1, 0);

    /** Reads the body of a record or checkpoint item. */
    public static SplitRecord read(ByteBuffer in) {
        SplitRecord split = new SplitRecord(Varints.getInt(in), Varints.getInt(in), Varints.get(in));
        if (split.partition < 1 || split.partition > split.count) {
            throw new MalformedRecordException("a split into partition " + split.partition + " of " + split.count);
        }
        return split;
    }

    public boolean isHomeOf(DestinationName name) {
        return MetadataImage.partitionOf(name, count) == partition;
    }

    /** Whether this partition keeps the messages of a destination, or of one of its queue or stream partitions. */
    public boolean keepsMessages(DestinationName name, DestinationSettings settings) {
        if (TopicPattern.of(name).isPresent()) {
            return partition == QueueLayout.GATHERING_PARTITION;
        }
        List<Integer> layout = QueueLayout.partitionsIn(settings.layout());
        return name.queuePartition() < layout.size()
                ? layout.get(name.queuePartition()) == partition
                : isHomeOf(name) && !name.isOutbox();
    }

    /** Every partition has the subscriptions of a pattern. */
    public boolean keepsSubscriptions(DestinationName name, DestinationSettings settings) {
        return keepsMessages(name, settings) || TopicPattern.of(name).isPresent();
    }

    /** A home keeps the ID and the layout in any case. Outboxes are empty, and are created again under other names. */
    public boolean keepsEntry(DestinationName name, DestinationSettings settings) {
        return keepsSubscriptions(name, settings) || (name.queuePartition() == 0 && isHomeOf(name) && !name.isOutbox());
    }
}
