package io.corduroy.client.link;

import io.corduroy.client.config.ClientOptions;
import io.corduroy.transport.Link;
import io.corduroy.transport.LinkOptions;
import io.corduroy.transport.tls.TlsOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a connection shares sockets, and makes it reconnect on its own socket when its acknowledgments keep
 * waiting behind bulk data, where each costs a slow round trip. Guarded by the engine's lock.
 */
public final class SocketSharing {
    /** A connection may have to leave a shared socket, so it shares only if it has this long to reconnect. */
    private static final long MIN_RECONNECT_MS = 5_000;

    /** A connection leaves when its sessions have waited this long in one period. */
    private static final long MAX_WAITED_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(1);

    private Optional<?> group = Optional.empty();
    private long waitedNs;
    private long periodStartNs;
    private @Nullable Link<?> leaving;

    /** Connections of equal factories may share sockets. */
    static SocketSharing of(Object factory, ClientOptions options, LinkOptions linkOptions) {
        SocketSharing sharing = new SocketSharing();
        // A certificate is checked once per socket, so a revoked one could open further connections on a shared socket.
        if (options.multiplex()
                && linkOptions.tls().flatMap(TlsOptions::identity).isEmpty()
                && (options.reconnectTimeoutMs() < 0 || options.reconnectTimeoutMs() >= MIN_RECONNECT_MS)) {
            sharing.group = Optional.of(List.of(factory, linkOptions));
        }
        return sharing;
    }

    /** New links of equal groups share a socket; empty for a socket of their own. */
    Optional<?> group() {
        return group;
    }

    /** An acknowledgment has waited behind other data on a shared socket. */
    void onWaited(long waitNs) {
        long nowNs = System.nanoTime();
        if (waitedNs == 0 || nowNs - periodStartNs > PERIOD_NS) {
            periodStartNs = nowNs;
            waitedNs = 0;
        }
        waitedNs += waitNs;
    }

    /** Returns whether the caller must {@link #leave} the link. One link leaves at a time. */
    boolean beginLeaving(Link<?> link) {
        if (waitedNs < MAX_WAITED_NS
                || System.nanoTime() - periodStartNs >= 2 * PERIOD_NS
                || (leaving != null && leaving.isOpen())) {
            return false;
        }
        waitedNs = 0;
        leaving = link;
        return true;
    }

    /** Whether the link is about to be closed, and would drop what it has not written. */
    boolean isLeaving(Link<?> link) {
        return link == leaving;
    }

    /**
     * Closes the link, and gives later links sockets of their own. On the link's loop.
     *
     * @param releasing whether a release awaits its response. The connection then stays until its next acknowledgment,
     *     since a repeated release can count a delivery twice
     */
    void leave(Link<?> link, boolean releasing) {
        if (releasing) {
            leaving = null;
            waitedNs = MAX_WAITED_NS;
            return;
        }
        group = Optional.empty();
        if (link.isOpen()) {
            link.close("moving from a congested shared socket to its own");
        }
    }
}
