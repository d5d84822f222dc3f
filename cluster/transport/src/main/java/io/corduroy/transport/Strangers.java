package io.corduroy.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Identifies a foreign protocol by a peer's first four bytes, for error messages. */
final class Strangers {

    private static final int TLS_HANDSHAKE = 0x1603;

    private Strangers() {}

    /** Prefixes a problem with the protocol that the first bytes suggest. */
    static String describe(int firstBytes, String fact) {
        if (firstBytes >>> 16 == TLS_HANDSHAKE) {
            return "the peer speaks TLS, but this is a port without TLS: " + fact;
        }
        return switch (new String(bytes(firstBytes), StandardCharsets.ISO_8859_1)) {
            case "GET ", "POST", "HEAD", "PUT ", "DELE", "OPTI", "PATC", "TRAC", "PRI " -> speaks("HTTP", fact);
            case "CONN", "STOM" -> speaks("STOMP or HTTP", fact);
            case "AMQP" -> speaks("AMQP", fact);
            case "ARTE" -> speaks("the Artemis protocol", fact);
            case "SSH-" -> speaks("SSH", fact);
            case Challenge.GREETING -> "the peer requires a shared secret, and this side has none: " + fact;
            case "PROX" -> speaks("the PROXY protocol of a load balancer", fact);
            default -> String.format("unknown protocol, first bytes 0x%08x: %s", firstBytes, fact);
        };
    }

    private static String speaks(String protocol, String fact) {
        return "the peer speaks " + protocol + ", which this port does not: " + fact;
    }

    private static byte[] bytes(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }
}
