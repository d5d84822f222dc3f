package io.corduroy.openwire.wire;

import io.corduroy.transport.codec.MalformedFrameException;
import java.util.Objects;
import javax.transaction.xa.XAException;

/**
 * What both sides derive from their two {@link Command.WireFormatInfo} frames.
 *
 * @param maxInactivityMs the silence after which a side may close the connection; 0 if heartbeats are off
 * @param initialDelayMs how long the client waits before it starts its heartbeats
 * @param jakartaExceptions whether the client understands only {@code jakarta.jms} class names
 * @param clientFrameBytes the client's own limit for the frames that it receives
 */
public record Negotiation(
        int version, int maxInactivityMs, int initialDelayMs, boolean jakartaExceptions, long clientFrameBytes) {
    public static final int MIN_VERSION = 10;
    public static final int MAX_VERSION = 12;

    private static final int INITIAL_DELAY_MS = 10_000;
    private static final int MIN_HEARTBEAT_MS = 50;
    private static final String JAKARTA = "jakarta.jms.";

    /**
     * The broker's first frame.
     *
     * @param maxFrameBytes the client applies it to the frames that it receives too; 0 announces no limit
     */
    public static Command.WireFormatInfo offer(int maxInactivityMs, int maxFrameBytes, String productVersion) {
        return new Command.WireFormatInfo(
                MAX_VERSION, maxInactivityMs, INITIAL_DELAY_MS, maxFrameBytes, "Corduroy", productVersion);
    }

    /**
     * Checks the client's first frame against the broker's {@link #offer}.
     *
     * @throws MalformedFrameException if its version is too old
     */
    public static Negotiation of(Command.WireFormatInfo offer, Command.WireFormatInfo client)
            throws MalformedFrameException {
        if (client.version() < MIN_VERSION) {
            throw new MalformedFrameException("OpenWire version " + client.version()
                    + " is not supported; use a client with version " + MIN_VERSION + " or later");
        }
        int version = Math.min(offer.version(), client.version());
        // Classic 6 has only the jakarta classes. It translates javax names from 6.1 on, and only at version 12.
        String release = client.providerName().equals("ActiveMQ") ? client.providerVersion() : "";
        boolean jakarta = release.startsWith(version < MAX_VERSION ? "6." : "6.0.");
        return new Negotiation(
                version,
                shorter(offer.maxInactivityMs(), client.maxInactivityMs()),
                shorter(offer.initialDelayMs(), client.initialDelayMs()),
                jakarta,
                client.maxFrameBytes() > 0 ? client.maxFrameBytes() : Long.MAX_VALUE);
    }

    /** The silence after which the broker closes the connection; 0 for never. */
    public int readIdleMs() {
        return maxInactivityMs == 0 ? 0 : (int) Math.min(Integer.MAX_VALUE, (long) maxInactivityMs + initialDelayMs);
    }

    /** The interval of the broker's heartbeats; 0 for none. */
    public int writeIdleMs() {
        return maxInactivityMs == 0 ? 0 : Math.max(MIN_HEARTBEAT_MS, maxInactivityMs / 3);
    }

    /** An exception under the nearest class of the JDK or the JMS API, as this client names it. */
    public WireException failure(Throwable exception) {
        Class<?> type = exception.getClass();
        while (!type.getName().startsWith(JAKARTA) && !type.getName().startsWith("java")) {
            type = Objects.requireNonNull(type.getSuperclass());
        }
        String name = jakartaExceptions ? type.getName() : type.getName().replace(JAKARTA, "javax.jms.");
        String text = Objects.requireNonNullElse(exception.getMessage(), "");
        // The wire has no field for an XA error code; clients look for it at the end of the text.
        return new WireException(
                name,
                exception instanceof XAException xa && xa.errorCode != 0
                        ? text + " xaErrorCode:" + xa.errorCode
                        : text);
    }

    private static int shorter(long ownMs, long clientMs) {
        return (int) Math.max(0, Math.min(ownMs, clientMs));
    }
}
