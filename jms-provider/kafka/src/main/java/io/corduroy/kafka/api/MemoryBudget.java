package io.corduroy.kafka.api;

import java.util.concurrent.atomic.AtomicLong;

/** Counts heap that all connections use for one purpose. Any thread. */
public final class MemoryBudget {

    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    public MemoryBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    void add(long bytes) {
        usedBytes.addAndGet(bytes);
    }

    /** How many times the limit is exceeded; 0 within it. */
    long excess() {
        return Math.max(0, usedBytes.get() - 1) / Math.max(1, limitBytes);
    }
}
