package io.corduroy.broker.replay;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.log.PartitionLog;

/** Rewind, fork and trace on the leader of a partition. */
public final class ReplayService {
    private final LogWork work;
    private final ReplayRunner runner;

    public ReplayService(
            PartitionState state, Journal journal, Dispatcher dispatcher, DeliveryPort port, PartitionLog log) {
        work = new LogWork(state, journal, dispatcher, port, log);
        runner = new ReplayRunner(work);
        state.traceIndex().zones().watch(log::segments);
    }

    /**
     * Does one step; returns whether there is more to do at once.
     *
     * @param pagingBehind whether changed lanes wait for a checkpoint before they can leave the memory
     */
    public boolean run(boolean pagingBehind) {
        if (!pagingBehind) {
            runner.run();
        }
        return work.run();
    }
}
