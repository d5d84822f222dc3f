package io.corduroy.transport;

import io.corduroy.transport.secret.Challenge;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Identifies a foreign protocol by a peer's first four bytes, for error messages. */
public final class ForeignProtocols {
    /** What to do about an MQTT client. */
    public static final String MQTT_REMEDY =
            "Corduroy does not serve MQTT: use a STOMP or AMQP 1.0 client, or keep an MQTT broker";

    private static final String HORNETQ_REMEDY =
            "replace it with corduroy-client for listen.address, or with Artemis' client for artemis.address";
    private static final int MQTT_CONNECT = 0x10;

    private static final int TLS_HANDSHAKE = 0x1603;

    private ForeignProtocols() {}

    /** Prefixes a problem with the protocol that the first bytes suggest. */
    public static String describe(int firstBytes, String record) {
        if (firstBytes >>> 16 == TLS_HANDSHAKE) {
            return "the peer speaks TLS, but this is a port without TLS: " + record;
        }
        if (firstBytes >>> 24 == MQTT_CONNECT) {
            return speaks("MQTT", record) + "; " + MQTT_REMEDY;
        }
        return switch (new String(bytes(firstBytes), StandardCharsets.ISO_8859_1)) {
            case "GET ", "POST", "HEAD", "PUT ", "DELE", "OPTI", "PATC", "TRAC", "PRI " -> speaks("HTTP", record);
            case "CONN", "STOM" -> speaks("STOMP or HTTP", record) + "; STOMP clients connect to stomp.address";
            case "AMQP" -> speaks("AMQP", record) + "; AMQP 1.0 clients connect to amqp.address";
            case "ARTE" -> speaks("the Artemis protocol", record) + "; Core clients connect to artemis.address";
            case "HORN" -> speaks("the HornetQ protocol", record) + "; " + HORNETQ_REMEDY;
            case "SSH-" -> speaks("SSH", record);
            case Challenge.GREETING -> "the peer requires a shared secret, and this side has none: " + record;
            case "PROX" -> speaks("the PROXY protocol of a load balancer", record);
            default -> String.format("unknown protocol, first bytes 0x%08x: %s", firstBytes, record);
        };
    }

    private static String speaks(String protocol, String record) {
        return "the peer speaks " + protocol + ", which this port does not: " + record;
    }

    private static byte[] bytes(int value) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(value).array();
    }
}
