package io.corduroy.gateway;

import io.corduroy.client.engine.Delivery;
import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.DispatchRoom;

/** Decides whether the node has memory to keep a receiver's next message, and to track it until it is settled. */
final class ReceiverMemory {
    /** How long a receiver waits for the room that a message lacked. Each further attempt may move a message in vain. */
    private static final int NEEDED_MS = 5_000;

    private static final int BROWSE_AHEAD_BYTES = 64 << 10;

    private final GatewayEngine host;
    private final DeliveryAllowance allowance;
    private final PrefetchBuffer prefetch;
    private final Runnable onRetry;

    /** The room that was missing when a message was sent back. */
    private long neededBytes;

    /** What a browser has reserved for reading ahead, and for announced messages. */
    private int aheadBytes;

    private int lentBytes;
    private int latestBytes = BufferBudget.FREE_BYTES;
    private boolean forgets;

    ReceiverMemory(GatewayEngine host, DeliveryAllowance allowance, PrefetchBuffer prefetch, Runnable onRetry) {
        this.host = host;
        this.allowance = allowance;
        this.prefetch = prefetch;
        this.onRetry = onRetry;
    }

    /** How many messages may be asked for. If none, the receiver is woken later. */
    long room() {
        DispatchRoom output = host.socket.dispatchRoom();
        if (neededBytes > 0 && !output.admits(neededBytes)) {
            return 0;
        }
        neededBytes = 0;
        long count = allowance.room();
        return output.isScarce() ? Math.min(count, Math.max(1, BufferBudget.FREE_BYTES / latestBytes)) : count;
    }

    boolean awaitsBytes() {
        return neededBytes > 0;
    }

    /**
     * Whether a message may wait here. Credit was granted when there was room, and a leader on another node cannot see that there
     * is none now.
     *
     * @param awaitsCopies whether messages must be taken in because copies that the client holds come behind them
     */
    boolean keeps(Delivery delivery, boolean awaitsCopies) {
        DispatchRoom output = host.socket.dispatchRoom();
        latestBytes = delivery.sizeBytes();
        if (!output.fits(delivery.sizeBytes())) {
            neededBytes = prefetch.bytes() + latestBytes;
            forgetNeedLater();
            return false;
        }
        return prefetch.bytes() <= BufferBudget.FREE_BYTES
                || awaitsCopies
                || (allowance.room() > 0 && (host.socket.isWritable() || !output.isScarce()));
    }

    /** The next message may be smaller by then: a competitor can take this one, or another can overtake it. */
    private void forgetNeedLater() {
        if (!forgets) {
            forgets = true;
            host.schedule(NEEDED_MS, () -> {
                forgets = false;
                neededBytes = 0;
                onRetry.run();
            });
        }
    }

    /**
     * Returns a browser's prefetch bytes. Its messages cannot be sent back, so their room is reserved first. The leader announces each
     * message beyond these bytes, and keeps it until {@link #lend} succeeds.
     */
    int beginBrowsing() {
        BufferBudget buffers = host.gateway.context.buffers();
        if (aheadBytes == 0 && buffers.usedBytes() < buffers.outputLimitBytes() / 4) {
            aheadBytes = BROWSE_AHEAD_BYTES;
            buffers.chargeOutput(aheadBytes);
        }
        return Math.max(1, aheadBytes);
    }

    /** After a refusal, the receiver is woken later. */
    boolean lend(int bytes) {
        boolean admitted = host.socket.dispatchRoom().admits(host.lentBytes + bytes);
        countLoan(admitted ? bytes : 0);
        return admitted;
    }

    void endLoan(int bytes) {
        countLoan(-Math.min(bytes, lentBytes));
    }

    private void countLoan(int change) {
        lentBytes += change;
        host.lentBytes += change;
        host.gateway.context.buffers().chargeOutput(change);
    }

    void endBrowsing() {
        endLoan(lentBytes);
        host.gateway.context.buffers().chargeOutput(-aheadBytes);
        aheadBytes = 0;
    }
}
