package io.corduroy.membership;

import io.corduroy.transport.loop.TaskGuard;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server socket that returns only connections that completed the {@link PeerHandshake} handshake.
 *
 * <p>Handshakes run concurrently. JGroups accepts one connection at a time, so a silent peer would block all others,
 * and two nodes that connect to each other simultaneously would deadlock.
 */
final class PeerServerSocket extends ServerSocket {
    private static final Logger LOG = LoggerFactory.getLogger(PeerServerSocket.class);
    private static final int MAX_HANDSHAKES = 32;
    private static final long LOOK_MS = 200;

    private final PeerSockets all;
    /** Held during accept. The operating system keeps the port bound until the accepting thread has woken up. */
    private final Object accepting = new Object();

    /** Bounded, because without TLS or a secret every connection passes, and each holds a file descriptor. */
    private final BlockingQueue<Socket> passed = new LinkedBlockingQueue<>(MAX_HANDSHAKES);

    private final ThreadPoolExecutor handshakeThreads = new ThreadPoolExecutor(
            0, MAX_HANDSHAKES + 1, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), PeerSockets::daemon);

    PeerServerSocket(PeerSockets all) throws IOException {
        this.all = all;
        setReuseAddress(true);
    }

    @Override
    public void bind(SocketAddress address, int backlog) throws IOException {
        super.bind(address, backlog);
        handshakeThreads.execute(this::receive);
        all.bound().complete(null);
    }

    private void receive() {
        Runnable receiveOne = this::receiveOne;
        while (!isClosed()) {
            TaskGuard.run(LOG, "accepting a JGroups connection", receiveOne);
        }
    }

    private void receiveOne() {
        PeerSocket caller = new PeerSocket(all);
        try {
            synchronized (accepting) {
                implAccept(caller);
            }
            all.remember(caller);
            handshakeThreads.execute(() -> admit(caller));
        } catch (IOException | RejectedExecutionException e) { // closed, out of files, or too many handshakes
            PeerSockets.closeQuietly(caller);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private void admit(PeerSocket caller) {
        SocketAddress from = caller.getRemoteSocketAddress();
        try {
            caller.handshake(false);
            if (!passed.offer(caller)) {
                throw new SocketException("too many connections are waiting");
            }
        } catch (IOException e) {
            PeerSockets.closeQuietly(caller);
            all.onIncomingRejected(from, e);
        }
    }

    @Override
    public Socket accept() throws IOException {
        try {
            while (!isClosed()) {
                Socket next = passed.poll(LOOK_MS, TimeUnit.MILLISECONDS);
                if (next != null) {
                    return next;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // JGroups stops its thread by interrupting it
        }
        throw new SocketException("closed");
    }

    /** Returns when the port is free. */
    @Override
    public void close() throws IOException {
        all.forget(this);
        super.close();
        synchronized (accepting) {
            handshakeThreads.shutdown();
        }
    }
}
