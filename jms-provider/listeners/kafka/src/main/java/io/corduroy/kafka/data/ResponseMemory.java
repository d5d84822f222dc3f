package io.corduroy.kafka.data;

import io.corduroy.transport.budget.BufferBudget;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The records in the Fetch responses of all connections, from their conversion until the socket has taken them. Shrinking
 * the reads does not bound them, because a response takes its first record whatever the size. Any thread.
 */
final class ResponseMemory {
    /** A response may have this much whatever the others hold. */
    static final int FREE_BYTES = 16 << 10;

    private final BufferBudget buffers;
    private final AtomicLong usedBytes = new AtomicLong();

    /** Adds records to a response. */
    @FunctionalInterface
    interface Source {
        /**
         * Adds the records that fit and returns their size.
         *
         * @param atLeastOne one record is added whatever its size
         */
        int add(int roomBytes, boolean atLeastOne);
    }

    ResponseMemory(BufferBudget buffers) {
        this.buffers = buffers;
    }

    /**
     * Records get four fifths of the memory for unsent data. If they took all of it, the transport would close consumers that are
     * reading. With less than half, it would not close those that have stopped.
     */
    boolean isFull() {
        return usedBytes.get() >= buffers.outputLimitBytes() / 5 * 4;
    }

    /** Counts the records of one response. On its connection's loop only. */
    final class Account {
        private final int maxBytes;
        private int sizeBytes;
        private boolean released;

        /** @param maxBytes the client's limit for the response */
        Account(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        int sizeBytes() {
            return sizeBytes;
        }

        int roomBytes() {
            return Math.max(0, maxBytes - sizeBytes);
        }

        /** Takes as many records as the client's limit and the memory allow, and returns their size. */
        int fill(Source source) {
            int added = isFull()
                    ? source.add(Math.max(0, Math.min(maxBytes, FREE_BYTES) - sizeBytes), false)
                    : source.add(roomBytes(), sizeBytes == 0);
            sizeBytes += added;
            if (!released) {
                usedBytes.addAndGet(added);
            }
            return added;
        }

        boolean isReleased() {
            return released;
        }

        void release() {
            if (!released) {
                released = true;
                usedBytes.addAndGet(-sizeBytes);
            }
        }
    }
}
