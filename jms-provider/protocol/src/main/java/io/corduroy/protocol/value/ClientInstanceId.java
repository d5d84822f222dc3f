package io.corduroy.protocol.value;

import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Identifies one JMS connection object. The client chooses it at random and keeps it across reconnects, so that the
 * broker can find its deliveries, transactions and unconfirmed sends.
 *
 * @param high upper 64 bits
 * @param low lower 64 bits
 */
public record ClientInstanceId(long high, long low) implements Comparable<ClientInstanceId> {
    private static final long INTERNAL = 0x436f726475726f79L;
    private static final Pattern TEXT = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    /** The identity of a client that a server runs itself. Servers refuse it from any other source. */
    public static ClientInstanceId internal(long random) {
        return new ClientInstanceId(INTERNAL, random);
    }

    /** Whether a server runs this client itself, for administration or forwarding. */
    public boolean isInternal() {
        return high == INTERNAL;
    }

    /** Whether a text starts with any instance's ID, which reserves it as the name of a temporary destination. */
    public static boolean isPrefixOf(String text) {
        return TEXT.matcher(text).lookingAt();
    }

    @Override
    public int compareTo(ClientInstanceId other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        return byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
    }

    @Override
    public String toString() {
        return new UUID(high, low).toString();
    }
}
