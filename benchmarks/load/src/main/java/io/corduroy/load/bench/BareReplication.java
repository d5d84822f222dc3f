package io.corduroy.load.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * The least latency of a replicated send with the given delays: two round trips through the relay, and one fsync.
 * Timers and thread switches make that longer than the sum of the delays.
 */
final class BareReplication {

    private static final int COUNT = 500;
    private static final int BYTES = 1_024;
    private static final String RELAY = "127.0.0.2";

    private interface Step {
        void run(byte[] message) throws IOException;
    }

    private BareReplication() {}

    /** Returns a line with the percentiles. */
    static String measure(Delays delays, Path directory) throws IOException, InterruptedException {
        Histogram latencies = new Histogram(3);
        ExecutorService threads = Executors.newFixedThreadPool(2);
        Path path = Files.createTempFile(directory, "replica-", "");
        try (FileChannel file = FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
                ServerSocket leader = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ServerSocket follower = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                DelayedNetwork network = delays.network(List.of(leader.getLocalPort(), follower.getLocalPort()));
                Socket toLeader = connect(network.ports().get(0));
                Socket toFollower = connect(network.ports().get(1))) {
            List<Future<?>> servers = List.of(
                    threads.submit(() -> serve(leader, message -> call(toFollower, message))),
                    threads.submit(() -> serve(follower, message -> {
                        file.write(ByteBuffer.wrap(message), 0);
                        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delays.fsyncMs()));
                        file.force(false);
                    })));
            for (int i = 0; i < COUNT; i++) {
                long startNs = System.nanoTime();
                call(toLeader, new byte[BYTES]);
                latencies.recordValue(System.nanoTime() - startNs);
            }
            for (Future<?> server : servers) {
                server.get();
            }
        } catch (ExecutionException e) {
            throw new IOException("the bare replication failed: " + e.getCause(), e);
        } finally {
            threads.shutdownNow();
        }
        return String.format(
                Locale.ROOT,
                "bare replication  p50 %,8d µs  p99 %,8d µs",
                latencies.getValueAtPercentile(50) / 1_000,
                latencies.getValueAtPercentile(99) / 1_000);
    }

    private static Socket connect(int port) throws IOException {
        Socket socket = new Socket(RELAY, port);
        socket.setTcpNoDelay(true);
        return socket;
    }

    private static void call(Socket socket, byte[] message) throws IOException {
        socket.getOutputStream().write(message);
        if (socket.getInputStream().read() < 0) {
            throw new IOException("the bare replication's connection has closed");
        }
    }

    /** Returns the number of messages. */
    private static int serve(ServerSocket listener, Step step) throws IOException {
        try (Socket socket = listener.accept()) {
            socket.setTcpNoDelay(true);
            for (int i = 0; i < COUNT; i++) {
                step.run(socket.getInputStream().readNBytes(BYTES));
                socket.getOutputStream().write(1);
            }
        }
        return COUNT;
    }
}
