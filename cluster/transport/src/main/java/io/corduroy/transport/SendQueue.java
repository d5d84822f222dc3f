package io.corduroy.transport;

import io.corduroy.transport.budget.BufferBudget;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A link's outgoing frames: a Vyukov multi-producer, single-consumer linked queue with a byte count for the water
 * marks. It costs one object and one atomic swap per frame.
 *
 * <p>Bytes count from {@link #offer} until {@link #release}, that is until the socket or the other side has taken them.
 */
final class SendQueue<F> {

    /** A queued frame and the bytes to release for it. */
    static final class Entry<F> extends AtomicReference<@Nullable Entry<F>> {

        private final int bytes;
        private @Nullable F frame;

        Entry(@Nullable F frame, int bytes) {
            this.frame = frame;
            this.bytes = bytes;
        }

        int bytes() {
            return bytes;
        }

        /** The frame, once: the entry stays behind as the queue's new end and must not hold on to it. */
        F take() {
            F taken = frame;
            if (taken == null) {
                throw new IllegalStateException("the frame was already dequeued");
            }
            frame = null;
            return taken;
        }
    }

    private final int lowBytes;
    private final int highBytes;
    private final AtomicLong queuedBytes = new AtomicLong();
    private final AtomicReference<Entry<F>> last;
    private Entry<F> beforeFirst; // owned by the taking thread
    private volatile boolean blocked;
    private final @Nullable BufferBudget budget;

    // Guarded by this.
    private long chargedBytes;
    private boolean cleared;

    SendQueue(int lowBytes, int highBytes, @Nullable BufferBudget budget) {
        this.budget = budget;
        this.lowBytes = lowBytes;
        this.highBytes = highBytes;
        this.beforeFirst = new Entry<>(null, 0);
        this.last = new AtomicReference<>(beforeFirst);
    }

    /** Puts a frame in; any thread. The caller then wakes the taking thread, which may not see the frame before. */
    void offer(F frame, int bytes) {
        Entry<F> entry = new Entry<>(frame, bytes);
        long queued = add(bytes);
        if (queued > highBytes || (queued > BufferBudget.FREE_BYTES && isMemoryScarce())) {
            // Before the entry can be taken: so its release, at the latest, sees the flag and lifts it.
            blocked = true;
        }
        last.getAndSet(entry).set(entry);
    }

    /** The next frame's entry, or null if there is none yet; taking thread only. */
    @Nullable
    Entry<F> poll() {
        Entry<F> next = beforeFirst.get();
        if (next != null) {
            beforeFirst = next;
        }
        return next;
    }

    /** Drops all frames permanently; taking thread only. */
    void clear() {
        synchronized (this) {
            cleared = true;
            recharge();
        }
        for (Entry<F> entry = poll(); entry != null; entry = poll()) {
            entry.take();
        }
    }

    /** Whether a frame can be taken; taking thread only. */
    boolean isEmpty() {
        return beforeFirst.get() == null;
    }

    /**
     * Subtracts written bytes.
     *
     * @return whether this made the link writable again; true once per unwritable period
     */
    boolean release(long bytes) {
        long queued = add(-bytes);
        if (blocked && queued <= lowBytes && (queued <= BufferBudget.FREE_BYTES || !isMemoryScarce())) {
            blocked = false;
            return true;
        }
        return false;
    }

    private long add(long bytes) {
        long queued = queuedBytes.addAndGet(bytes);
        if (budget != null && chargeFor(queued) != chargeFor(queued - bytes)) {
            recharge();
        }
        return queued;
    }

    /** Rounded down, so that small frames rarely touch the counter that all links share. */
    private static long chargeFor(long queued) {
        return queued & -BufferBudget.FREE_BYTES;
    }

    private synchronized void recharge() {
        if (budget != null) {
            long due = cleared ? 0 : chargeFor(queuedBytes.get());
            budget.chargeOutput(due - chargedBytes);
            chargedBytes = due;
        }
    }

    private boolean isMemoryScarce() {
        return budget != null && budget.isOutputScarce();
    }

    boolean isWritable() {
        return !blocked;
    }

    long queuedBytes() {
        return queuedBytes.get();
    }
}
