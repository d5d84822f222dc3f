package io.corduroy.transport;

import io.corduroy.transport.budget.BufferBudget;
import io.corduroy.transport.budget.InputBudget;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.InputAllowances;
import io.corduroy.transport.loop.InputTurn;
import io.corduroy.transport.loop.NettyLoop;
import org.jspecify.annotations.Nullable;

/**
 * What one accepted link may take of its loop's time and of a {@link BufferBudget}. It holds the link's input back, and
 * closes a link whose own frames or unread responses keep memory from others. On the loop only.
 */
final class LinkAllowance {
    /** The least input that counts as progress. */
    private static final int PROGRESS_BYTES = 16 << 10;

    /** The link. */
    interface Owner {
        boolean isPaused();

        /** Input that was held back may be offered again. */
        void readHeld();

        /** The peer is alive, although its input is held back. */
        void onPeerActive();

        /** The peer does not read its messages, and memory is scarce. */
        void onStalled();

        void evict(String reason);
    }

    private final NettyLoop loop;
    private final BufferBudget budget;
    private final TcpSender<?> sender;
    private final long maxQueuedBytes;
    private final Owner owner;
    private final InputAllowances share;

    private InputBudget.@Nullable Reservation reservation;
    private @Nullable Cancellable inputTimer;
    private @Nullable Cancellable outputTimer;
    private long readBytes;
    private long handshakeBytes;
    private boolean peerGone;

    /** @param maxQueuedBytes with more unwritten output, the peer's requests are not read */
    LinkAllowance(NettyLoop loop, BufferBudget budget, TcpSender<?> sender, long maxQueuedBytes, Owner owner) {
        this.loop = loop;
        this.budget = budget;
        this.sender = sender;
        this.maxQueuedBytes = maxQueuedBytes;
        this.owner = owner;
        this.share = loop.inputAllowances(() -> {
            owner.onPeerActive();
            owner.readHeld();
        });
    }

    // Input

    /** Whether the link may take its next frame, or part of one. */
    boolean mayRead(int inputBytes) {
        return share.mayRead(reservation == null ? inputBytes : Long.MAX_VALUE, sender.writtenBytes())
                && (peerGone || !isOutputFull());
    }

    /** Whether the server leaves the peer's input unread for want of time or memory. */
    boolean keepsPeerWaiting() {
        return share.awaitsTurn() || awaitsMemory();
    }

    private boolean isOutputFull() {
        return sender.queuedBytes() > maxQueuedBytes;
    }

    void onRead(int bytes) {
        readBytes += bytes;
        share.onRead(bytes);
    }

    /** Whether the link may begin to gather a frame of this length. */
    boolean mayGather(int frameBytes) {
        if (frameBytes <= BufferBudget.FREE_BYTES || peerGone) {
            return true;
        }
        if (reservation == null) {
            reservation = budget.input.reserve(frameBytes, () -> loop.executeIfRunning(this::onGranted));
            watchInput();
        }
        return reservation.isGranted();
    }

    private void onGranted() {
        watchInput();
        owner.onPeerActive();
        owner.readHeld();
    }

    private boolean awaitsMemory() {
        return reservation != null && !reservation.isGranted();
    }

    /** The link no longer needs the memory for a frame. */
    void releaseFrame() {
        if (reservation != null) {
            budget.input.release(reservation);
            reservation = null;
            cancel(inputTimer);
        }
    }

    /** Starts the stall time of an unfinished frame anew. It does not run while the server keeps the peer waiting. */
    void watchInput() {
        cancel(inputTimer);
        if (reservation == null || awaitsMemory() || owner.isPaused()) {
            return;
        }
        long before = readBytes;
        inputTimer = loop.schedule(budget.stallMs, () -> {
            if (readBytes - before < PROGRESS_BYTES && !share.awaitsTurn() && budget.isInputAwaited()) {
                owner.evict("it has stalled within a frame while other connections wait for that memory");
            } else {
                watchInput();
            }
        });
    }

    /** All input has arrived, so holding it back saves no memory. */
    void onPeerGone() {
        peerGone = true;
        loop.schedule(0, owner::readHeld);
    }

    /** A read buffer waits before the login. Anybody can open sockets, so such buffers are limited. */
    void onHeldInHandshake(int bufferBytes) {
        handshakeBytes += bufferBytes;
        if (!budget.chargeHandshake(bufferBytes) && handshakeBytes > InputTurn.LITTLE_BYTES) {
            owner.evict("too many connections have sent much data before their login");
        }
    }

    void releaseHandshake() {
        if (handshakeBytes > 0) {
            budget.chargeHandshake(-handshakeBytes);
            handshakeBytes = 0;
        }
    }

    // Output

    /** The socket has not taken all output. */
    void onBacklog() {
        if (budget.isOutputExhausted() && sender.hasResponseBacklog()) {
            owner.evict(
                    "the memory for unsent data is used up, and the peer does not read the responses to its requests");
        } else if (outputTimer == null) {
            watchOutput();
        }
    }

    private void watchOutput() {
        long before = sender.progress();
        outputTimer = loop.schedule(budget.stallMs, () -> {
            outputTimer = null;
            boolean stalled = sender.progress() == before;
            if (!stalled && isOutputFull()) {
                owner.onPeerActive();
            }
            boolean blocksOthers = sender.hasBacklog() && stalled && budget.isOutputScarce();
            if (blocksOthers && sender.hasResponseBacklog()) {
                owner.evict("it has stopped reading its responses while the memory for unsent data is scarce");
            } else if (blocksOthers) {
                owner.onStalled();
            }
            if (sender.hasBacklog()) {
                watchOutput();
            }
        });
    }

    void stop() {
        releaseHandshake();
        releaseFrame();
        cancel(outputTimer);
    }

    private static void cancel(@Nullable Cancellable timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
