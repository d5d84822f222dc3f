package io.corduroy.transport.budget;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that all links of one listener may hold in unfinished frames and unwritten output. Links that have a budget
 * also share their loop's time. See {@code decisions/0004-budgets.md}. Any thread.
 */
public final class BufferBudget {
    /** An unfinished frame of up to this length is not counted, nor is less output than this. A power of two. */
    public static final int FREE_BYTES = 16 << 10;

    /** A link with more unwritten output has a backlog. */
    public static final int BACKLOG_BYTES = 64 << 10;

    private static final int STALL_MS = 3_000;

    public final InputBudget input;

    /** A link that holds scarce memory and makes no progress for this long is closed. */
    public final int stallMs;

    private final MemoryPool pool;
    private final MemoryPool.Account output;

    /** Messages that have not reached their link's queue. They count double as output. */
    private final AtomicLong heldBytes = new AtomicLong();

    private final MemoryPool.Account handshakes;

    /**
     * A budget of which nothing is used.
     *
     * @param inputBytes for unfinished frames, besides one of any length; further frames wait
     * @param outputBytes for unwritten output; from half of it on links become unwritable sooner, and messages
     *     wait for {@link DispatchRoom}
     */
    public BufferBudget(long inputBytes, long outputBytes) {
        this(inputBytes, outputBytes, STALL_MS);
    }

    /** The same as part of a pool, which lowers the limit for output when it runs short. */
    public BufferBudget(long inputBytes, long outputBytes, MemoryPool pool) {
        this(inputBytes, outputBytes, STALL_MS, pool);
    }

    public BufferBudget(long inputBytes, long outputBytes, int stallMs) {
        this(inputBytes, outputBytes, stallMs, new MemoryPool(Long.MAX_VALUE));
    }

    private BufferBudget(long inputBytes, long outputBytes, int stallMs, MemoryPool pool) {
        this.pool = pool;
        this.input = new InputBudget(inputBytes, pool);
        this.output = pool.open(outputBytes);
        this.handshakes = pool.open(outputBytes / 4);
        this.stallMs = stallMs;
    }

    /** The pool that it is part of. */
    public MemoryPool pool() {
        return pool;
    }

    /** The limit for output at this moment. */
    public long outputLimitBytes() {
        return output.limitBytes();
    }

    void hold(long bytes) {
        heldBytes.addAndGet(bytes);
        output.add(2 * bytes);
    }

    /** Held messages count for at most half of the limit here, because they may be waiting behind that body. */
    long freeBytesForBody() {
        long held = heldBytes.get();
        return freeOutputBytes() + 2 * held - Math.min(held, output.limitBytes() / 2);
    }

    long freeOutputBytes() {
        return output.limitBytes() - output.usedBytes();
    }

    /** Counts a handler's copy of a frame as input, or releases it if negative. */
    public void chargeInput(long bytes) {
        input.charge(bytes);
    }

    /** Counts read buffers that wait in a handshake, and returns whether they fit. Like output, they are direct memory. */
    public boolean chargeHandshake(long bytes) {
        handshakes.add(bytes);
        return !handshakes.isExceeded();
    }

    /** Whether over a quarter of the memory for input is in use. */
    public boolean isInputBusy() {
        return input.isBusy();
    }

    /** Whether over half of the memory for input is in use. */
    public boolean isInputScarce() {
        return input.isScarce();
    }

    /** Whether a link waits for memory to read a frame. */
    public boolean isInputAwaited() {
        return input.hasWaiters();
    }

    /** The memory that is left for input. While it is negative, no large frame is read. */
    public long freeInputBytes() {
        return input.freeBytes();
    }

    /** The input and output that is counted now. */
    public long usedBytes() {
        return input.usedBytes() + output.usedBytes() + handshakes.usedBytes();
    }

    /** Counts data that waits to be sent, or releases it if negative. */
    public void chargeOutput(long bytes) {
        output.add(bytes);
    }

    /** Whether over half of the memory for output is in use. */
    public boolean isOutputScarce() {
        return output.isScarce();
    }

    /** Whether the memory for output is used up. */
    public boolean isOutputExhausted() {
        return output.isExceeded();
    }
}
