package io.corduroy.conformance;

import io.corduroy.harness.Delay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A loopback relay whose clients together receive at a limited rate. It counts their bytes. */
final class SlowDownlink implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final AtomicLong carriedBytes = new AtomicLong();
    private final AtomicLong freeAtNs = new AtomicLong(System.nanoTime());
    private final int bytesPerSecond;

    private interface Task {
        void run() throws IOException;
    }

    SlowDownlink(String serverUrl, int bytesPerSecond) throws IOException {
        this.bytesPerSecond = bytesPerSecond;
        start(() -> accept(Integer.parseInt(serverUrl.substring(serverUrl.lastIndexOf(':') + 1))));
    }

    String url() {
        return "corduroy://127.0.0.1:" + listener.getLocalPort();
    }

    long carriedBytes() {
        return carriedBytes.get();
    }

    private void accept(int serverPort) throws IOException {
        while (true) {
            Socket client = listener.accept();
            Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            sockets.addAll(List.of(client, server));
            start(() -> {
                try (server) {
                    client.getInputStream().transferTo(server.getOutputStream());
                }
            });
            start(() -> throttle(server, client));
        }
    }

    private void throttle(Socket server, Socket client) throws IOException {
        byte[] part = new byte[bytesPerSecond / 50];
        try (client) {
            for (int count; (count = server.getInputStream().read(part)) >= 0; ) {
                long costNs = TimeUnit.SECONDS.toNanos(count) / bytesPerSecond;
                long nowNs = System.nanoTime();
                Delay.forNs(freeAtNs.updateAndGet(at -> Math.max(at, nowNs) + costNs) - nowNs);
                carriedBytes.addAndGet(count);
                client.getOutputStream().write(part, 0, count);
            }
        }
    }

    private static void start(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException e) {
                        // one side has closed
                    }
                },
                "slow-downlink");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
