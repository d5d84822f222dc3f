package io.corduroy.kafka.api;

import io.corduroy.transport.budget.MemoryPool;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Counts heap that all connections use for one purpose. Any thread. */
public final class MemoryBudget {

    private final MemoryPool.Account account;
    private final Queue<Runnable> line = new ConcurrentLinkedQueue<>();

    public MemoryBudget(MemoryPool.Account account) {
        this.account = account;
    }

    void add(long bytes) {
        account.add(bytes);
        if (bytes < 0) {
            wakeFirst();
        }
    }

    /** Joins the line, unless already in it, and returns whether it is first and there is room. Otherwise it is run once that holds. */
    boolean admits(Runnable waiter) {
        if (!line.contains(waiter)) {
            line.add(waiter);
        }
        return waiter.equals(line.peek()) && excess() == 0;
    }

    void leave(Runnable waiter) {
        if (line.remove(waiter)) {
            wakeFirst();
        }
    }

    private void wakeFirst() {
        Runnable first = line.peek();
        if (first != null && excess() == 0) {
            first.run();
        }
    }

    /** How many times the limit is exceeded; 0 within it. */
    long excess() {
        return account.isExceeded() ? Math.max(0, account.usedBytes() - 1) / Math.max(1, account.limitBytes()) : 0;
    }
}
