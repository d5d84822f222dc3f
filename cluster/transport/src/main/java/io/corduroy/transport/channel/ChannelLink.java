package io.corduroy.transport.channel;

import io.corduroy.transport.CloseReason;
import io.corduroy.transport.CloseReason.Kind;
import io.corduroy.transport.HandlerCalls;
import io.corduroy.transport.Linger;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.budget.DispatchRoom;
import io.corduroy.transport.channel.ChannelOutput.Urgency;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.Cancellable;
import io.corduroy.transport.loop.ErrorText;
import io.corduroy.transport.loop.Log;
import io.corduroy.transport.loop.Loop;
import io.corduroy.transport.loop.NettyLoop;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A link that is one channel of a socket. Until the socket is shared, closing the link closes the socket. Afterwards
 * each side ends a channel with a {@link Packet.Close}, and the socket closes with its last channel.
 */
final class ChannelLink<F> implements Link<F> {
    private static final Log LOG = Log.of(ChannelLink.class);

    private enum State {
        OPENING,
        OPEN,
        /** The last frame is sent; the peer's Close is awaited. */
        CLOSING,
        CLOSED
    }

    private final HandlerCalls<F> handler;
    private final ChannelOutput<F> output;
    private final NettyLoop loop;
    private final FrameCodec<F> codec;
    private final LinkOptions options;
    private final String address;

    private volatile @Nullable Multiplexer<F> carrier;
    private volatile boolean opened;
    private volatile boolean ending;

    // Owned by the loop.
    private final HeldPackets<F> held = new HeldPackets<>(this::onHeld);
    private State state = State.OPENING;
    private int number;
    private boolean paused;
    private boolean inBurst;
    private boolean handshakeDone;
    private boolean peerClosed;
    private @Nullable Cancellable timer;
    private @Nullable CloseReason lastReason;
    private @Nullable ClientBypass<F> clientBypass;
    private @Nullable ServerBypass<F> serverBypass;
    private long lastTwin;

    ChannelLink(
            NettyLoop loop,
            FrameCodec<F> codec,
            LinkOptions options,
            String address,
            Function<ChannelLink<F>, HandlerCalls<F>> handler) {
        this.loop = loop;
        this.codec = codec;
        this.options = options;
        this.address = address;
        this.output = new ChannelOutput<>(loop, codec);
        this.handler = handler.apply(this);
    }

    // Link methods, called from any thread.

    @Override
    public Loop loop() {
        return loop;
    }

    @Override
    public String peer() {
        Multiplexer<F> on = carrier;
        return on == null || !opened ? address : on.socket().peer();
    }

    @Override
    public Optional<X509Certificate> peerCertificate() {
        Multiplexer<F> on = carrier;
        return on == null ? Optional.empty() : on.socket().peerCertificate();
    }

    @Override
    public boolean isOpen() {
        Multiplexer<F> on = carrier;
        return opened && !ending && on != null && on.socket().isOpen();
    }

    @Override
    public void send(F frame) {
        send(frame, Urgency.NORMAL);
    }

    @Override
    public void sendNow(List<F> frames) {
        if (!ending) {
            output.sendNow(frames);
        }
    }

    @Override
    public boolean tryTransmit(F frame) {
        return !ending && output.tryTransmit(frame);
    }

    @Override
    public void sendSoon(F frame) {
        send(frame, Urgency.SOON);
    }

    private void send(F frame, Urgency urgency) {
        if (!ending) {
            output.send(frame, urgency);
        }
    }

    @Override
    public void whenWritten(Runnable action) {
        output.whenWritten(action);
    }

    @Override
    public void whenTransmitted(ObjLongConsumer<Transmission> listener) {
        output.whenTransmitted(this, null, listener);
    }

    @Override
    public void whenTransmitted(F substitute, ObjLongConsumer<Transmission> listener) {
        output.whenTransmitted(this, ending ? null : substitute, listener);
    }

    @Override
    public void allowBypass() {
        loop.runOnLoop(() -> {
            if (carrier instanceof ClientMultiplexer<F> client && state == State.OPEN && clientBypass == null) {
                clientBypass = new ClientBypass<>(loop.nowNs(), client.connect);
                output.setBypass(clientBypass);
            }
        });
    }

    @Override
    public DispatchRoom dispatchRoom() {
        Multiplexer<F> on = carrier;
        return on == null || !opened ? DispatchRoom.UNLIMITED : on.socket().dispatchRoom();
    }

