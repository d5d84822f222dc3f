package io.corduroy.broker.port;

import io.corduroy.broker.state.transaction.TransactionName;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.FlushTask;
import io.corduroy.log.MaintenanceTask;
import io.corduroy.log.ReadTask;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.value.ClientInstanceId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The part of {@code PartitionShell} that the components of a partition use. The {@code on…} methods named here are those of
 * {@code PartitionEngine}.
 */
public interface PartitionEffects {
    /** Runs a flush: {@code onFlushed} or {@code onFlushFailed}. One per log at a time. */
    void submitFlush(LogKind log, FlushTask task);

    /** Runs a read: {@code onRead} or {@code onReadFailed}. */
    void submitRead(LogKind log, ReadTask task);

    /** Writes a checkpoint in the background: {@code onCheckpointed}. */
    void submitCheckpoint(CheckpointTask task);

    /** Runs maintenance in the background: {@code onMaintained}. */
    void submitMaintenance(LogKind log, MaintenanceTask task);

    /** Sends a frame to a connected client. Payloads are shared with the log and stay valid. */
    void send(ClientInstanceId client, ServerFrame frame);

    /** The partition that a destination is placed on; never changes. */
    int partitionOf(DestinationName destination);

    /** When the node finished starting, so that clients could reconnect; {@link Long#MAX_VALUE} until then. */
    default long servingSinceMs() {
        return Long.MIN_VALUE;
    }

    /**
     * The present time on a clock that is never set, and whose zero is at least a day ago. Every time of the shell is on
     * that clock. The default suits a wall clock that is simulated and never set.
     */
    default long monotonicMs(long wallClockMs) {
        return wallClockMs;
    }

    /** Whether any log on this node's disk is out of space. Every partition then frees what it can. */
    default boolean isOutOfSpace() {
        return false;
    }

    /** Whether little of this node's disk is free. Every partition then deletes its dead segments without delay. */
    default boolean isSpaceScarce() {
        return false;
    }

    /** The cells of {@code node.stat} that only the shell can measure. */
    default Map<AdminColumn, String> busyTimes() {
        return Map.of();
    }

    /** How far a mirror may be behind and still have the log kept for it; 0 while the disk is full. */
    default long mirrorKeepBytes() {
        return 0;
    }

    /** The number of active partitions: those that clients see and that may hold destinations. It only grows. */
    default int partitionCount() {
        return 1;
    }

    /** The original partition count, by which names are hashed; never changes. */
    default int hashModulus() {
        return partitionCount();
    }

    /** The number of partitions, including added ones that are not active yet. */
    default int createdPartitionCount() {
        return partitionCount();
    }

    /** Carries messages to other partitions; empty if this shell cannot. */
    default Optional<Forwarder> forwarder() {
        return Optional.empty();
    }

    /** Decodes stored Kafka batches; empty if this shell cannot. Called only once the log has had some. */
    default Optional<KafkaBatchDecoder> kafkaDecoder() {
        return Optional.empty();
    }

    /** Whether the client's link takes deliveries now; if not, {@code onWritable} follows. */
    boolean isWritable(ClientInstanceId client);

    /** Whether there is memory for a message or a chunk. If not, the link is reported as writable when it is time to ask again. */
    default boolean hasRoomFor(ClientInstanceId client, int bytes, boolean chunk) {
        return true;
    }

    /** Requests another {@code onTurnEnd} after the pending events. */
    void continueSoon();

    /** Stops or resumes reading from one client, which writes too fast or has work in slices. Commands that still arrive are queued. */
    default void pauseCommands(ClientInstanceId client, boolean paused) {}

    /** Asks the coordinator for the outcome of a transaction. */
    void askOutcome(int from, int to, TransactionName transaction);

    /** Sends the outcome of a transaction to a participant. */
    void tellOutcome(int from, int to, TransactionName transaction, boolean committed);

    /** Acknowledges an outcome to the coordinator. */
    void confirmOutcome(int from, int to, TransactionName transaction);

    /** Sends or acknowledges a version of the access policy. */
    void sendPolicy(int from, int to, long version, String text);

    /**
     * Writes a consistent online backup of this node's partitions into a new directory.
     *
     * @param label name of the directory
     * @param outcome notified of completion or failure
     */
    default void backUp(String label, BackupOutcome outcome) {
        outcome.failed("this node has no disk to write a backup to");
    }

    /** Receives the result of a backup. */
    interface BackupOutcome {
        /** Reports the backup's location and each partition's end position, partition 1 first. */
        void done(String location, List<Long> endPositions);

        /** Reports a failure, in words for an operator. */
        void failed(String why);
    }
}
