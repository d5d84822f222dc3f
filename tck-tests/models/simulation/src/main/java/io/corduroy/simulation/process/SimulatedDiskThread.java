package io.corduroy.simulation.process;

import io.corduroy.server.partition.DiskTasks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** A simulated disk thread or pool. A task takes time, and its results become visible when it completes. */
public final class SimulatedDiskThread implements DiskTasks {

    private final SimulatedProcess process;
    private final boolean alone;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private List<Runnable> outcomes = new ArrayList<>();
    private boolean busy;

    /**
     * @param alone whether it is a single thread, which runs tasks serially
     */
    SimulatedDiskThread(SimulatedProcess process, boolean alone) {
        this.process = process;
        this.alone = alone;
    }

    @Override
    public void submit(Runnable task) {
        waiting.add(task);
        if (!busy) {
            begin();
        }
    }

    private void begin() {
        busy = alone;
        Runnable task = waiting.remove();
        process.afterDiskCall(this, () -> {
            process.runOnDisk(this, task);
            List<Runnable> told = outcomes;
            outcomes = new ArrayList<>();
            process.afterDiskCall(this, () -> end(told));
        });
    }

    private void end(List<Runnable> told) {
        told.forEach(Runnable::run);
        busy = false;
        if (!waiting.isEmpty()) {
            begin();
        }
    }

    /** Defers a result of the running task until the task completes. */
    void tell(Runnable outcome) {
        outcomes.add(outcome);
    }

    @Override
    public void close() {
        throw new UnsupportedOperationException("simulated processes die");
    }
}
