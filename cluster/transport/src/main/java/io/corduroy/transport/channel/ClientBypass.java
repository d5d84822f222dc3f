package io.corduroy.transport.channel;

import io.corduroy.transport.CloseReason;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import io.corduroy.transport.loop.Log;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connecting end of a channel's bypass: a second socket for small frames that must not wait behind the channel's own data.
 * It opens when such waits add up, and closes when it is idle. Thread-safe. See {@code decisions/0002-multiplexing.md}.
 */
final class ClientBypass<F> implements LinkHandler<Packet<F>> {
    private static final Log LOG = Log.of(ClientBypass.class);

    /** The bypass opens when frames have waited this long in one period. */
    private static final long MAX_WAITED_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    /** An attempt can fail each time, for example if a load balancer leads it to another server. */
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);

    private final Function<LinkHandler<Packet<F>>, Link<Packet<F>>> connect;

    private @Nullable Link<Packet<F>> socket;
    /** Null until the server has accepted the socket. */
    private @Nullable SocketBacklog backlog;

    private boolean awaitsKey;
    private boolean used;
    private long waitedNs;
    private long periodStartNs;
    private long retryAtNs;

    ClientBypass(long nowNs, Function<LinkHandler<Packet<F>>, Link<Packet<F>>> connect) {
        this.connect = connect;
        this.retryAtNs = nowNs;
    }

    /** A frame has waited behind the channel's data. Returns whether the caller must ask the server for a key. */
    synchronized boolean onWaited(long waitNs, long nowNs) {
        if (waitedNs == 0 || nowNs - periodStartNs > PERIOD_NS) {
            periodStartNs = nowNs;
            waitedNs = 0;
        }
        waitedNs += waitNs;
        if (waitedNs < MAX_WAITED_NS || awaitsKey || socket != null || nowNs - retryAtNs < 0) {
            return false;
        }
        awaitsKey = true;
        retryAtNs = nowNs + RETRY_NS;
        return true;
    }

    synchronized void onKey(UUID key) {
        if (awaitsKey) {
            awaitsKey = false;
            socket = connect.apply(this);
            socket.send(new Packet.Bypass<>(Packet.FIRST_CHANNEL, key));
        }
    }

    /** The socket for so many further bytes, or null if the operating system might not transmit them at once. */
    synchronized @Nullable Link<Packet<F>> reserve(int bytes) {
        if (socket == null || backlog == null || backlog.isLarge()) {
            return null;
        }
        if (backlog.needsMark()) {
            socket.sendNow(List.of(new Packet.Mark<>(Packet.FIRST_CHANNEL, backlog.onMarked())));
        }
        backlog.onQueued(bytes);
        used = true;
        return socket;
    }

    /** The channel has ended. */
    void close() {
        Link<Packet<F>> open;
        synchronized (this) {
            awaitsKey = false;
            open = socket;
        }
        if (open != null) {
            open.close("its connection has ended");
        }
    }

    @Override
    public void onOpen(Link<Packet<F>> opened) {}

    /** The first mark accepts the key. */
    @Override
    public synchronized void onFrame(Link<Packet<F>> from, Packet<F> packet) {
        if (packet instanceof Packet.Mark<F> mark) {
            if (backlog == null) {
                backlog = new SocketBacklog();
                retryAtNs = from.loop().nowNs();
                from.raiseFrameLimit();
                from.setReadIdle(0);
            }
            backlog.onRead(mark.position());
        }
    }

    /** The socket does not notice the writes of other threads. */
    @Override
    public synchronized void onIdle(Link<Packet<F>> idle) {
        if (!used) {
            idle.close("the bypass is no longer used");
        }
        used = false;
    }

    @Override
    public synchronized void onClosed(Link<Packet<F>> closed, CloseReason reason) {
        LOG.debug("bypass closed: peer={} reason={}", closed.peer(), reason);
        socket = null;
        backlog = null;
    }
}
