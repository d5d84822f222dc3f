package io.corduroy.transport.loop;

/**
 * Chooses which of a loop's two allowances a link's input uses. A link that is sent more than it sends is a consumer, whatever the
 * protocol, and its input is acknowledgments and credit. In one queue with 32 producers it would get a 33rd of the loop, and they would
 * outrun it. On the loop only.
 */
public final class InputAllowances {
    /** Covers the acknowledgments of several full prefetch windows. */
    static final long MAX_LEAD_BYTES = 1 << 20;

    /** Enough that confirmations do not make a producer a consumer. */
    static final long MAX_DEBT_BYTES = 64 << 10;

    private final InputTurn consumers;
    private final InputTurn.Share asProducer;
    private final InputTurn.Share asConsumer;
    private InputTurn.Share current;
    private long writtenBytes;

    /** Recent output minus input. */
    private long leadBytes;

    /** @param resume offers the link's held input again */
    InputAllowances(InputTurn producers, InputTurn consumers, Runnable resume) {
        this.consumers = consumers;
        asProducer = producers.new Share(resume);
        asConsumer = consumers.new Share(resume);
        current = asProducer;
    }

    /**
     * Like {@link InputTurn.Share#mayRead}.
     *
     * @param totalWrittenBytes all output of the link so far
     */
    public boolean mayRead(long inputBytes, long totalWrittenBytes) {
        long newBytes = totalWrittenBytes - writtenBytes;
        leadBytes = Math.min(MAX_LEAD_BYTES, leadBytes + newBytes);
        if (leadBytes > 0 && newBytes > 0) {
            consumers.onConsumed(newBytes);
        }
        writtenBytes = totalWrittenBytes;
        current = leadBytes > 0 ? asConsumer : asProducer;
        return current.mayRead(inputBytes);
    }

    public boolean awaitsTurn() {
        return current.isQueued();
    }

    public void onRead(int count) {
        leadBytes = Math.max(-MAX_DEBT_BYTES, leadBytes - count);
        current.onRead(count);
    }
}
