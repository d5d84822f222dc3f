package io.corduroy.faults.outage;

import io.corduroy.harness.Delay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Forwards loopback connections to a broker, and delays their bytes in both directions. */
final class DistantRelay implements AutoCloseable {
    private static final long DELAY_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Route> routes = new CopyOnWriteArrayList<>();
    private final int brokerPort;

    private record Route(Socket client, Socket broker, AtomicBoolean dropsRequests) {}

    /** Empty at the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Bytes(byte[] bytes, long dueNs) {}

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    DistantRelay(String brokerUrl) throws IOException {
        brokerPort = URI.create(brokerUrl).getPort();
        start(this::accept);
    }

    String url() {
        return "corduroy://127.0.0.1:" + listener.getLocalPort();
    }

    int socketCount() {
        return routes.size();
    }

    /** The client's further bytes on its first socket are lost, like those in the send buffer of a process that exits. */
    void dropRequestsOfFirstSocket() {
        routes.get(0).dropsRequests.set(true);
    }

    /** The broker sees its end before the latest bytes of the other sockets. */
    void closeFirstSocket() throws IOException {
        routes.get(0).broker.close();
    }

    /** Ends a socket, counted from 0, with all that is under way. */
    void cut(int number) throws IOException {
        routes.get(number).client.close();
        routes.get(number).broker.close();
    }

    private void accept() throws IOException {
        while (!listener.isClosed()) {
            Socket client = listener.accept();
            try {
                Route route = new Route(client, new Socket(listener.getInetAddress(), brokerPort), new AtomicBoolean());
                routes.add(route);
                forward(route.client, route.broker, route.dropsRequests);
                forward(route.broker, route.client, new AtomicBoolean());
            } catch (IOException e) {
                client.close(); // the broker is down
            }
        }
    }

    private static void forward(Socket from, Socket to, AtomicBoolean drops) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Bytes> underWay = new LinkedBlockingQueue<>(); // bounded by the client's windows
        start(() -> {
            try {
                byte[] buffer = new byte[65_536];
                for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                    if (!drops.get()) {
                        underWay.add(new Bytes(Arrays.copyOf(buffer, count), System.nanoTime() + DELAY_NS));
                    }
                }
            } finally {
                underWay.add(new Bytes(new byte[0], 0));
            }
        });
        start(() -> {
            try (to) {
                for (Bytes next = underWay.take(); next.bytes.length > 0; next = underWay.take()) {
                    Delay.forNs(next.dueNs - System.nanoTime());
                    to.getOutputStream().write(next.bytes);
                }
            }
        });
    }

    private static void start(Task task) {
        Thread thread = new Thread(
                () -> {
                    try {
                        task.run();
                    } catch (IOException | InterruptedException e) {
                        // One side has gone, and the other sees its connection end.
                    }
                },
                "distant-relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (int number = 0; number < routes.size(); number++) {
            cut(number);
        }
    }
}
