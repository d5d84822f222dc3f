package io.corduroy.kafka.api;

import io.corduroy.transport.MemoryPool;

/** Counts heap that all connections use for one purpose. Any thread. */
public final class MemoryBudget {

    private final MemoryPool.Account account;

    public MemoryBudget(long limitBytes) {
        this(MemoryPool.alone(limitBytes));
    }

    public MemoryBudget(MemoryPool.Account account) {
        this.account = account;
    }

    void add(long bytes) {
        account.add(bytes);
    }

    /** How many times the limit is exceeded; 0 within it. */
    long excess() {
        return account.isExceeded() ? Math.max(0, account.usedBytes() - 1) / Math.max(1, account.limitBytes()) : 0;
    }
}
