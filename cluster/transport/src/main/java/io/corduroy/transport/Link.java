package io.corduroy.transport;

import io.corduroy.transport.budget.DispatchRoom;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.Loops;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

/**
 * One connection between two processes, or between two parts of one, that carries frames both ways.
 *
 * <p>A link belongs to one {@link Loop}, on which its {@link LinkHandler} is called. All methods here may be called from any
 * thread and none blocks; those that change the reading side take effect at once when called on the loop and soon otherwise.
 *
 * @param <F> the type of the frames
 */
public interface Link<F> {
    /** The outcome of {@link #whenTransmitted(ObjLongConsumer)}. */
    enum Transmission {
        /** The frames reach the peer even if this process exits now. */
        TRANSMITTED,
        /** The link has closed, and may have dropped them. */
        CLOSED;

        /** The outcome when a wait for frames on this link has just ended. */
        public static Transmission of(Link<?> link) {
            return link.isOpen() ? TRANSMITTED : CLOSED;
        }
    }

    /** The outcome of {@link #whenWriteEnds}. */
    enum WriteOutcome {
        /** The socket has taken all of the frame. */
        WRITTEN,
        /** The link has closed during a write of several frames, so the peer may have this one. */
        IN_DOUBT,
        /** The peer cannot have the whole frame. */
        DROPPED
    }

    /** The loop that owns this link. */
    Loop loop();

    /** The peer's address, for logs: {@code 10.0.0.7:51234}, {@code in-vm:orders}. */
    String peer();

    /** The peer's certificate, if the TLS handshake verified one. Call on the loop of an open link. */
    default Optional<X509Certificate> peerCertificate() {
        return Optional.empty();
    }

    /** Whether {@code onOpen} has been called and neither side has closed the link. */
    boolean isOpen();

    /**
     * Queues a frame. Frames sent by one thread arrive in its order; so do frames of which one was sent after the other's
     * {@code send} returned. What is sent from the loop is flushed at the end of its turn, what comes from elsewhere as soon as
     * the loop gets to it: frames that wait together are written together.
     *
     * <p>The frame and its payload must not change any more. Before {@code onOpen} a frame waits for the link to open; on a
     * closed link it is dropped, which {@code onClosed} has told or will tell. A frame that is larger than the codec allows
     * closes the link.
     */
    void send(F frame);

    /**
     * Like {@link #send} for each frame, but the calling thread writes them itself if it can, which saves waking the loop. That
     * needs a plaintext link opened on {@link Loops#startForDirectWrites}, few bytes and an empty queue. Never blocks.
     */
    default void sendNow(List<F> frames) {
        frames.forEach(this::send);
    }

    /** On the link's loop, writes the queued frames now instead of at the end of the turn. Does nothing on another thread. */
    default void writeQueued() {}

    /**
     * Writes a frame on the calling thread, if the operating system would transmit it at once. Never blocks. After
     * {@link #allowBypass} the frame can overtake earlier ones.
     *
     * @return false if it did not; the frame may then still arrive, or not
     */
    default boolean tryTransmit(F frame) {
        return false;
    }

    /** Like {@link #send}, but the frame may wait a few milliseconds to share a write with later ones. */
    default void sendSoon(F frame) {
        send(frame);
    }

    /**
     * Runs an action once the frames sent so far have been written to the socket, or the link has closed and dropped
     * them. Their payloads may then be reused. A link without a socket runs it immediately, and its payloads may not. The
     * action runs on the calling thread or on the link's loop.
     */
    default void whenWritten(Runnable action) {
        action.run();
    }

    /** Like {@link #whenWritten}, with the outcome of the frame that was just sent. Call both on the loop. */
    default void whenWriteEnds(Consumer<WriteOutcome> listener) {
        whenWritten(() -> listener.accept(isOpen() ? WriteOutcome.WRITTEN : WriteOutcome.IN_DOUBT));
    }

    /** The memory for messages to this link's socket. */
    default DispatchRoom dispatchRoom() {
        return DispatchRoom.UNLIMITED;
    }

    /**
     * Whether the send queue is short enough. False from when it exceeds the high water mark until it falls to the low
     * one, when {@link LinkHandler#onWritable} is called; false when closed. An unwritable link still accepts frames,
     * so senders must check.
     */
    boolean isWritable();

    /**
     * Like {@link #whenWritten}, for frames that must survive this process. Behind much data they could stay in the
     * socket's send buffer, so the link then waits until the peer has handled them. That needs a peer that returns marks;
     * with any other it waits only for the write.
     *
     * @param listener gets the outcome, and the nanoseconds spent waiting for the peer while the socket was shared
     */
    default void whenTransmitted(ObjLongConsumer<Transmission> listener) {
        whenWritten(() -> listener.accept(Transmission.of(this), 0));
    }

    /**
     * Like {@link #whenTransmitted(ObjLongConsumer)}, if it is enough that a substitute for the frames survives. After
     * {@link #allowBypass}, the link may send that too, and let it overtake them.
     */
    default void whenTransmitted(F substitute, ObjLongConsumer<Transmission> listener) {
        whenTransmitted(listener);
    }

    /**
     * Lets a connecting link open a second socket while it is crowded with its own data. That carries substitutes and the frames
     * of {@link #tryTransmit}, of at most 64 bytes each. They can arrive before frames that were sent earlier, but never after
     * later ones. The peer must support it.
     */
    default void allowBypass() {}

    /**
     * Stops calling {@code onFrame} and reading the socket, which pushes back on the peer. On the loop it takes effect
     * at once, even within a burst of frames. The read-idle timeout is suspended meanwhile.
     */
    void pauseReading();

    /** Undoes {@link #pauseReading()}. */
    void resumeReading();

    /**
     * Ends the handshake: the frame limit rises from {@link LinkOptions.Handshake#maxFrameBytes()} to {@link
     * FrameCodec#maxFrameBytes()}, and {@link LinkOptions.Handshake#timeoutMs()} no longer applies. Call it once the
     * peer is authenticated.
     */
    void raiseFrameLimit();

    /**
     * Replaces {@link LinkOptions.Idle#readMs()}, once the peer's heartbeat interval is known. No effect in-VM.
     *
     * @param silenceMs the timeout; 0 disables it
     */
    void setReadIdle(int silenceMs);

    /**
     * Whether part of a frame has arrived on this link's socket, with its latest bytes within the given time. That is nearly
     * always so while the network limits the input.
     */
    default boolean isReceivingFrame(long withinMs) {
        return false;
    }

    /** Lowers {@link LinkOptions.Idle#writeMs()} to at most this, for all links of the socket. Without a meaning in-VM. */
    default void lowerWriteIdle(int idleMs) {}

    /** Raises {@link LinkOptions#lingerMs()} for a later {@link #closeAfter} of a TCP link, unless that follows a fault. */
    default void raiseLinger(int lingerMs) {}

    /**
     * Closes the link now and drops unwritten frames. Idempotent: the first reason counts.
     *
     * @param reason for our side's {@code onClosed} and log; a TCP peer only sees that the link ended
     */
    void close(String reason);

    /**
     * Sends a last frame after those already queued, closes the link when all were written, and gives up after
     * {@link LinkOptions#lingerMs()}. From now on nothing is received or sent any more.
     */
    void closeAfter(F lastFrame, String reason);

    /** Like {@link #closeAfter}, for a protocol that has no last frame. Only a TCP link waits; others close now. */
    default void closeAfterQueued(String reason) {
        close(reason);
    }
}
