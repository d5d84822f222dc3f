package io.corduroy.transport;

import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.NettyLoop;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One side of an in-VM link. Sent frames stay in its queue until the other side's loop takes them, and count against
 * the sender until the receiver's handler has returned.
 *
 * <pre>
 *  OPENING ──▶ OPEN ──▶ CLOSING ──▶ CLOSED      (and from each one straight to CLOSED)
 * </pre>
 */
final class InVmLink<F> implements Link<F>, NettyLoop.OwnedLink {

    private static final Log LOG = Log.of(InVmLink.class);

    private static final int FRAMES_PER_TURN = 256; // then the other links of the loop have their turn

    private enum State {
        OPENING,
        OPEN,
        CLOSING,
        CLOSED
    }

    private final NettyLoop loop;
    private final FrameCodec<F> codec;
    private final LinkOptions options;
    private final String peer;
    private final SendQueue<F> outgoing;
    private final HandlerCalls<F> handler;
    private final AtomicBoolean receiveAsked = new AtomicBoolean();
    private final Runnable onReceiveAsked = this::onReceiveAsked;
    private final Runnable flush = this::flush;
    private volatile @Nullable InVmLink<F> other; // set once, before either side opens
    private volatile boolean opened;
    private volatile boolean ending; // closing: later sends are dropped

    // Owned by the loop.
    private State state = State.OPENING;
    private boolean paused;
    private boolean flushAsked;
    private @Nullable CloseReason lastReason; // reported after closeAfter completes
    private @Nullable CloseReason peerLastReason; // set once the peer has called closeAfter
    private @Nullable Cancellable lingerTimer;

    private InVmLink(
            NettyLoop loop,
            FrameCodec<F> codec,
            LinkOptions options,
            String peer,
            Function<InVmLink<F>, HandlerCalls<F>> handler) {
        this.loop = loop;
        this.codec = codec;
        this.options = options;
        this.peer = peer;
        this.outgoing = new SendQueue<>(
                options.waterMarks().lowBytes(), options.waterMarks().highBytes(), null);
        this.handler = handler.apply(this);
    }

    static <F> InVmLink<F> connecting(
            NettyLoop loop, FrameCodec<F> codec, LinkOptions options, String peer, LinkHandler<F> handler) {
        return new InVmLink<>(loop, codec, options, peer, link -> HandlerCalls.connecting(link, handler, link::end));
    }

    static <F> InVmLink<F> accepting(
            NettyLoop loop,
            FrameCodec<F> codec,
            LinkOptions options,
            String peer,
            Function<Link<F>, LinkHandler<F>> acceptor) {
        return new InVmLink<>(loop, codec, options, peer, link -> HandlerCalls.accepting(link, acceptor, link::end));
    }

    static <F> void pair(InVmLink<F> near, InVmLink<F> far) {
        near.other = far;
        far.other = near;
    }

    // Link methods, called from any thread.

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String peer() {
        return peer;
    }

    @Override
    public boolean isOpen() {
        return opened && !ending;
    }

    @Override
    public void send(F frame) {
        if (!ending) {
            offer(frame);
        }
    }

    @Override
    public boolean isWritable() {
        return !ending && outgoing.isWritable();
    }

    @Override
    public void pauseReading() {
        loop.runOnLoop(() -> paused = true);
    }

    @Override
    public void resumeReading() {
        loop.runOnLoop(() -> {
            paused = false;
            askToReceive();
        });
    }

    /** In-VM links have no handshake limit. */
    @Override
    public void raiseFrameLimit() {}

    /** In-VM links have no idle timeout. */
    @Override
    public void setReadIdle(int silenceMs) {}

    @Override
    public void close(String reason) {
        ending = true;
        loop.runOnLoop(() -> end(new CloseReason(Kind.LOCAL, reason)));
    }

    @Override
    public void closeAfter(F lastFrame, String reason) {
        if (!ending) {
            ending = true;
            offer(lastFrame);
            loop.runOnLoop(() -> beginClose(new CloseReason(Kind.LOCAL, reason)));
        }
    }

