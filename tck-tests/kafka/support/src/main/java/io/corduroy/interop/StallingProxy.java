package io.corduroy.interop;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;

/** A loopback proxy that stalls after a number of bytes, so that a test can kill the server in the middle of a read. */
final class StallingProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CountDownLatch resumed = new CountDownLatch(1);
    private final AtomicLong remainingBytes;

    StallingProxy(long stallAfterBytes) throws IOException {
        remainingBytes = new AtomicLong(stallAfterBytes);
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    void forwardTo(int port) {
        threads.execute(() -> {
            try {
                while (!listener.isClosed()) {
                    Socket client = listener.accept();
                    threads.execute(() -> serve(client, port));
                }
            } catch (IOException e) {
                // The proxy was closed.
            }
        });
    }

    boolean isStalled() {
        return remainingBytes.get() < 0 && resumed.getCount() > 0;
    }

    /** Drops the stalled connections with the bytes that they hold, and forwards everything from now on. */
    void resume() {
        resumed.countDown();
    }

    private void serve(Socket client, int port) {
        try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            threads.execute(() -> copy(client, server));
            copy(server, client);
        } catch (IOException e) {
            // The server is down, so the client sees a closed connection.
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[65_536];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            int count;
            while ((count = from.getInputStream().read(buffer)) > 0) {
                remainingBytes.addAndGet(-count);
                if (isStalled()) {
                    resumed.await();
                    return;
                }
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException e) {
            // One side is gone, and closing both sockets tells the other.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}
