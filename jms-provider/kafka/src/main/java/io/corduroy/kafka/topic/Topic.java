package io.corduroy.kafka.topic;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ShareLayout;

/**
 * A stream and the placement of its partitions.
 *
 * @param id tells it from a deleted stream of the same name
 */
public record Topic(String name, String id, ShareLayout layout) {

    /** The partitions that clients may use. */
    public int partitionCount() {
        return layout.writable();
    }

    /** The name of a partition in its log partition. */
    public DestinationName shareName(int partition) {
        return layout.nameOf(new DestinationName(DestinationName.Kind.TOPIC, name), partition);
    }
}
