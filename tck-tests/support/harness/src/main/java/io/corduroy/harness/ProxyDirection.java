package io.corduroy.harness;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One direction of all connections of a {@link TcpProxy}. Bytes pass the filter, the hold, the throttle and the delay, in
 * this order. Set a filter, a throttle or a delay before clients connect. Thread-safe.
 */
public final class ProxyDirection {
    private static final int MAX_READ_BYTES = 64 << 10;

    /** A throttled direction passes its bytes in at least so many steps. */
    private static final int STEPS_PER_SECOND = 50;

    /** Sees the bytes on their way. Each connection calls it from a thread of its own. */
    @FunctionalInterface
    public interface Filter {
        /** Returns false to drop the bytes. It may block, which holds up this connection, and it may cut it. */
        boolean passes(ProxyConnection connection, ByteBuffer bytes) throws InterruptedException;
    }

    private final AtomicLong carriedBytes = new AtomicLong();
    private volatile Filter filter = (connection, bytes) -> true;
    private volatile boolean readsFrames;
    private volatile long bytesPerSecond = Long.MAX_VALUE;
    private volatile long delayNs;

    // Guarded by this
    private long bytesUntilHold = Long.MAX_VALUE;
    private long busyUntilNs = System.nanoTime();

    ProxyDirection() {}

    /** Shows the filter the bytes of each read. */
    public void filter(Filter ofReads) {
        filter = ofReads;
    }

    /** Shows the filter whole frames. Each follows a length of four bytes, which the filter does not see. */
    public void filterFrames(Filter ofFrames) {
        readsFrames = true;
        filter = (connection, bytes) ->
                ofFrames.passes(connection, bytes.position(Integer.BYTES).slice());
    }

    /** Limits the rate of all connections together. */
    public void throttle(long bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Adds latency without limiting the rate. Only the sender's own window bounds the bytes in flight. */
    public void delayNs(long delayNs) {
        this.delayNs = delayNs;
    }

    /** Passes nothing until {@link #release}. */
    public void hold() {
        holdAfter(0);
    }

    /** Passes at most so many further bytes of all connections together, and then nothing until {@link #release}. */
    public synchronized void holdAfter(long bytes) {
        bytesUntilHold = Math.min(bytesUntilHold, bytes);
    }

    /** Passes nothing during the given time. */
    public synchronized void holdForMs(long durationMs) {
        busyUntilNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(durationMs);
    }

    /** Whether bytes wait for {@link #release}. */
    public synchronized boolean isHolding() {
        return bytesUntilHold < 0;
    }

    /** Passes the held bytes, and all later ones. */
    public synchronized void release() {
        bytesUntilHold = Long.MAX_VALUE;
        notifyAll();
    }

    /** How many bytes have passed the throttle. */
    public long carriedBytes() {
        return carriedBytes.get();
    }

    /** Copies until the source ends, and then passes the end on. */
    void carry(ProxyConnection connection, Socket from, Socket to) {
        ExecutorService delayed = Executors.newSingleThreadExecutor(TcpProxy::daemon);
        Executor writer = delayNs == 0 ? Runnable::run : delayed;
        byte[] buffer = new byte[(int) Math.min(MAX_READ_BYTES, 1 + bytesPerSecond / STEPS_PER_SECOND)];
        try {
            to.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(from.getInputStream());
            while (true) {
                byte[] bytes = readsFrames ? readFrame(in) : read(in, buffer);
                if (filter.passes(connection, ByteBuffer.wrap(bytes))) {
                    Delay.forNs(awaitTurn(bytes.length) - System.nanoTime());
                    carriedBytes.addAndGet(bytes.length);
                    long dueNs = System.nanoTime() + delayNs;
                    writer.execute(() -> write(connection, to, bytes, dueNs));
                }
            }
        } catch (IOException | InterruptedException e) {
            // The source has ended or was cut, or the proxy was closed.
        } finally {
            writer.execute(() -> connection.passEndTo(to));
            delayed.shutdown();
        }
    }

    /** Waits during a hold, and returns the time at which the throttle passes the bytes. */
    private synchronized long awaitTurn(int byteCount) throws InterruptedException {
        bytesUntilHold -= byteCount;
        while (bytesUntilHold < 0) {
            wait();
        }
        busyUntilNs = Math.max(busyUntilNs, System.nanoTime()) + TimeUnit.SECONDS.toNanos(byteCount) / bytesPerSecond;
        return busyUntilNs;
    }

    private static byte[] read(DataInputStream in, byte[] buffer) throws IOException {
        int count = in.read(buffer);
        if (count < 0) {
            throw new EOFException();
        }
        return Arrays.copyOf(buffer, count);
    }

    private static byte[] readFrame(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] frame = new byte[Integer.BYTES + length];
        ByteBuffer.wrap(frame).putInt(length);
        in.readFully(frame, Integer.BYTES, length);
        return frame;
    }

    private static void write(ProxyConnection connection, Socket to, byte[] bytes, long dueNs) {
        Delay.forNs(dueNs - System.nanoTime());
        try {
            to.getOutputStream().write(bytes);
        } catch (IOException e) {
            connection.passEndTo(to); // ends the opposite direction, which then closes this one's source
        }
    }
}
