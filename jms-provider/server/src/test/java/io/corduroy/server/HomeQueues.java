package io.corduroy.server;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import java.util.stream.Stream;

/** Names for tests that address partitions directly: a partition creates only the queues whose home it is. */
final class HomeQueues {
    private HomeQueues() {}

    static DestinationName on(int partition, int partitions, String prefix) {
        return Stream.iterate(prefix, name -> name + "x")
                .map(name -> new DestinationName(DestinationName.Kind.QUEUE, name))
                .filter(name -> MetadataImage.partitionOf(name, partitions) == partition)
                .findFirst()
                .orElseThrow();
    }
}
