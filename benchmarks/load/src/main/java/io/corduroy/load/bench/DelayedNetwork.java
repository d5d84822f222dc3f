package io.corduroy.load.bench;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Relays ports of 127.0.0.2 to those of 127.0.0.1, and delays each direction by half a round trip. Unlike the tests' proxy, it bounds
 * the bytes in flight, so that a server that stops reading still holds up its clients, and it charges a round trip for connecting.
 */
final class DelayedNetwork implements Closeable {
    private static final int PACKET_BYTES = 64 << 10;
    private static final int MAX_PACKETS = 256;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<ServerSocket> listeners = new ArrayList<>();
    private final long roundTripNs;

    /** Without bytes at the end of the stream. */
    private record Packet(ByteBuffer bytes, long dueNs) {}

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    DelayedNetwork(List<Integer> ports, int roundTripMs) throws IOException {
        roundTripNs = TimeUnit.MILLISECONDS.toNanos(roundTripMs);
        for (int port : ports) {
            ServerSocket listener = new ServerSocket(port, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 2}));
            listeners.add(listener);
            start(() -> {
                while (!listener.isClosed()) {
                    connect(listener.accept(), port);
                }
            });
        }
    }

    List<Integer> ports() {
        return listeners.stream().map(ServerSocket::getLocalPort).toList();
    }

    private void connect(Socket near, int port) throws IOException {
        long establishedNs = System.nanoTime() + roundTripNs; // TCP's handshake
        try {
            Socket far = new Socket(InetAddress.getLoopbackAddress(), port);
            relay(near, far, establishedNs);
            relay(far, near, establishedNs);
        } catch (IOException e) {
            near.close(); // the server is down
        }
    }

    private void relay(Socket from, Socket to, long establishedNs) throws IOException {
        to.setTcpNoDelay(true);
        BlockingQueue<Packet> packets = new ArrayBlockingQueue<>(MAX_PACKETS);
        start(() -> {
            byte[] buffer = new byte[PACKET_BYTES];
            try {
                for (int length; (length = from.getInputStream().read(buffer)) > 0; ) {
                    long dueNs = Math.max(establishedNs, System.nanoTime()) + roundTripNs / 2;
                    packets.put(new Packet(ByteBuffer.wrap(Arrays.copyOf(buffer, length)), dueNs));
                }
            } finally {
                packets.put(new Packet(ByteBuffer.allocate(0), 0));
            }
        });
        start(() -> {
            try (to) {
                for (Packet next = packets.take(); next.bytes().hasRemaining(); next = packets.take()) {
                    while (System.nanoTime() < next.dueNs()) {
                        LockSupport.parkNanos(next.dueNs() - System.nanoTime());
                    }
                    to.getOutputStream()
                            .write(
                                    next.bytes().array(),
                                    next.bytes().arrayOffset(),
                                    next.bytes().limit());
                }
            }
        });
    }

    private void start(Task task) {
        threads.execute(() -> {
            try {
                task.run();
            } catch (IOException | InterruptedException e) {
                // One side has gone, and the other sees its connection end.
            }
        });
    }

    /** Each interrupted writer closes its socket. */
    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
        threads.shutdownNow();
    }
}
