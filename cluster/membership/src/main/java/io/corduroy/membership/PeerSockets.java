package io.corduroy.membership;

import io.corduroy.transport.secret.UnauthenticatedPeerException;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.jgroups.util.DefaultSocketFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The socket factory of one JGroups channel. Its sockets authenticate their peers, and all can be closed at once if the
 * channel hangs. Thread-safe.
 */
final class PeerSockets extends DefaultSocketFactory implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerSockets.class);
    /** Minimum interval between warnings about one host. A rejected node retries every second. */
    private static final long SILENCE_NS = TimeUnit.MINUTES.toNanos(1);

    private static final int MOST_HOSTS = 100;

    private final PeerHandshake handshake;
    private final Set<Closeable> open = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> toldNs = new LinkedHashMap<>();
    private final CompletableFuture<Void> bound = new CompletableFuture<>();
    private volatile boolean closed;

    PeerSockets(PeerHandshake handshake) {
        this.handshake = handshake;
    }

    PeerHandshake handshake() {
        return handshake;
    }

    /** Completes when a listening socket has its port. */
    CompletableFuture<Void> bound() {
        return bound;
    }

    /** Creates an outgoing socket for JGroups' {@code TCP}. */
    @Override
    public Socket createSocket(String service) throws IOException {
        PeerSocket socket = new PeerSocket(this);
        remember(socket);
        socket.setReuseAddress(true); // a local node that restarts can bind its port even if this socket got it
        return socket;
    }

    /** Creates the listening socket for JGroups' {@code TCP}. */
    @Override
    public ServerSocket createServerSocket(String service) throws IOException {
        PeerServerSocket socket = new PeerServerSocket(this);
        remember(socket);
        return socket;
    }

    void remember(Closeable socket) throws SocketException {
        open.add(socket);
        if (closed) {
            closeQuietly(socket);
            throw new SocketException("the channel is closed");
        }
    }

    void forget(Closeable socket) {
        open.remove(socket);
    }

    /** Closes all sockets, which wakes every thread blocked on one. */
    @Override
    public void close() {
        closed = true;
        open.forEach(PeerSockets::closeQuietly);
    }

    static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("cannot close a socket", e);
        }
    }

    static Thread daemon(Runnable task) {
        Thread thread = new Thread(task, "corduroy-door");
        thread.setDaemon(true);
        return thread;
    }

    /** Logs a failed handshake of an incoming connection. */
    void onIncomingRejected(SocketAddress from, IOException why) {
        if (!closed && shouldLog(from)) {
            LOG.warn("rejected a membership connection from {}: {}; {}", text(from), why.getMessage(), remedy(why));
        }
    }

    /**
     * Logs a failed handshake of an outgoing connection.
     *
     * @return an exception that JGroups treats as an unreachable node: it retries without logging each attempt
     */
    SocketException onOutgoingRejected(SocketAddress by, IOException why) {
        if (!closed && shouldLog(by)) {
            LOG.warn("membership handshake with {} failed: {}; {}", text(by), why.getMessage(), remedy(why));
        }
        SocketException unreachable = new SocketException(why.getMessage());
        unreachable.initCause(why);
        return unreachable;
    }

    private static String text(SocketAddress address) {
        InetSocketAddress inet = (InetSocketAddress) address;
        return inet.getHostString() + ":" + inet.getPort();
    }

    private static String remedy(IOException why) {
        if (why instanceof UnauthenticatedPeerException) {
            return "all nodes of a cluster need the same cluster.secret";
        }
        return why instanceof SSLException
                ? "all nodes of a cluster need cluster.tls, and certificates that the others trust"
                : "if it is a node of this cluster, it is unresponsive or its cluster.tls or cluster.secret differ";
    }

    private synchronized boolean shouldLog(SocketAddress address) {
        String host = ((InetSocketAddress) address).getHostString();
        long nowNs = System.nanoTime();
        Long lastNs = toldNs.get(host);
        if (lastNs != null && nowNs - lastNs < SILENCE_NS) {
            return false;
        }
        toldNs.remove(host);
        toldNs.put(host, nowNs);
        if (toldNs.size() > MOST_HOSTS) {
            toldNs.remove(toldNs.keySet().iterator().next());
        }
        return true;
    }
}
