package io.corduroy.simulation.node;

import io.corduroy.broker.PartitionMessage;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.function.Consumer;

/**
 * A deliberate bug in the node's disk, input or output, which the checks must detect. The default methods change
 * nothing.
 */
public interface Mutant {

    /** Breaks nothing. */
    Mutant NONE = new Mutant() {};

    /** The disk that a starting process gets. */
    default Storage storage(Storage right) {
        return right;
    }

    /** Intercepts a client's command; may alter it, or respond in the partition's place. */
    default void onCommand(
            ClientFrame.Command command, Consumer<ClientFrame.Command> partition, Consumer<ServerFrame> client) {
        partition.accept(command);
    }

    /** Intercepts a partition's frame; may alter or drop it. */
    default void onFrame(ServerFrame frame, Consumer<ServerFrame> client) {
        client.accept(frame);
    }

    /** Intercepts a message between partitions. */
    default PartitionMessage between(PartitionMessage message) {
        return message;
    }

    /** Whether partitions are notified of links that end without Bye. */
    default boolean hearsOfLostLinks() {
        return true;
    }

    /** Whether a flush is reported as complete before it starts. */
    default boolean confirmsBeforeFlush() {
        return false;
    }
}
