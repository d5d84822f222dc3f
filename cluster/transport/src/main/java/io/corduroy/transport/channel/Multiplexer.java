package io.corduroy.transport.channel;

import io.corduroy.transport.CloseReason;
import io.corduroy.transport.HandlerCalls;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.LinkOptions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Passes the events of one socket to its channels. On the socket's loop only, except where noted. */
abstract sealed class Multiplexer<F> implements LinkHandler<Packet<F>> permits ClientMultiplexer, ServerMultiplexer {
    static final int MAX_CHANNELS = 64;

    /** How long a client keeps a socket without channels, if it has asked for that. The server waits twice as long. */
    static final int KEEP_MS = 1_000;

    final SocketBacklog backlog = new SocketBacklog();

    private final Map<Integer, ChannelLink<F>> channels = new LinkedHashMap<>();
    private final ArrayDeque<ChannelLink<F>> inBurst = new ArrayDeque<>(1);
    private final long idleIntervalNs;

    private volatile @Nullable Link<Packet<F>> socket;
    private boolean shared;
    private boolean closing;
    private boolean socketPaused;
    private long idleCallNs;
    private int firstWriter;
    private long keepMs;
    private long unusedSinceNs;
    private boolean expiryScheduled;

    Multiplexer(LinkOptions options) {
        this.idleIntervalNs = TimeUnit.MILLISECONDS.toNanos(options.idle().writeMs());
    }

    final void setSocket(Link<Packet<F>> link) {
        socket = link;
    }

    /** Any thread. */
    final Link<Packet<F>> socket() {
        return Objects.requireNonNull(socket);
    }

    /** Whether a second channel has ever been asked for, or the socket is kept for one. */
    final boolean isShared() {
        return shared;
    }

    /** Keeps the socket open for a while after its last channel; 0 ends that. */
    final void keepFor(long timeMs) {
        keepMs = timeMs;
        shared |= timeMs > 0;
    }

    final Collection<ChannelLink<F>> channels() {
        return channels.values();
    }

    final @Nullable ChannelLink<F> channel(int number) {
        return channels.get(number);
    }

    final void add(ChannelLink<F> link, int number) {
        link.bind(this, number);
        channels.put(number, link);
        shared |= number != Packet.FIRST_CHANNEL;
    }

    final boolean remove(ChannelLink<F> link) {
        return channels.remove(link.number(), link);
    }

    // Channel events

    final void onBurst(ChannelLink<F> link) {
        inBurst.add(link);
    }

    final void endBursts() {
        while (!inBurst.isEmpty()) {
            inBurst.remove().endBurst();
        }
    }

    void onHandshakeFrame(F frame) {}

    void onHandshakeDone() {
        socket().raiseFrameLimit();
    }

    abstract void onMark(ChannelLink<F> link, Packet.Mark<F> mark);

    /** The copies held for paused channels have grown or shrunk. */
    void onHeld(long changeBytes) {}

    /** A channel was paused or resumed, or has come or gone. */
    final void updateReading() {
        if (mustStopReading() == socketPaused) {
            return;
        }
        socketPaused = !socketPaused;
        if (socketPaused) {
            socket().pauseReading();
        } else {
            socket().resumeReading();
        }
    }

    boolean mustStopReading() {
        for (ChannelLink<F> link : channels.values()) {
            if (!link.isPaused()) {
                return false;
            }
        }
        return !channels.isEmpty();
    }

    void closeAfter(Packet<F> last, String reason) {
        closing = true;
        socket().closeAfter(last, reason);
    }

    void onEnded(ChannelLink<F> link, CloseReason reason) {
        if (remove(link)) {
            sendClose(link.number(), reason.text());
        }
    }

    /** Tells the peer that a removed channel has ended. */
    final void sendClose(int number, String reason) {
        if (closing) {
            return;
        }
        if (channels.isEmpty() && keepMs == 0) {
            closeUnused(new Packet.Close<>(number), reason);
        } else {
            socket().send(new Packet.Close<>(number));
            updateReading();
            unusedSinceNs = socket().loop().nowNs();
            expireIfUnused(number);
        }
    }

    private void expireIfUnused(int number) {
        if (expiryScheduled || closing || !channels.isEmpty()) {
            return;
        }
        long leftMs = keepMs - TimeUnit.NANOSECONDS.toMillis(socket().loop().nowNs() - unusedSinceNs);
        if (leftMs <= 0) {
            closeUnused(new Packet.Close<>(number), "the socket is no longer used");
            return;
        }
        expiryScheduled = true;
        socket().loop().schedule(leftMs, () -> {
            expiryScheduled = false;
            expireIfUnused(number);
        });
    }

    /** Closes the socket, whose last channel has ended. */
    abstract void closeUnused(Packet<F> close, String reason);

    // Socket events

    @Override
    public final void onFrame(Link<Packet<F>> from, Packet<F> packet) {
        ChannelLink<F> link = channels.get(packet.channel());
        if (link != null && !link.isOpening() && !(packet instanceof Packet.Open<F>) && accepts(packet, link)) {
            link.onPacket(packet);
        } else {
            onOtherPacket(packet);
        }
    }

    /** A Close means nothing until the socket is shared, and other signals nothing before the first handshake. */
    private boolean accepts(Packet<F> packet, ChannelLink<F> link) {
        return shared
                || packet instanceof Packet.Incoming<F>
                || (!(packet instanceof Packet.Close<F>) && link.isHandshakeDone());
    }

    /** Handles an Open, and what is not for an open channel. */
    abstract void onOtherPacket(Packet<F> packet);

    @Override
    public void onTurnEnd(Link<Packet<F>> from) {
        endBursts();
        // A socket that other channels keep busy is never idle.
        if (shared && idleIntervalNs > 0 && from.loop().nowNs() - idleCallNs >= idleIntervalNs) {
            onIdle(from);
        }
    }

    @Override
    public final void onIdle(Link<Packet<F>> from) {
        idleCallNs = from.loop().nowNs();
        List.copyOf(channels()).forEach(link -> link.tell(HandlerCalls::onIdle));
    }

    /** The channels take turns at being first, since the first may fill the socket again. */
    @Override
    public final void onWritable(Link<Packet<F>> from) {
        List<ChannelLink<F>> order = new ArrayList<>(channels());
        Collections.rotate(order, firstWriter++);
        order.forEach(ChannelLink::onSocketWritable);
    }

    @Override
    public final void onFault(Link<Packet<F>> from, CloseReason reason) {
        ChannelLink<F> only = shared ? null : channels.get(Packet.FIRST_CHANNEL);
        if (only != null) {
            only.onFault(reason);
        }
    }

    @Override
    public void onClosed(Link<Packet<F>> from, CloseReason reason) {
        closing = true;
        List.copyOf(channels()).forEach(link -> link.onSocketClosed(reason));
    }
}
