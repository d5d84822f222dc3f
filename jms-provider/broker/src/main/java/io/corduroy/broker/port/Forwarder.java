package io.corduroy.broker.port;

import io.corduroy.protocol.DestinationName;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Does for a partition what involves other partitions. Each callback runs once, with the reason if the work failed. A
 * {@code PartitionShell} runs it on the partition's thread and never within the call.
 */
public interface Forwarder {
    /** Moves messages from an outbox to its target in transactions. May stop before the outbox is empty. */
    void forward(DestinationName outbox, DestinationName target, Consumer<Optional<String>> whenEnded);

    /** If a queue no longer extends to the partition, moves its messages from there to its current partitions. */
    void checkShare(DestinationName queue, int partition, Consumer<Optional<String>> whenEnded);

    /** Asks a queue's home whether a client's partition count holds, and cancels any change of it that is under way. */
    void confirmLayout(DestinationName queue, String partitions, Consumer<Layout> whenEnded);

    /** What a queue's home says about a partition count. */
    enum Layout {
        CURRENT,
        OUTDATED,
        /** The home did not answer. */
        UNKNOWN
    }
}
