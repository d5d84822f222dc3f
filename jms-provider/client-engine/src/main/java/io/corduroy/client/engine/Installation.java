package io.corduroy.client.engine;

import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.MetadataImage.PartitionInfo;
import java.util.HashMap;
import java.util.Map;

/**
 * The server or cluster that a connection belongs to, known by the IDs of its logs. An outdated address can lead to another one, where
 * no consumer would look for this connection's messages. A broker in memory has new logs after each start, so it binds no connection.
 */
final class Installation {
    static final String REFUSAL =
            "the address leads to another installation than before, or to a server that has lost its data."
                    + " To use that one, open a new connection";

    /** By partition; an image names none while a partition has no first leader. */
    private final Map<Integer, Long> logIds = new HashMap<>();

    private boolean inMemory;

    /** Remembers the image that a node has welcomed the client with, and returns false if it is of another installation. */
    boolean admit(MetadataImage image, boolean nodeIsInMemory) {
        if (inMemory || logIds.isEmpty()) {
            logIds.clear();
            inMemory = nodeIsInMemory;
        }
        return admit(image);
    }

    /** The same for a later image. */
    boolean admit(MetadataImage image) {
        if (inMemory) {
            return true;
        }
        if (image.partitions().stream().anyMatch(this::isOfAnother)) {
            return false;
        }
        image.partitions().stream()
                .filter(info -> info.logId() != 0)
                .forEach(info -> logIds.put(info.partition(), info.logId()));
        return true;
    }

    private boolean isOfAnother(PartitionInfo info) {
        return info.logId() != 0 && logIds.getOrDefault(info.partition(), info.logId()) != info.logId();
    }
}
