package io.corduroy.membership;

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

/**
 * Accepts only who has passed the {@link Door}.
 *
 * <p>Callers pass it side by side: JGroups accepts one at a time, so one that says nothing would keep all others waiting, and two nodes that call each other at the same moment would
 * wait for each other.
 */
final class PeerServerSocket extends ServerSocket {
    private static final int MOST_AT_THE_DOOR = 32;
    private static final long LOOK_MS = 200;

    private final PeerSockets all;
    /** Held while a thread waits for a caller: the system keeps the port until that thread has woken up. */
    private final Object accepting = new Object();

    private final BlockingQueue<Socket> passed = new LinkedBlockingQueue<>();
    private final ThreadPoolExecutor doorkeepers = new ThreadPoolExecutor(
            0, MOST_AT_THE_DOOR + 1, 10, TimeUnit.SECONDS, new SynchronousQueue<>(), PeerSockets::daemon);

    PeerServerSocket(PeerSockets all) throws IOException {
        this.all = all;
        setReuseAddress(true);
    }

    @Override
    public void bind(SocketAddress address, int backlog) throws IOException {
        super.bind(address, backlog);
        doorkeepers.execute(this::receive);
    }

    private void receive() {
        while (!isClosed()) {
            PeerSocket caller = new PeerSocket(all);
            try {
                synchronized (accepting) {
                    implAccept(caller);
                }
                all.remember(caller);
                doorkeepers.execute(() -> admit(caller));
            } catch (IOException | RejectedExecutionException e) { // closed, out of files, or a crowd at the door
                PeerSockets.hangUp(caller);
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            }
        }
    }

    private void admit(PeerSocket caller) {
        SocketAddress from = caller.getRemoteSocketAddress();
        try {
            caller.passDoor(false);
            passed.add(caller);
        } catch (IOException e) {
            PeerSockets.hangUp(caller);
            all.onStranger(from, e);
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
            Thread.currentThread().interrupt(); // JGroups ends its thread in this way
        }
        throw new SocketException("closed");
    }

    /** Returns when the port is free. */
    @Override
    public void close() throws IOException {
        all.forget(this);
        super.close();
        synchronized (accepting) {
            doorkeepers.shutdown();
        }
    }
}
