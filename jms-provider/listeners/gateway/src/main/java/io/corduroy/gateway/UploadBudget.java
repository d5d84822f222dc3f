package io.corduroy.gateway;

import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.MemoryPool;
import java.util.LinkedHashSet;
import java.util.Set;

/** The memory of one socket's unfinished frames and messages, whose lengths are not known in advance. */
final class UploadBudget {
    static final int STALL_MS = 3_000;

    /**
     * An upload grows while it is smaller than what is free, which leaves room for smaller ones. The others queue, and the first
     * goes on beyond the limit, so that they cannot wait for each other. Any thread.
     */
    static final class Pool {
        private final MemoryPool.Account account;
        private final BufferBudget buffers;
        private final Set<UploadBudget> queue = new LinkedHashSet<>();

        private long refusals;

        Pool(MemoryPool.Account account, BufferBudget buffers) {
            this.account = account;
            this.buffers = buffers;
        }

        private synchronized boolean admits(UploadBudget upload) {
            UploadBudget first = queue.isEmpty() ? null : queue.iterator().next();
            long freeBytes = account.limitBytes() - account.usedBytes() + (first == null ? 0 : first.chargedBytes);
            if (upload.chargedBytes >= freeBytes) {
                queue.add(upload);
                if (first != null && first != upload) {
                    refusals++;
                    return false;
                }
            }
            return buffers.freeInputBytes() >= 0;
        }

        private synchronized void charge(UploadBudget upload, long bytes) {
            account.add(bytes - upload.chargedBytes);
            upload.chargedBytes = bytes;
            if (bytes == 0) {
                queue.remove(upload);
            }
        }

        private synchronized long refusals() {
            return refusals;
        }

        long usedBytes() {
            return account.usedBytes();
        }
    }

    private final Pool pool;
    private long chargedBytes;
    private long grownBytes;
    private long seenRefusals;
    private boolean waited;

    UploadBudget(Pool pool) {
        this.pool = pool;
    }

    boolean mayGrow() {
        boolean may = !isCharged() || pool.admits(this);
        waited |= !may;
        return may;
    }

    void resize(long bytes) {
        long counted = Math.max(0, bytes - BufferBudget.FREE_BYTES);
        if (counted != chargedBytes) {
            grownBytes += Math.max(0, (isCharged() ? counted : bytes) - chargedBytes);
            pool.charge(this, counted);
        }
    }

    boolean isCharged() {
        return chargedBytes > 0;
    }

    /** Whether it has made no progress while others waited. Call every {@link #STALL_MS} while it is charged. */
    boolean blocksOthers(boolean paused) {
        boolean idle = !paused && !waited && grownBytes < BufferBudget.FREE_BYTES;
        long before = seenRefusals;
        seenRefusals = pool.refusals();
        grownBytes = 0;
        waited = paused; // it may be resumed just before the next call
        return idle && seenRefusals > before;
    }
}
