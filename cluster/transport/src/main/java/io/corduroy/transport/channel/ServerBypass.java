package io.corduroy.transport.channel;

import io.corduroy.transport.Link;
import io.corduroy.transport.loop.NettyLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The accepting end of a channel's bypass. Passes the packets of its socket to the channel, which may be on another loop, and
 * keeps them while that is paused.
 */
final class ServerBypass<F> {
    /** Over twice what a client sends ahead of its returned marks. The socket is not read while so many packets wait. */
    static final int MAX_WAITING = 2_048;

    static final int MAX_FRAME_BYTES = 64;

    final UUID key = UUID.randomUUID();

    private final ChannelLink<F> channel;
    private final NettyLoop loop;
    private final Map<UUID, ServerBypass<F>> offered;

    // Guarded by this.
    private @Nullable Link<Packet<F>> socket;
    private boolean closed;

    // Owned by the socket's loop.
    private List<Packet<F>> read = new ArrayList<>();
    private int unhandled;

    // Owned by the channel's loop.
    private final HeldPackets<F> arrived;
    private boolean inputEnded;
    private @Nullable Runnable afterInput;

    /** @param offered the bypasses of a listener that await their sockets */
    ServerBypass(ChannelLink<F> channel, Map<UUID, ServerBypass<F>> offered) {
        this.channel = channel;
        this.loop = NettyLoop.of(channel.loop());
        this.offered = offered;
        this.arrived = new HeldPackets<>(channel::onHeld);
        offered.put(key, this);
    }

    // On the socket's loop

    /** Returns false if the channel has given up this bypass. */
    synchronized boolean attach(Link<Packet<F>> presenting) {
        socket = closed ? null : presenting;
        return !closed;
    }

    /** Returns false if a bypass does not carry such a packet. */
    boolean onPacket(Packet<F> packet) {
        boolean allowed = packet instanceof Packet.Twin<F> twin
                ? twin.frame() instanceof Packet.Incoming<F> frame
                        && frame.bytes().remaining() <= MAX_FRAME_BYTES
                : packet instanceof Packet.Mark<F>;
        if (allowed) {
            read.add(HeldPackets.copyOf(packet));
            if (++unhandled == MAX_WAITING) {
                socket().pauseReading();
                onTurnEnd();
            }
        }
        return allowed;
    }

    void onTurnEnd() {
        if (!read.isEmpty()) {
            List<Packet<F>> packets = read;
            read = new ArrayList<>();
            loop.runOnLoop(() -> {
                if (!isClosed()) {
                    packets.forEach(arrived::add);
                    deliver();
                }
            });
        }
    }

    void onSocketClosed() {
        onTurnEnd();
        loop.runOnLoop(() -> {
            inputEnded = true;
            deliver();
        });
    }

    private void onHandled(int count) {
        boolean wasFull = unhandled >= MAX_WAITING;
        unhandled -= count;
        if (wasFull && unhandled < MAX_WAITING) {
            socket().resumeReading();
        }
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private synchronized Link<Packet<F>> socket() {
        return Objects.requireNonNull(socket);
    }

    // On the channel's loop

    /** Passes on what has arrived, as far as the channel takes it. */
    void deliver() {
        int count = 0;
        for (; !arrived.isEmpty() && (afterInput != null || !channel.isPaused()); count++) {
            Packet<F> packet = arrived.remove();
            if (packet instanceof Packet.Twin<F> twin) {
                channel.onTwin(twin);
            } else {
                socket().send(packet);
            }
        }
        channel.endBursts();
        if (afterInput != null && inputEnded) {
            afterInput.run();
        } else if (afterInput == null && count > 0) {
            int handled = count;
            NettyLoop.of(socket().loop()).executeIfRunning(() -> onHandled(handled));
        }
    }

    /**
     * The channel's own socket has ended. Passes on the remaining input, up to {@link #MAX_WAITING} packets and despite a
     * pause, and then runs the action.
     */
    void finish(Runnable action) {
        synchronized (this) {
            inputEnded |= socket == null;
        }
        afterInput = action;
        deliver();
    }

    void close() {
        offered.remove(key);
        arrived.clear();
        Link<Packet<F>> open;
        synchronized (this) {
            closed = true;
            open = socket;
        }
        if (open != null) {
            open.close("its connection has ended, or has asked for another bypass");
        }
    }
}
