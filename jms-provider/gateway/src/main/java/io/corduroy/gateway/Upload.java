package io.corduroy.gateway;

import io.corduroy.transport.BufferBudget;
import org.jspecify.annotations.Nullable;

/** The memory of one socket's unfinished frames and messages, whose lengths are not known in advance. */
final class Upload {
    static final int STALL_MS = 3_000;

    /** A socket that the server itself has paused gets so many periods. */
    private static final int PAUSED_PERIODS = 10;

    /** Beyond the limit one upload at a time goes on, so that they cannot wait for each other. Any thread. */
    static final class Pool {
        private final long limitBytes;
        private final BufferBudget buffers;
        private long usedBytes;
        private long refusals;
        private @Nullable Upload beyondLimit;

        Pool(long limitBytes, BufferBudget buffers) {
            this.limitBytes = limitBytes;
            this.buffers = buffers;
        }

        private synchronized boolean admits(Upload upload) {
            if (usedBytes > limitBytes && beyondLimit == null) {
                beyondLimit = upload;
            }
            boolean fits = usedBytes <= limitBytes || beyondLimit == upload;
            refusals += fits ? 0 : 1;
            return fits && buffers.freeInputBytes() >= 0;
        }

        private synchronized void charge(Upload upload, long bytes) {
            usedBytes += bytes - upload.chargedBytes;
            if (bytes == 0 && beyondLimit == upload) {
                beyondLimit = null;
            }
        }

        private synchronized long refusals() {
            return refusals;
        }

        synchronized long usedBytes() {
            return usedBytes;
        }
    }

    private final Pool pool;
    private long chargedBytes;
    private long grownBytes;
    private long seenRefusals;
    private boolean waited;
    private int idlePeriods;

    Upload(Pool pool) {
        this.pool = pool;
    }

    boolean mayGrow() {
        boolean may = !isCharged() || pool.admits(this);
        waited |= !may;
        return may;
    }

    void resize(long bytes) {
        long counted = bytes > BufferBudget.FREE_BYTES ? bytes : 0;
        if (counted != chargedBytes) {
            pool.charge(this, counted);
            grownBytes += Math.max(0, counted - chargedBytes);
            chargedBytes = counted;
        }
    }

    boolean isCharged() {
        return chargedBytes > 0;
    }

    /** Whether it has made no progress while others waited. Call every {@link #STALL_MS} while it is charged. */
    boolean blocksOthers(boolean paused) {
        idlePeriods = waited || grownBytes >= BufferBudget.FREE_BYTES ? 0 : idlePeriods + 1;
        long before = seenRefusals;
        seenRefusals = pool.refusals();
        grownBytes = 0;
        waited = false;
        return idlePeriods >= (paused ? PAUSED_PERIODS : 1) && seenRefusals > before;
    }
}
