package io.corduroy.transport.budget;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Memory that several budgets share. Each has a limit of its own, which falls to what the others leave of the pool, but not below
 * a quarter: the clients of one protocol cannot starve those of another. Any thread.
 */
public final class MemoryPool {
    private static final int GUARANTEED_PART = 4;

    private final long poolBytes;
    private final List<Account> accounts = new CopyOnWriteArrayList<>();

    /** A pool of which nothing is used. */
    public MemoryPool(long poolBytes) {
        this.poolBytes = poolBytes;
    }

    /** A budget that shares with no other. */
    public static Account alone(long limitBytes) {
        return new MemoryPool(Long.MAX_VALUE).open(limitBytes);
    }

    /** Adds a budget, for the life of the pool. */
    public Account open(long limitBytes) {
        Account account = new Account(limitBytes);
        accounts.add(account);
        return account;
    }

    /** The memory for one purpose. Its owner decides what happens at the limit. */
    public final class Account {
        private final long ownLimitBytes;
        private final AtomicLong usedBytes = new AtomicLong();

        private Account(long ownLimitBytes) {
            this.ownLimitBytes = ownLimitBytes;
        }

        /** Counts memory whether or not there is room, or releases it if negative. Returns the new total. */
        public long add(long bytes) {
            return usedBytes.addAndGet(bytes);
        }

        /** What is counted now. */
        public long usedBytes() {
            return usedBytes.get();
        }

        /** The limit at this moment. */
        public long limitBytes() {
            long leftBytes = poolBytes;
            for (Account other : accounts) {
                leftBytes -= other == this ? 0 : Math.max(0, other.usedBytes());
            }
            return Math.max(ownLimitBytes / GUARANTEED_PART, Math.min(ownLimitBytes, leftBytes));
        }

        /** Whether more than the limit is used. */
        public boolean isExceeded() {
            return uses(1);
        }

        /** Whether more than half of the limit is used. */
        public boolean isScarce() {
            return uses(2);
        }

        /** Reads the other accounts only if this one is beyond its guarantee. */
        private boolean uses(int part) {
            long used = usedBytes();
            return used > ownLimitBytes / GUARANTEED_PART / part && used > limitBytes() / part;
        }
    }
}
