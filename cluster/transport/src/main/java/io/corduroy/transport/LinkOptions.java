package io.corduroy.transport;

import io.corduroy.transport.secret.SharedSecret;
import io.corduroy.transport.tls.TlsOptions;
import java.util.Objects;
import java.util.Optional;

/**
 * How links behave. Times are in milliseconds, 0 switches a timer off; in-VM links use the water marks and {@code lingerMs} only.
 *
 * @param connectTimeoutMs how long a TCP connect may take for each address of a host; TLS gets the same again
 * @param lingerMs how long {@link Link#closeAfter} may take, apart from pauses of this process
 * @param tls empty for plain TCP
 * @param secret what both ends must know before a frame is read; empty for none
 */
public record LinkOptions(
        int connectTimeoutMs,
        Handshake handshake,
        Idle idle,
        WaterMarks waterMarks,
        int lingerMs,
        Optional<TlsOptions> tls,
        Optional<SharedSecret> secret) {

    private static final LinkOptions DEFAULTS = new LinkOptions(
            5_000,
            new Handshake(10_000, 16 * 1024),
            new Idle(30_000, 10_000),
            new WaterMarks(256 * 1024, 1024 * 1024),
            2_000,
            Optional.empty(),
            Optional.empty());

    /**
     * The limits until {@link Link#raiseFrameLimit()}.
     *
     * @param timeoutMs from the connection on; a peer that is slower is disconnected
     * @param maxFrameBytes the largest frame, which limits what an unauthenticated peer can allocate
     */
    public record Handshake(int timeoutMs, int maxFrameBytes) {}

    /**
     * The limits on silence.
     *
     * @param readMs a peer that sends nothing for so long is disconnected
     * @param writeMs when nothing was sent for so long, {@link LinkHandler#onIdle} is called
     */
    public record Idle(int readMs, int writeMs) {}

    /** A link with more than {@code highBytes} queued is not writable until its queue is down to {@code lowBytes}. */
    public record WaterMarks(int lowBytes, int highBytes) {}

    /** Checks the ranges. */
    public LinkOptions {
        requireAtLeast(1, connectTimeoutMs, "connectTimeoutMs");
        requireAtLeast(0, handshake.timeoutMs(), "handshakeTimeoutMs");
        requireAtLeast(1, handshake.maxFrameBytes(), "handshakeMaxFrameBytes");
        requireAtLeast(0, idle.readMs(), "readIdleMs");
        requireAtLeast(0, idle.writeMs(), "writeIdleMs");
        requireAtLeast(0, waterMarks.lowBytes(), "lowWaterMarkBytes");
        requireAtLeast(waterMarks.lowBytes() + 1, waterMarks.highBytes(), "highWaterMarkBytes");
        requireAtLeast(1, lingerMs, "lingerMs");
        Objects.requireNonNull(tls, "tls");
        Objects.requireNonNull(secret, "secret");
    }

    /**
     * 5 s to connect, 10 s and 16 KiB for the handshake, disconnect after 30 s of silence, heartbeat after 10 s, water marks
     * 256 KiB and 1 MiB, 2 s for a last frame, no TLS, no secret.
     */
    public static LinkOptions defaults() {
        return DEFAULTS;
    }

    /** The same with another connect timeout. */
    public LinkOptions withConnectTimeoutMs(int timeoutMs) {
        return new LinkOptions(timeoutMs, handshake, idle, waterMarks, lingerMs, tls, secret);
    }

    /** The same with other bounds for the handshake. */
    public LinkOptions withHandshake(int timeoutMs, int maxFrameBytes) {
        return new LinkOptions(
                connectTimeoutMs, new Handshake(timeoutMs, maxFrameBytes), idle, waterMarks, lingerMs, tls, secret);
    }

    /** The same with other idle times. */
    public LinkOptions withIdle(int readMs, int writeMs) {
        return new LinkOptions(
                connectTimeoutMs, handshake, new Idle(readMs, writeMs), waterMarks, lingerMs, tls, secret);
    }

    /** The same with other water marks. */
    public LinkOptions withWaterMarks(int lowBytes, int highBytes) {
        return new LinkOptions(
                connectTimeoutMs, handshake, idle, new WaterMarks(lowBytes, highBytes), lingerMs, tls, secret);
    }

    /** The same with another time for last frames. */
    public LinkOptions withLingerMs(int timeMs) {
        return new LinkOptions(connectTimeoutMs, handshake, idle, waterMarks, timeMs, tls, secret);
    }

    /** The same over TLS. */
    public LinkOptions withTls(TlsOptions options) {
        return new LinkOptions(connectTimeoutMs, handshake, idle, waterMarks, lingerMs, Optional.of(options), secret);
    }

    /** The same with a shared secret that both ends must know. */
    public LinkOptions withSecret(SharedSecret known) {
        return new LinkOptions(connectTimeoutMs, handshake, idle, waterMarks, lingerMs, tls, Optional.of(known));
    }

    private static void requireAtLeast(int least, int value, String name) {
        if (value < least) {
            throw new IllegalArgumentException(name + " is " + value + ", at least " + least + " is needed");
        }
    }
}
