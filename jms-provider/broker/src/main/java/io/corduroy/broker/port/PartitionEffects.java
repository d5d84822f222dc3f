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

/** The effects that the parts of a partition request. {@code PartitionShell} documents the methods of the same names. */
public interface PartitionEffects {

    void submitFlush(LogKind log, FlushTask task);

    void submitRead(LogKind log, ReadTask task);

    void submitCheckpoint(CheckpointTask task);

    void submitMaintenance(LogKind log, MaintenanceTask task);

    void send(ClientInstanceId client, ServerFrame frame);

    int partitionOf(DestinationName destination);

    long servingSinceMs();

    long monotonicMs(long wallClockMs);

    long mirrorKeepBytes();

    boolean isOutOfSpace();

    boolean isSpaceScarce();

    default Map<AdminColumn, String> busyTimes() {
        return Map.of();
    }

    int partitionCount();

    int hashModulus();

    int createdPartitionCount();

    Optional<Forwarder> forwarder();

    /** Fails for every batch if this node has no decoder. */
    KafkaBatchDecoder kafkaDecoder();

    boolean isWritable(ClientInstanceId client);

    /** Whether there is memory for a message or a chunk. If not, the link is reported as writable when it is time to ask again. */
    default boolean hasRoomFor(ClientInstanceId client, int bytes, boolean chunk) {
        return true;
    }

    void continueSoon();

    void pauseCommands(ClientInstanceId client, boolean paused);

    /** Asks the coordinator for the outcome of a transaction. */
    void askOutcome(int to, TransactionName transaction);

    /** Sends the outcome of a transaction to a participant. */
    void tellOutcome(int to, TransactionName transaction, boolean committed);

    /** Acknowledges an outcome to the coordinator. */
    void confirmOutcome(int to, TransactionName transaction);

    /** Sends or acknowledges a version of the access policy. */
    void sendPolicy(int to, long version, String text);

    void backUp(String label, BackupOutcome outcome);

    /** Receives the result of a backup. */
    interface BackupOutcome {
        void done(String location, List<Long> endPositions);

        void failed(String why);
    }
}
