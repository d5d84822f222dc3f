package io.corduroy.broker;

import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.transaction.TransactionName;

/**
 * The side effects of a partition. The server runs tasks on threads, and the simulator queues them as events. Both
 * report the result through the {@link PartitionEngine} method named here, on the partition's thread and never from
 * within the call.
 */
public interface PartitionShell extends PartitionEffects {
    /**
     * Sends a message to another partition's leader, which gets it in {@link PartitionEngine#onPartitionMessage}.
     * Messages may be lost, delayed and repeated.
     */
    void toPartition(int partition, PartitionMessage message);

    /** The cluster level of a partition without replicas; see {@link ReplicationStatus#level} for the others. */
    default int standaloneLevel() {
        return ClusterLevel.NEWEST;
    }

    /** Calls {@link PartitionEngine#onTimer} at that time or soon after; an earlier time asked for replaces it. */
    void wakeAt(long timeMs);

    /** Stops or resumes reading from clients: the disk is behind. */
    void pauseCommands(boolean paused);

    /** How many messages are acknowledged, returned or claimed before other clients have their turn. */
    default int messagesPerSlice() {
        return 2_048;
    }

    /** Reports that a disk failure has stopped the partition until the process restarts. */
    void failed(Throwable why);

    @Override
    default void askOutcome(int from, int to, TransactionName transaction) {
        toPartition(to, new PartitionMessage.AskOutcome(from, transaction));
    }

    @Override
    default void tellOutcome(int from, int to, TransactionName transaction, boolean committed) {
        toPartition(to, new PartitionMessage.TellOutcome(from, transaction, committed));
    }

    @Override
    default void confirmOutcome(int from, int to, TransactionName transaction) {
        toPartition(to, new PartitionMessage.ConfirmOutcome(from, transaction));
    }

    @Override
    default void sendPolicy(int from, int to, long version, String text) {
        toPartition(to, new PartitionMessage.Policy(from, version, text));
    }
}
