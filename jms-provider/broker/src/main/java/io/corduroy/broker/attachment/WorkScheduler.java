package io.corduroy.broker.attachment;

import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Gives the {@link WorkQueue}s of a partition their turns. A queue continues once the records of its last slice are applied,
 * so applying them is sliced too, and the records of other clients get in between.
 */
public final class WorkScheduler {
    final int sliceSize;
    final Tuning tuning;
    long maxRetainedBytes;

    /** What remains of this turn's allowance. */
    int left;

    long retainedBytes;
    boolean stopped;

    private final Consumer<Runnable> whenApplied;
    private final Set<WorkQueue> busy = new LinkedHashSet<>();

    /** Ready, or waiting for the log. */
    private final Set<WorkQueue> scheduled = new LinkedHashSet<>();

    private final ArrayDeque<WorkQueue> ready = new ArrayDeque<>();

    /**
     * Creates a scheduler.
     *
     * @param sliceSize how many messages the commands of one turn may handle, and how many the queued steps may
     * @param memoryBytes the partition's heap budget
     * @param whenApplied runs a task when everything appended so far is applied
     */
    public WorkScheduler(int sliceSize, long memoryBytes, Consumer<Runnable> whenApplied, Tuning tuning) {
        this.tuning = tuning;
        this.sliceSize = sliceSize;
        this.left = sliceSize;
        this.whenApplied = whenApplied;
        resize(memoryBytes);
    }

    /** Fits the memory of queued steps to the partition's heap budget. */
    public void resize(long memoryBytes) {
        maxRetainedBytes = (long) ((double) memoryBytes * tuning.get(Threshold.WORK_BYTES_PER_MIB) / (1 << 20));
    }

    /** Creates a queue. Its listener is called when steps are left for later turns, and when they are done. */
    public WorkQueue newQueue(Consumer<Boolean> onBusy) {
        return new WorkQueue(this, onBusy);
    }

    void onBusy(WorkQueue queue) {
        busy.add(queue);
        if (scheduled.add(queue)) {
            whenApplied.accept(() -> ready.add(queue));
        }
    }

    void onIdle(WorkQueue queue, List<SubscriptionDelivery> paused) {
        busy.remove(queue);
        if (!paused.isEmpty()) {
            whenApplied.accept(() -> paused.forEach(SubscriptionDelivery::resume));
        }
    }

    /** Continues the queues that are ready, and renews the allowance for the next turn. */
    public void run() {
        left = sliceSize;
        for (int count = ready.size(); count > 0 && left > 0; count--) {
            WorkQueue queue = ready.remove();
            queue.run();
            scheduled.remove(queue);
            if (!queue.isIdle()) {
                onBusy(queue);
            }
        }
        left = sliceSize;
    }

    /** Whether a queue is ready to run. */
    public boolean hasReady() {
        return !ready.isEmpty();
    }

    /** Runs all remaining steps within this call. Returns whether there were any. */
    public boolean finishAll() {
        List<WorkQueue> all = List.copyOf(busy);
        all.forEach(WorkQueue::finish);
        return !all.isEmpty();
    }

    /**
     * Finishes all work and stops slicing: after a planned end of the epoch, the next leader relies on whole requests.
     */
    public void stop() {
        stopped = true;
        finishAll();
    }
}
