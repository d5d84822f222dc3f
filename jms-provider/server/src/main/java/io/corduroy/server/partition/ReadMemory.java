package io.corduroy.server.partition;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The heap that log reads take from their start until their partition has handled the result. A reader thread waits while
 * the limit is reached. The oldest read never waits, so reads cannot deadlock and exceed the limit by one read at most.
 * Any thread.
 */
public final class ReadMemory {
    private final long limitBytes;

    // Guarded by this
    private final Set<Lease> oldestFirst = new LinkedHashSet<>();
    private long usedBytes;
    private boolean closed;

    ReadMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Call it on the thread that runs the read: a read that still waits for a thread must not become the oldest. */
    synchronized Lease lease() {
        Lease lease = new Lease();
        oldestFirst.add(lease);
        return lease;
    }

    /** Lifts the limit, because stopped event loops release nothing. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    private synchronized void reserve(Lease lease, long bytes) {
        boolean interrupted = false;
        while (!closed
                && bytes > limitBytes - usedBytes
                && !oldestFirst.iterator().next().equals(lease)) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        lease.heldBytes += bytes;
        usedBytes += bytes;
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void release(Lease lease) {
        if (oldestFirst.remove(lease)) {
            usedBytes -= lease.heldBytes;
            notifyAll();
        }
    }

    /** The memory of one read. */
    final class Lease {
        private long heldBytes;

        /** Blocks until the read may allocate this much more. */
        void reserve(long bytes) {
            ReadMemory.this.reserve(this, bytes);
        }

        void release() {
            ReadMemory.this.release(this);
        }
    }
}
