package io.corduroy.broker.replay;

import io.corduroy.broker.delivery.DeliveryPort;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Runs tasks that read much of the log, a step per turn, so that clients do not wait for them. */
final class LogWork {
    final PartitionState state;
    final Journal journal;
    final Dispatcher dispatcher;
    final DeliveryPort port;
    final PartitionLog log;
    private final ArrayDeque<Runnable> ready = new ArrayDeque<>();

    LogWork(PartitionState state, Journal journal, Dispatcher dispatcher, DeliveryPort port, PartitionLog log) {
        this.state = state;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.port = port;
        this.log = log;
    }

    void later(Runnable step) {
        ready.add(step);
    }

    /** Returns whether another step is ready. */
    boolean run() {
        Runnable step = ready.poll();
        if (step != null) {
            step.run();
        }
        return !ready.isEmpty();
    }

    /** A batch of the durable log; null if it has to be read, after which {@code retry} runs. */
    @Nullable
    RecordBatch batchAt(long position, Runnable retry) {
        RecordBatch batch = port.cached(0, position);
        if (batch == null) {
            dispatcher.awaitRead(() -> later(retry), 0, position);
        }
        return batch;
    }
}
