package io.corduroy.broker.port;

/**
 * Work that a partition's leader does without a request, such as expiring messages or repeating a query. To add some,
 * implement this interface and add the object to {@code PartitionComponents.leaderTasks}.
 *
 * <p>The tasks run in the order of that list at the end of each turn, once the leader's epoch has started and while its log
 * has room. The partition sets its timer to the earliest of their deadlines.
 */
public interface LeaderTask {

    /** What a task may ask about the partition. */
    interface Conditions {
        /** Whether changed lanes must be written to a checkpoint before more are changed. */
        boolean isPagingBehind();

        /** Whether this replica is certainly still the leader, so that it may deliver messages. */
        boolean mayDispatch();
    }

    /**
     * Does a bounded amount of the work that is due.
     *
     * @return whether more work is ready, so that another turn has to follow without any event
     */
    boolean run(Conditions conditions);

    /**
     * When the task needs a turn even if no event arrives, by the monotonic clock. The default suits a task that can wait for the
     * next maintenance round.
     */
    default long nextDueMs() {
        return Long.MAX_VALUE;
    }
}