    @Override
    public boolean isWritable() {
        Multiplexer<F> on = carrier;
        return !ending && (on == null || !opened || (on.socket().isWritable() && !output.isBlocked()));
    }

    @Override
    public void pauseReading() {
        loop.runOnLoop(() -> setPaused(true));
    }

    @Override
    public void resumeReading() {
        loop.runOnLoop(() -> setPaused(false));
    }

    @Override
    public void raiseFrameLimit() {
        loop.runOnLoop(() -> {
            if (state == State.OPEN && carrier != null) {
                handshakeDone = true;
                setTimer(0, () -> {});
                carrier.onHandshakeDone();
            }
        });
    }

    @Override
    public void setReadIdle(int silenceMs) {
        Multiplexer<F> on = carrier;
        if (on != null) {
            on.socket().setReadIdle(silenceMs);
        }
    }

    @Override
    public boolean isReceivingFrame(long withinMs) {
        Multiplexer<F> on = carrier;
        return isOpen() && on != null && on.socket().isReceivingFrame(withinMs);
    }

    @Override
    public void lowerWriteIdle(int idleMs) {
        Multiplexer<F> on = carrier;
        if (on != null) {
            on.socket().lowerWriteIdle(idleMs);
        }
    }

    @Override
    public void close(String reason) {
        ending = true;
        loop.runOnLoop(() -> end(new CloseReason(Kind.LOCAL, reason)));
    }

    @Override
    public void closeAfter(F lastFrame, String reason) {
        if (!ending) {
            ending = true;
            loop.runOnLoop(() -> sendLast(lastFrame, new CloseReason(Kind.LOCAL, reason)));
        }
    }

    // Multiplexer events, on the loop.

    /** Assigns the link to a socket; it may move to another until it is open. */
    void bind(Multiplexer<F> to, int channel) {
        carrier = to;
        number = channel;
    }

    int number() {
        return number;
    }

    boolean isOpening() {
        return state == State.OPENING;
    }

    /** Whether it takes no input now. */
    boolean isPaused() {
        return paused && state == State.OPEN;
    }

    /** Whether this side has sent its last frame, and the peer has closed too. */
    boolean hasEndedInOrder() {
        return lastReason != null && peerClosed;
    }

    boolean isHandshakeDone() {
        return handshakeDone;
    }

    /** Replaces the link's one timer; 0 only cancels it. */
    void setTimer(long delayMs, Runnable task) {
        if (timer != null) {
            timer.cancel();
        }
        timer = delayMs == 0 ? null : loop.schedule(delayMs, task);
    }

    void onOpen(Multiplexer<F> on) {
        state = State.OPEN;
        opened = true;
        // The socket times the handshake of its first channel.
        setTimer(
                number == Packet.FIRST_CHANNEL ? 0 : options.handshake().timeoutMs(),
                () -> onFault(new CloseReason(
                        Kind.HANDSHAKE_TIMEOUT,
                        "the peer did not finish the handshake within "
                                + options.handshake().timeoutMs() + " ms")));
        output.start(on.socket(), number, on.backlog);
        handler.onOpen();
    }

    void onPacket(Packet<F> packet) {
        peerClosed |= packet instanceof Packet.Close<F>;
        if (state == State.OPEN && (paused || !held.isEmpty())) {
            held.add(packet);
        } else {
            handle(packet);
        }
    }

    private void handle(Packet<F> packet) {
        Multiplexer<F> on = carrier;
        if (on == null) {
            return;
        }
        if (packet instanceof Packet.Incoming<F> incoming) {
            if (state == State.OPEN) {
                handleFrame(on, incoming.bytes());
            }
        } else if (packet instanceof Packet.Mark<F> mark) {
            on.onMark(this, mark);
        } else if (packet instanceof Packet.Twin<F> twin) {
            onTwin(twin);
        } else if (packet instanceof Packet.Bypass<F> bypass) {
            onBypass(on, bypass);
        } else if (packet instanceof Packet.Close<F>) {
            endBurst();
            end(CloseReason.CHANNEL_CLOSED);
        }
    }

    /** From either socket. The second of a pair is dropped, so that a frame can come early but never late. */
    void onTwin(Packet.Twin<F> twin) {
        if (twin.number() > lastTwin) {
            lastTwin = twin.number();
            handle(twin.frame());
        }
    }

    private void onBypass(Multiplexer<F> on, Packet.Bypass<F> packet) {
        if (clientBypass != null) {
            clientBypass.onKey(packet.key());
        } else if (on instanceof ServerMultiplexer<F> server && state == State.OPEN && handshakeDone) {
            closeBypass();
            serverBypass = new ServerBypass<>(this, server.offeredBypasses);
            on.socket().send(new Packet.Bypass<>(number, serverBypass.key));
        }
    }

