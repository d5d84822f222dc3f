package io.corduroy.client.engine;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.frame.ServerFrame.Refused;
import io.corduroy.protocol.value.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The server or cluster that a connection belongs to, known by the IDs of its logs. An outdated address can lead to another one, where
 * no consumer would look for this connection's messages. A broker in memory has new logs after each start, so it binds no connection.
 */
final class ClusterIdentity {
    private static final String REFUSAL =
            "the address leads to another installation than before, or to a server that has lost its data."
                    + " To use that one, open a new connection";

    /** Twice as long as a JVM caches a DNS record by default. */
    private static final int OUTDATED_ADDRESS_MS = 60_000;

    /** The addresses that have led elsewhere since the last one that did not. */
    private final Map<String, Long> elsewhereSinceMs = new HashMap<>();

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
        // "cluster recover" replaces only the logs that have no replica left, and refuses earlier clients itself.
        if (image.partitions().stream().anyMatch(this::isOfAnother)
                && image.partitions().stream().noneMatch(this::isOwn)) {
            return false;
        }
        elsewhereSinceMs.clear();
        image.partitions().stream()
                .filter(info -> info.logId() != 0)
                .forEach(info -> logIds.put(info.partition(), info.logId()));
        return true;
    }

    /**
     * The refusal of a link that was not admitted. It ends the connection once all addresses have led elsewhere for a while, even
     * if that may reconnect for ever.
     */
    Refused refusal(String address, List<String> addresses, long nowMs) {
        elsewhereSinceMs.putIfAbsent(address, nowMs);
        boolean lasts = addresses.stream()
                .allMatch(each -> nowMs - elsewhereSinceMs.getOrDefault(each, nowMs) >= OUTDATED_ADDRESS_MS);
        return new Refused(lasts ? ErrorCode.RESTORED : ErrorCode.NOT_LEADER, REFUSAL);
    }

    private boolean isOwn(PartitionInfo info) {
        return Long.valueOf(info.logId()).equals(logIds.get(info.partition()));
    }

    private boolean isOfAnother(PartitionInfo info) {
        return info.logId() != 0 && logIds.getOrDefault(info.partition(), info.logId()) != info.logId();
    }
}
