package io.corduroy.kafka.api;

import io.corduroy.transport.budget.BufferBudget;

/** The heap that one connection's requests take, at each of their stages. On the connection's loop only. */
public final class RequestMemory {
    /** This much of a request or batch is admitted whatever other connections hold. */
    public static final int SMALL_BYTES = 64 << 10;

    private static final int MAX_SMALL_BATCHES_BYTES = 4 * SMALL_BYTES;

    /** A request can decompress to far more than its size. Beyond this, its next batch waits for the earlier ones. */
    private static final int MAX_CONVERTED_BYTES = 16 << 20;

    /** Appending a record costs its partition about as much time as this many bytes of payload. */
    private static final int RECORD_BYTES = 128;

    /** The objects around a copy. */
    private static final int COPY_BYTES = 80;

    /**
     * What all connections share.
     *
     * @param buffers counts copies of requests as input, so that further large requests are not read
     * @param parsed requests that are running; a large one waits beyond it
     * @param converted record batches until they are appended; a large one waits beyond it
     * @param abandoned requests that were unread when their client disconnected; they are discarded beyond it
     */
    public record Budgets(BufferBudget buffers, MemoryBudget parsed, MemoryBudget converted, MemoryBudget abandoned) {}

    private final Budgets budgets;
    private long copiedBytes;
    private long parsedBytes;
    private long convertedBytes;
    private long abandonedBytes;
    private boolean closed;

    public RequestMemory(Budgets budgets) {
        this.budgets = budgets;
    }

    /** Counts a copy of a request's bytes, or releases it if negative. */
    public void holdCopy(long bytes) {
        if (!closed) {
            copiedBytes += bytes;
            budgets.buffers().chargeInput(bytes);
        }
    }

    /** Counts a request of a client that has disconnected, until {@link #close}; false if there is no room. */
    public boolean admitAbandoned(int bytes) {
        if (closed || budgets.abandoned().excess() > 0) {
            return false;
        }
        abandonedBytes += bytes + COPY_BYTES;
        budgets.abandoned().add(bytes + COPY_BYTES);
        return true;
    }

    /** Whether there is room for a parsed request of this size. */
    public boolean admitsParsed(long bytes) {
        return bytes <= SMALL_BYTES || budgets.parsed().excess() == 0;
    }

    /**
     * Counts a parsed request if it may run. Large ones take turns.
     *
     * @param onTurn is run on any thread when a refused request may ask again; the caller then does so, or calls {@link #leaveLine}
     */
    public boolean tryHoldParsed(long bytes, Runnable onTurn) {
        boolean large = bytes > SMALL_BYTES;
        if (large && !budgets.parsed().admits(onTurn)) {
            return false;
        }
        holdParsed(bytes);
        if (large) {
            leaveLine(onTurn);
        }
        return true;
    }

    /** Passes the turn of a refused request on. */
    public void leaveLine(Runnable onTurn) {
        budgets.parsed().leave(onTurn);
    }

    /** Whether its running requests are large, and leave no room for other large ones. */
    public boolean exhaustsParsed() {
        return !admitsParsed(parsedBytes);
    }

    /** The listener's memory for input and output. */
    public BufferBudget buffers() {
        return budgets.buffers();
    }

    /** Counts a parsed request, or releases it if negative. */
    public void holdParsed(long bytes) {
        if (!closed) {
            parsedBytes += bytes;
            budgets.parsed().add(bytes);
        }
    }

    /** How many bytes of records may be decompressed and converted now. */
    public int convertibleBytes() {
        if (budgets.converted().excess() == 0 && convertedBytes < MAX_CONVERTED_BYTES) {
            return Integer.MAX_VALUE;
        }
        return convertedBytes < MAX_SMALL_BATCHES_BYTES ? SMALL_BYTES : 0;
    }

    /** What a batch counts for, so that the budget also bounds the work that waits for the partitions. */
    public static long weightOf(long bytes, int records) {
        return bytes + (long) records * RECORD_BYTES;
    }

    /** Counts records that are being converted or appended, or releases them if negative. */
    public void holdConverted(long bytes) {
        if (!closed) {
            convertedBytes += bytes;
            budgets.converted().add(bytes);
        }
    }

    /** Whether it holds enough of the memory that requests wait for to be in their way. */
    public boolean holdsMuch() {
        return copiedBytes + convertedBytes > SMALL_BYTES;
    }

    /** Whether requests wait for memory of which it holds much. */
    public boolean blocksOthers() {
        return (copiedBytes > SMALL_BYTES && budgets.buffers().isInputAwaited())
                || (convertedBytes > SMALL_BYTES && budgets.converted().excess() > 0);
    }

    public boolean isClosed() {
        return closed;
    }

    /** Releases what is still held. */
    public void close() {
        holdCopy(-copiedBytes);
        holdParsed(-parsedBytes);
        holdConverted(-convertedBytes);
        budgets.abandoned().add(-abandonedBytes);
        abandonedBytes = 0;
        closed = true;
    }
}
