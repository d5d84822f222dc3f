package io.corduroy.broker.port;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs work that involves other partitions. Each callback runs once, with the reason if the work failed. A
 * {@code PartitionShell} runs it on the partition's thread and never within the call.
 */
public interface Forwarder {
    /**
     * Moves messages from an outbox to its target in transactions. May stop before the outbox is empty.
     *
     * @param subscription the address that each message gets as its {@code JMS_OriginalSubscription}; empty for none
     */
    void forward(
            DestinationName outbox, DestinationName target, String subscription, Consumer<Optional<String>> whenEnded);

    /** If a queue no longer extends to the partition, moves its messages from there to its current partitions. */
    void checkQueuePartition(DestinationName queue, int partition, Consumer<Optional<String>> whenEnded);

    /**
     * Reads a destination's settings from its home partition, and cancels any repartitioning or deletion in progress.
     *
     * @param partition the log partition that will hold a new queue or stream partition; an added one first gets the
     *     wildcard subscribers of a topic
     * @param create whether to create a missing destination first
     * @param whenEnded gets no map if the home did not respond, and an empty one if the destination does not exist
     */
    void confirmLayout(
            DestinationName name, int partition, boolean create, Consumer<Optional<Map<String, String>>> whenEnded);

    /** Reads the statistics of the fullest queue partition; empty if the queue is missing or did not respond. */
    void readFullestQueuePartition(DestinationName queue, Consumer<Optional<Map<String, String>>> whenEnded);

    /** Makes one call of an operation to a partition, which may be the caller. */
    void call(int partition, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded);

    /**
     * Deletes a durable subscription on all stream partitions, if the first that has it is on the given log partition.
     * Fails with {@link ErrorCode#SUBSCRIPTION_UNKNOWN} if it is elsewhere, and with
     * {@link ErrorCode#DESTINATION_UNKNOWN} if no operation can reach that stream partition.
     *
     * @param ticket returned as {@link OperationCall#TICKET} with this log partition's steps
     */
    void unsubscribe(AdminRequest deletion, int partition, String ticket, Consumer<Reply> whenEnded);

    /** Creates the missing queue or stream partitions of a destination. */
    void openQueuePartitions(DestinationName name, Consumer<Reply> whenEnded);

    /**
     * The response to a request.
     *
     * @param failure {@link ErrorCode#INTERNAL} if the outcome is unknown
     */
    record Reply(List<Map<String, String>> rows, Optional<ErrorCode> failure, String text) {
        public static Reply of(List<Map<String, String>> rows) {
            return new Reply(rows, Optional.empty(), "");
        }

        public static Reply failed(ErrorCode code, String text) {
            return new Reply(List.of(), Optional.of(code), text);
        }
    }
}
