package io.corduroy.transport.budget;

import io.corduroy.transport.LinkHandler;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a {@link BufferBudget} has room for one more message to a socket. A message may take half of the free memory, so
 * smaller ones pass while it waits. Any thread.
 */
public final class DispatchRoom {
    /** For a link without a budget. */
    public static final DispatchRoom UNLIMITED = new DispatchRoom(null, (delayMs, task) -> {}, () -> {}, bytes -> {});

    private static final int RETRY_MS = 200;

    /** Runs a task on the link's loop after a delay. */
    public interface Timer {
        /** May be called from any thread. */
        void schedule(long delayMs, Runnable task);
    }

    private final @Nullable BufferBudget budget;
    private final Timer timer;
    private final Runnable onRetry;
    private final LongConsumer onDispatch;
    private final AtomicLong heldBytes = new AtomicLong();
    private final AtomicLong parkedBytes = new AtomicLong();
    private final AtomicBoolean waiting = new AtomicBoolean();
    private volatile boolean yields;

    /**
     * The room of a socket that holds nothing.
     *
     * @param onRetry runs some time after a refusal
     * @param onDispatch is told that the link's queue, and so many further bytes, are the server's choice
     */
    public DispatchRoom(@Nullable BufferBudget budget, Timer timer, Runnable onRetry, LongConsumer onDispatch) {
        this.budget = budget;
        this.timer = timer;
        this.onRetry = onRetry;
        this.onDispatch = onDispatch;
    }

    /** Whether a message may be taken from its queue. After a refusal, {@link LinkHandler#onWritable} says when to ask again. */
    public boolean admits(long bytes) {
        return decide(fits(bytes, yields ? 4 : 2), bytes);
    }

    /** The same for the large or compressed body, or a chunk, of a message that is dispatched already. */
    public boolean admitsBody(long bytes) {
        return decide(
                budget == null
                        || bytes <= BufferBudget.FREE_BYTES
                        || !budget.isOutputScarce()
                        || parkedBytes.get() + bytes <= budget.freeBytesForBody() / 2,
                bytes);
    }

    private boolean decide(boolean fits, long bytes) {
        if (fits) {
            onDispatch.accept(bytes);
            return true;
        }
        if (waiting.compareAndSet(false, true)) {
            timer.schedule(RETRY_MS, () -> {
                yields = false;
                waiting.set(false);
                onRetry.run();
            });
        }
        return false;
    }

    /** Whether there is room for a message that has come without asking. */
    public boolean fits(long bytes) {
        return fits(bytes, 2);
    }

    private boolean fits(long bytes, int partOfFree) {
        long total = heldBytes.get() + parkedBytes.get() + bytes;
        return budget == null
                || total <= BufferBudget.FREE_BYTES
                || !budget.isOutputScarce()
                || total <= budget.freeOutputBytes() / partOfFree;
    }

    /** The socket is full. The memory that it frees goes first to the sockets that are waiting. */
    public void onBacklog() {
        yields = true;
    }

    /** Call after sending a message, so that the link is not closed for it. */
    public void onDispatched() {
        onDispatch.accept(0);
    }

    /** Counts messages on their way to the link, or releases them if negative. They count double, as the budget is sized for direct memory. */
    public void hold(long bytes) {
        if (budget != null) {
            heldBytes.addAndGet(bytes);
            budget.hold(bytes);
        }
    }

    /** The same for encoded messages that wait only for the peer, like those in the link's queue. */
    public void park(long bytes) {
        if (budget != null) {
            parkedBytes.addAndGet(bytes);
            budget.chargeOutput(bytes);
        }
    }

    /** Whether a socket should hold no more than {@link BufferBudget#FREE_BYTES} and one message. */
    public boolean isScarce() {
        return budget != null && budget.isOutputScarce();
    }
}
