package io.corduroy.server.partition;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The heap that log reads take from their start until their partition has handled the result. A reader thread waits while
 * the limit is reached. Neither the oldest read for a follower nor the oldest other read ever waits, so reads cannot deadlock,
 * consumers cannot starve replication, and the limit is exceeded by two reads at most. Any thread.
 */
public final class ReadMemory {
    private final long limitBytes;

    // Guarded by this
    private final Set<Lease> ofConsumers = new LinkedHashSet<>();
    private final Set<Lease> ofFollowers = new LinkedHashSet<>();
    private long usedBytes;
    private boolean closed;

    public ReadMemory(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    /** Call it on the thread that runs the read: a read that still waits for a thread must not become the oldest. */
    Lease lease() {
        return lease(ofConsumers);
    }

    /** As {@link #lease()}, for a read whose batches go to a follower. */
    public Lease leaseForReplication() {
        return lease(ofFollowers);
    }

    /** The bytes reserved by reads in progress. */
    public synchronized long usedBytes() {
        return usedBytes;
    }

    private synchronized Lease lease(Set<Lease> oldestFirst) {
        Lease lease = new Lease(oldestFirst);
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
                && !lease.oldestFirst.iterator().next().equals(lease)) {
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
        if (lease.oldestFirst.remove(lease)) {
            usedBytes -= lease.heldBytes;
            notifyAll();
        }
    }

    /** The memory of one read. */
    public final class Lease {
        private final Set<Lease> oldestFirst;
        private long heldBytes;

        private Lease(Set<Lease> oldestFirst) {
            this.oldestFirst = oldestFirst;
        }

        /** Blocks until the read may allocate this much more. */
        public void reserve(long bytes) {
            ReadMemory.this.reserve(this, bytes);
        }

        /** Releases the memory. Idempotent. */
        public void release() {
            ReadMemory.this.release(this);
        }
    }
}