    private void closeBypass() {
        if (clientBypass != null) {
            clientBypass.close();
        } else if (serverBypass != null) {
            serverBypass.close();
        }
    }

    /** A client that has exited may have left its last frames on the bypass, so the link waits for the end of that. */
    void onSocketClosed(CloseReason reason) {
        if (serverBypass == null
                || state != State.OPEN
                || (reason.kind() != Kind.PEER && reason.kind() != Kind.IO_ERROR)) {
            end(reason);
            return;
        }
        setTimer(0, () -> {});
        timer = Linger.start(loop, options.lingerMs(), () -> end(reason));
        serverBypass.finish(() -> end(reason));
    }

    private void handleFrame(Multiplexer<F> on, ByteBuffer bytes) {
        F frame;
        try {
            frame = codec.decode(bytes);
        } catch (MalformedFrameException e) {
            onFault(new CloseReason(Kind.PROTOCOL_ERROR, ErrorText.of(e)));
            return;
        } catch (RuntimeException e) {
            LOG.debug("the decoder failed", e);
            onFault(new CloseReason(Kind.PROTOCOL_ERROR, "a frame could not be decoded: " + e));
            return;
        }
        if (!handshakeDone) {
            on.onHandshakeFrame(frame);
        }
        if (!inBurst) {
            inBurst = true;
            on.onBurst(this);
        }
        handler.onFrame(frame);
    }

    /** Applies a change that may let waiting frames go. */
    void changeWindow(Consumer<ChannelOutput<F>> change) {
        boolean blocked = output.isBlocked();
        change.accept(output);
        if (blocked && isWritable()) {
            tell(HandlerCalls::onWritable);
        }
    }

    void onSocketWritable() {
        if (!output.isBlocked()) {
            tell(HandlerCalls::onWritable);
        }
    }

    /** For input that does not come in a turn of the socket. */
    void endBursts() {
        if (carrier != null) {
            carrier.endBursts();
        }
    }

    void endBurst() {
        if (inBurst) {
            inBurst = false;
            tell(HandlerCalls::onTurnEnd);
        }
    }

    /** Calls the handler if the link is open. */
    void tell(Consumer<HandlerCalls<F>> call) {
        if (state == State.OPEN) {
            call.accept(handler);
        }
    }

    void onFault(CloseReason reason) {
        if (state == State.OPEN) {
            lastReason = reason;
            handler.onFault(reason);
        }
        if (state != State.CLOSING) {
            end(reason);
        }
    }

    // State changes, on the loop.

    void onHeld(long changeBytes) {
        if (carrier != null) {
            carrier.onHeld(changeBytes);
        }
    }

    private void setPaused(boolean pause) {
        paused = pause;
        if (state != State.OPEN || carrier == null) {
            return;
        }
        if (!pause && (!held.isEmpty() || serverBypass != null)) {
            loop.executeIfRunning(this::readHeld); // not here: the caller does not expect frames within its call
        }
        carrier.updateReading();
    }

    private void readHeld() {
        while (!paused && !held.isEmpty()) {
            handle(held.remove());
        }
        if (serverBypass != null) {
            serverBypass.deliver();
        }
        endBurst();
    }

    private void sendLast(F lastFrame, CloseReason reason) {
        Multiplexer<F> on = carrier;
        if (state != State.OPEN || on == null) {
            end(reason);
            return;
        }
        state = State.CLOSING;
        lastReason = lastReason == null ? reason : lastReason;
        held.clear();
        if (!on.isShared()) {
            on.closeAfter(new Packet.Outgoing<>(number, lastFrame), reason.text());
            return;
        }
        output.send(lastFrame, Urgency.NORMAL);
        if (peerClosed) {
            end(reason);
            return;
        }
        output.signal(new Packet.Close<>(number));
        setTimer(0, () -> {});
        timer = Linger.start(loop, options.lingerMs(), () -> end(reason));
        on.updateReading();
    }

    /** Ends the link, from any state. */
    void end(CloseReason reason) {
        if (state == State.CLOSED) {
            return;
        }
        state = State.CLOSED;
        ending = true;
        setTimer(0, () -> {});
        output.stop();
        closeBypass();
        held.clear();
        CloseReason reported = lastReason == null ? reason : lastReason;
        if (carrier != null) {
            carrier.onEnded(this, reported);
        }
        handler.onClosed(reported);
    }
}
