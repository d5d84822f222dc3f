package io.corduroy.broker.attachment;

import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.tuning.Threshold;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The unfinished part of a request that concerns many messages. A step runs within the call that adds it, unless an earlier
 * one is unfinished or the turn's allowance is spent. The steps that a step adds come before those that follow it, so
 * the order is always that of nested calls. See {@code decisions/0070-slices.md}.
 */
public final class WorkQueue {
    private final WorkScheduler scheduler;
    private final Consumer<Boolean> onPause;
    private final Set<SubscriptionDelivery> paused = new LinkedHashSet<>(0);
    private final List<Runnable> whenIdle = new ArrayList<>(0);

    /** While a step runs, only the steps that it has added. */
    private ArrayDeque<BooleanSupplier> steps = new ArrayDeque<>(0);

    private int depth;
    private boolean busy;
    private boolean paced;
    private boolean unlimited;
    private long retainedBytes;

    /** @param onPause stops or resumes reading the client's requests */
    WorkQueue(WorkScheduler scheduler, Consumer<Boolean> onPause) {
        this.scheduler = scheduler;
        this.onPause = onPause;
    }

    public boolean isIdle() {
        return !busy;
    }

    /** Stops reading the client's requests even while no step is left, or undoes that. */
    public void pace(boolean pause) {
        if (pause != paced) {
            paced = pause;
            onPause.accept(busy || paced);
        }
    }

    /** The most messages or ranges that a step may handle. */
    public int sliceSize() {
        return scheduler.sliceSize;
    }

    /** How many messages or ranges the running step may handle; at least 1. */
    public int allowance() {
        return isUnlimited() ? scheduler.sliceSize : Math.max(1, scheduler.left);
    }

    /** The running step has handled so many messages or ranges. */
    public void spend(int amount) {
        scheduler.left = Math.max(0, scheduler.left - amount);
    }

    private boolean isUnlimited() {
        return unlimited || scheduler.stopped;
    }

    private boolean hasAllowance() {
        return isUnlimited() || scheduler.left > 0;
    }

    /** Adds a step. */
    public void then(Runnable step) {
        repeat(() -> {
            step.run();
            return true;
        });
    }

    /** Adds a step that is repeated until it returns true. When it returns false, it must have spent some allowance. */
    public void repeat(BooleanSupplier step) {
        while (steps.isEmpty() && hasAllowance()) {
            if (step.getAsBoolean()) {
                return;
            }
        }
        steps.add(step);
        if (!busy) {
            busy = true;
            onPause.accept(true);
            scheduler.onBusy(this);
        }
    }

    /** Spends the turn's allowance, so that what follows waits until everything appended so far is applied. */
    public void yieldUntilApplied() {
        spend(allowance());
        then(() -> {});
    }

    /** Adds a step that waits for another queue. */
    public void await(WorkQueue other) {
        repeat(() -> {
            if (isUnlimited()) {
                other.finish();
            } else if (other.busy) {
                spend(allowance());
                return false;
            }
            return true;
        });
    }

    /** Stops a subscription's dispatch until the steps added so far, and those that follow, are done and applied. */
    public void pauseDispatch(@Nullable SubscriptionDelivery delivery) {
        if (busy && delivery != null && paused.add(delivery)) {
            delivery.pause();
        }
    }

    /** Counts memory that is kept until the queue is idle. If other queues keep too much, this one finishes now. */
    public void retain(long bytes) {
        if (busy) {
            retainedBytes += bytes;
            scheduler.retainedBytes += bytes;
            if (retainedBytes > scheduler.tuning.get(Threshold.FREE_WORK_BYTES)
                    && scheduler.retainedBytes - retainedBytes > scheduler.maxRetainedBytes) {
                finish();
            }
        }
    }

    /** Runs a task once no step is left, which may be at once. */
    public void whenIdle(Runnable task) {
        if (busy) {
            whenIdle.add(task);
        } else {
            task.run();
        }
    }

    /** Runs an action and the steps that it adds within this call, ahead of any unfinished ones. */
    public void atOnce(Runnable action) {
        boolean before = unlimited;
        unlimited = true;
        runNested(() -> {
            action.run();
            return true;
        });
        unlimited = before;
    }

    /** Runs the remaining steps within this call. */
    public void finish() {
        if (busy) {
            boolean before = unlimited;
            unlimited = true;
            runSteps();
            unlimited = before;
            endIfDone();
        }
    }

    /** Runs steps as far as the allowance goes. */
    void run() {
        runSteps();
        endIfDone();
    }

    private void runSteps() {
        while (!steps.isEmpty() && hasAllowance()) {
            runNested(steps.remove());
        }
    }

    private void runNested(BooleanSupplier step) {
        ArrayDeque<BooleanSupplier> following = steps;
        steps = new ArrayDeque<>(0);
        depth++;
        if (!step.getAsBoolean()) {
            following.addFirst(step);
        }
        depth--;
        steps.descendingIterator().forEachRemaining(following::addFirst);
        steps = following;
    }

    private void endIfDone() {
        if (!busy || depth > 0 || !steps.isEmpty()) {
            return;
        }
        busy = false;
        steps = new ArrayDeque<>(0);
        scheduler.retainedBytes -= retainedBytes;
        retainedBytes = 0;
        scheduler.onIdle(this, List.copyOf(paused));
        paused.clear();
        onPause.accept(paced);
        List<Runnable> tasks = List.copyOf(whenIdle);
        whenIdle.clear();
        tasks.forEach(Runnable::run);
    }
}
