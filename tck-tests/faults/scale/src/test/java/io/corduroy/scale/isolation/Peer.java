package io.corduroy.scale.isolation;

import io.corduroy.harness.Delay;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** A socket that carries length-prefixed frames, as both the client and the Kafka protocol do. */
class Peer implements AutoCloseable {
    private static final int TIMEOUT_MS = 120_000;
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final SocketChannel channel;
    private final DataInputStream in;

    /** Many of them, closed together. */
    static final class Crowd<P extends Peer> implements AutoCloseable {
        final List<P> peers = new ArrayList<>();

        /** What each peer does. */
        @FunctionalInterface
        interface Work<P, T> {
            T run(P peer) throws Exception;
        }

        Crowd(int count, Callable<P> connect) throws Exception {
            for (int i = 0; i < count; i++) {
                peers.add(connect.call());
            }
        }

        /** Runs on all at once. */
        <T> List<T> each(Work<P, T> work) throws InterruptedException, ExecutionException {
            ExecutorService threads = Executors.newCachedThreadPool();
            try {
                List<Callable<T>> tasks = new ArrayList<>();
                peers.forEach(peer -> tasks.add(() -> work.run(peer)));
                List<T> results = new ArrayList<>();
                for (Future<T> result : threads.invokeAll(tasks)) {
                    results.add(result.get());
                }
                return results;
            } finally {
                threads.shutdown();
            }
        }

        /** Writes the same bytes on all until the server takes no more. The peers can only be closed afterwards. */
        void stuff(ByteBuffer bytes) throws IOException {
            ByteBuffer direct = ByteBuffer.allocateDirect(bytes.remaining())
                    .put(bytes.duplicate())
                    .flip();
            List<ByteBuffer> delays = new ArrayList<>();
            for (Peer peer : peers) {
                peer.channel.configureBlocking(false);
                delays.add(direct.duplicate());
            }
            for (long progressNs = System.nanoTime(); System.nanoTime() - progressNs < QUIET_NS; ) {
                for (int i = 0; i < delays.size(); i++) {
                    if (offer(peers.get(i), delays.get(i))) {
                        progressNs = System.nanoTime();
                    }
                }
                Delay.forNs(QUIET_NS / 100);
            }
        }

        private static boolean offer(Peer peer, ByteBuffer rest) {
            try {
                return rest.hasRemaining() && peer.channel.write(rest) > 0;
            } catch (IOException e) {
                rest.position(rest.limit()); // the server has closed it
                return false;
            }
        }

        @Override
        public void close() throws IOException {
            for (P peer : peers) {
                peer.close();
            }
        }
    }

    Peer(InetSocketAddress address) throws IOException {
        channel = SocketChannel.open(address).setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.socket().setSoTimeout(TIMEOUT_MS);
        in = new DataInputStream(new BufferedInputStream(channel.socket().getInputStream()));
    }

    /** A frame of this length without its last byte. */
    static ByteBuffer unfinished(int frameBytes) {
        return ByteBuffer.allocate(Integer.BYTES + frameBytes - 1).putInt(0, frameBytes);
    }

    /** Returns false if the server has closed the connection. */
    final boolean write(ByteBuffer bytes) {
        try {
            for (ByteBuffer rest = bytes.duplicate(); rest.hasRemaining(); ) {
                int count = channel.write(rest.slice(rest.position(), Math.min(rest.remaining(), 256 << 10)));
                rest.position(rest.position() + count);
            }
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** The next frame; empty if the server has closed the connection. */
    final Optional<ByteBuffer> read() throws IOException {
        try {
            byte[] frame = new byte[in.readInt()];
            in.readFully(frame);
            return Optional.of(ByteBuffer.wrap(frame));
        } catch (EOFException | SocketException e) {
            return Optional.empty();
        }
    }

    final void endOutput() throws IOException {
        channel.shutdownOutput();
    }

    /** Waits until the server closes the connection. */
    final void skipToEnd() throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
    }

    /** Resets the connection, so that the server notices even if it is not reading. */
    @Override
    public void close() throws IOException {
        if (channel.isOpen()) {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            channel.close();
        }
    }
}