    private void offer(F frame) {
        outgoing.offer(frame, codec.sizeOf(frame));
        if (!loop.inLoop()) {
            flush();
        } else if (!flushAsked) {
            flushAsked = true;
            loop.flushAtEndOfTurn(flush);
        }
    }

    /** Makes the other side look into our queue. */
    private void flush() {
        if (loop.inLoop()) {
            flushAsked = false;
        }
        InVmLink<F> receiver = other;
        if (receiver != null) {
            receiver.askToReceive();
        }
    }

    // Calls from the other side, on any thread.

    private void askToReceive() {
        if (!receiveAsked.get() && receiveAsked.compareAndSet(false, true)) {
            loop.executeIfRunning(onReceiveAsked);
        }
    }

    private void tellWritable() {
        loop.executeIfRunning(() -> {
            if (state == State.OPEN) {
                handler.onWritable();
            }
        });
    }

    private void tellLastWords(CloseReason reason) {
        loop.executeIfRunning(() -> {
            peerLastReason = peerClosed(reason);
            if (state == State.CLOSING) {
                end(peerLastReason); // both sides are closing, so neither reads
            } else {
                receive();
            }
        });
    }

    private void tellClosed(CloseReason reason) {
        loop.executeIfRunning(() -> end(peerClosed(reason)));
    }

    private static CloseReason peerClosed(CloseReason reason) {
        return new CloseReason(Kind.PEER, "the peer closed the link: " + reason.text());
    }

    // On the loop.

    void start() {
        loop.add(this);
    }

    /** The accepting side opens first, so that it can respond to the first frame. */
    void openBoth() {
        start();
        open();
        InVmLink<F> near = other;
        if (near != null) {
            near.loop.executeIfRunning(near::open);
        }
    }

    private void open() {
        if (state == State.OPENING) {
            moveTo(State.OPEN, "ready");
            opened = true;
            handler.onOpen();
            askToReceive();
        }
    }

    private void onReceiveAsked() {
        receiveAsked.set(false); // before polling, so a sender that found it set has already queued its frame
        receive();
    }

    private void receive() {
        InVmLink<F> sender = other;
        if (sender == null || state != State.OPEN) {
            return;
        }
        int frames = deliver(sender);
        if (state != State.OPEN) {
            return;
        }
        if (frames > 0) {
            handler.onTurnEnd();
        }
        CloseReason end = peerLastReason;
        if (!sender.outgoing.isEmpty() && !paused) {
            askToReceive();
        } else if (end != null && sender.outgoing.isEmpty()) {
            end(end);
        }
    }

    private int deliver(InVmLink<F> sender) {
        int frames = 0;
        while (frames < FRAMES_PER_TURN && !paused && state == State.OPEN) {
            SendQueue.Entry<F> entry = sender.outgoing.poll();
            if (entry == null) {
                break;
            }
            frames++;
            handler.onFrame(entry.take());
            if (sender.outgoing.release(entry.bytes())) {
                sender.tellWritable();
            }
        }
        return frames;
    }

    private void beginClose(CloseReason reason) {
        InVmLink<F> listening = other;
        if (state != State.OPEN || listening == null) {
            end(reason);
            return;
        }
        moveTo(State.CLOSING, reason.text());
        lastReason = reason;
        lingerTimer = Linger.start(loop, options.lingerMs(), () -> end(reason));
        listening.tellLastWords(reason);
    }

    @Override
    public void onLoopStopping() {
        end(new CloseReason(Kind.LOOP_STOPPED, "this side is shutting down"));
    }

    /** Ends this side, from whatever state, and tells the other. */
    void end(CloseReason reason) {
        if (state == State.CLOSED) {
            return;
        }
        CloseReason reported = lastReason == null ? reason : lastReason;
        moveTo(State.CLOSED, reported.text());
        ending = true;
        if (lingerTimer != null) {
            lingerTimer.cancel();
        }
        loop.remove(this);
        InVmLink<F> left = other;
        if (left != null) {
            left.tellClosed(reported);
        }
        handler.onClosed(reported);
    }

    private void moveTo(State next, String why) {
        LOG.debug("link: peer={} {} -> {}: {}", peer, state, next, why);
        state = next;
    }
}
