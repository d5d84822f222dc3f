package io.corduroy.faults.outage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Forwards loopback connections to a broker, except during an outage. */
final class OutageProxy implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int brokerPort;

    // Guarded by this
    private final List<Socket> sockets = new ArrayList<>();
    private @Nullable Outage outage;

    OutageProxy(String brokerUrl) throws IOException {
        brokerPort = URI.create(brokerUrl).getPort();
        start(this::accept);
    }

    /** The client neither gives up nor notices silence while a test runs. */
    String url(String options) {
        return "corduroy://127.0.0.1:" + listener.getLocalPort() + "?reconnectTimeoutMs=-1&heartbeatMs=10000&"
                + options;
    }

    synchronized void begin(Outage kind) {
        outage = kind;
        if (kind == Outage.CLOSED) {
            for (Socket socket : sockets) {
                try {
                    socket.close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
            sockets.clear();
        }
        notifyAll();
    }

    /** Bytes that were held back arrive now. */
    synchronized void end() {
        outage = null;
        notifyAll();
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "outage-proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                join(listener.accept());
            }
        } catch (IOException e) {
            // the proxy was closed
        }
    }

    private synchronized void join(Socket client) throws IOException {
        if (outage == Outage.CLOSED) {
            client.close();
            return;
        }
        Socket broker = new Socket(listener.getInetAddress(), brokerPort);
        sockets.addAll(List.of(client, broker));
        start(() -> copy(client, broker));
        start(() -> copy(broker, client));
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[65_536];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                awaitEndOfSilence();
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException | InterruptedException e) {
            // one side has closed; now both have
        }
    }

    private synchronized void awaitEndOfSilence() throws InterruptedException {
        while (outage == Outage.SILENT) {
            wait();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        begin(Outage.CLOSED);
    }
}
