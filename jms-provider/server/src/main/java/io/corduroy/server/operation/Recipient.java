package io.corduroy.server.operation;

import io.corduroy.protocol.destination.QueueLayout;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recipient of one request of an operation.
 *
 * @param address which of a destination's queue partitions on the partition is meant; empty if there can be only one
 */
record Recipient(int partition, String address) {

    static Recipient on(int partition) {
        return new Recipient(partition, "");
    }

    Map<String, String> addressed(Map<String, String> arguments) {
        Map<String, String> all = new TreeMap<>(arguments);
        if (!address.isEmpty()) {
            all.put(QueueLayout.QUEUE_PARTITION_ARGUMENT, address);
        }
        return all;
    }
}
