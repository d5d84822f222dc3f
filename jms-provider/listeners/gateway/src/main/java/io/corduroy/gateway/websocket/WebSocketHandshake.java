package io.corduroy.gateway.websocket;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.server.text.Printable;
import io.corduroy.transport.ForeignProtocols;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a client's opening request and decides the response (RFC 6455, 4.2). Any path is accepted. */
public final class WebSocketHandshake {
    public static final int MAX_BYTES = 8 << 10;

    private static final String KEY_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    private static final String METHOD = "GET ";
    private static final int EMPTY_LINE = 0x0d0a0d0a;
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{22}==");

    /** In order of preference. */
    private static final List<String> SUBPROTOCOLS =
            List.of("v12.stomp", "v11.stomp", "v10.stomp", "stomp", "amqp", "AMQPWSB10");

    /** The HTTP status of a response. */
    public enum Status {
        UPGRADED("101 Switching Protocols"),
        BAD_REQUEST("400 Bad Request"),
        FORBIDDEN("403 Forbidden"),
        UPGRADE_REQUIRED("426 Upgrade Required"),
        TOO_LARGE("431 Request Header Fields Too Large"),
        UNAVAILABLE("503 Service Unavailable");

        private final String line;

        Status(String line) {
            this.line = line;
        }
    }

    /**
     * The outcome.
     *
     * @param detail the protocol after an upgrade, otherwise the reason
     */
    public record Response(Status status, String detail, ByteBuffer bytes) {
        private static Response of(Status status, String detail, String headers, String body) {
            return new Response(
                    status,
                    detail,
                    UTF_8.encode("HTTP/1.1 " + status.line + "\r\nUpgrade: websocket\r\n" + headers + "\r\n" + body));
        }

        static Response refusal(Status status, String reason) {
            String line = Printable.line(reason);
            String headers =
                    "Connection: close\r\nSec-WebSocket-Version: 13\r\nContent-Type: text/plain; charset=utf-8\r\n"
                            + "X-Content-Type-Options: nosniff\r\nContent-Length: " + (line.getBytes(UTF_8).length + 1)
                            + "\r\n";
            return of(status, line, headers, line + "\n");
        }
    }

    private final List<String> origins;
    private final Set<String> protocols;
    private final GrowingBuffer request = new GrowingBuffer();
    private int lastFour;

    /** Takes the allowed origins, and those of {@code stomp} and {@code amqp} that the node has. */
    public WebSocketHandshake(List<String> origins, Set<String> protocols) {
        this.origins = origins;
        this.protocols = protocols;
    }

    /** Reads up to the end of the request; empty while that has not come. */
    public Optional<Response> read(ByteBuffer in) {
        while (in.hasRemaining()) {
            lastFour = lastFour << Byte.SIZE | (in.get() & 0xff);
            request.add(lastFour, 1);
            if (request.size() == METHOD.length()
                    && lastFour != UTF_8.encode(METHOD).getInt()) {
                return Optional.of(Response.refusal(
                        Status.BAD_REQUEST, ForeignProtocols.describe(lastFour, "it serves WebSocket")));
            } else if (lastFour == EMPTY_LINE) {
                return Optional.of(
                        respond(headersOf(ISO_8859_1.decode(request.take()).toString())));
            } else if (request.size() == MAX_BYTES) {
                return Optional.of(Response.refusal(
                        Status.TOO_LARGE, "the WebSocket request, with its cookies, exceeds " + MAX_BYTES + " bytes"));
            }
        }
        return Optional.empty();
    }

    int unfinishedBytes() {
        return request.size();
    }

    private static Map<String, String> headersOf(String text) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        text.lines()
                .skip(1)
                .map(line -> line.split(":", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> headers.merge(parts[0].strip(), parts[1].strip(), (one, other) -> one + "," + other));
        return headers;
    }

    private Response respond(Map<String, String> headers) {
        if (!"websocket".equalsIgnoreCase(headers.get("Upgrade"))
                || !"13".equals(headers.get("Sec-WebSocket-Version"))) {
            return Response.refusal(
                    Status.UPGRADE_REQUIRED,
                    "this port takes only requests for WebSocket version 13, without SockJS; a proxy must pass the Upgrade header on");
        }
        String key = headers.getOrDefault("Sec-WebSocket-Key", "");
        if (!KEY.matcher(key).matches()) {
            return Response.refusal(Status.BAD_REQUEST, "Sec-WebSocket-Key must be 16 bytes in Base64");
        }
        if (!isAllowed(headers)) {
            return Response.refusal(
                    Status.FORBIDDEN, "websocket.allowed-origins does not list the origin " + headers.get("Origin"));
        }
        String offer = headers.getOrDefault("Sec-WebSocket-Protocol", "");
        List<String> offered = offer.isEmpty()
                ? List.of("stomp")
                : Stream.of(offer.split(",")).map(String::strip).toList();
        for (String subprotocol : SUBPROTOCOLS) {
            String protocol = subprotocol.endsWith("stomp") ? "stomp" : "amqp";
            if (offered.contains(subprotocol) && protocols.contains(protocol)) {
                String chosen = offer.isEmpty() ? "" : "Sec-WebSocket-Protocol: " + subprotocol + "\r\n";
                return Response.of(
                        Status.UPGRADED,
                        protocol,
                        "Connection: Upgrade\r\nSec-WebSocket-Accept: " + proofOf(key) + "\r\n" + chosen,
                        "");
            }
        }
        return Response.refusal(
                Status.BAD_REQUEST,
                offer.contains("mqtt")
                        ? ForeignProtocols.MQTT_REMEDY
                        : "this node serves " + protocols + ", but the client offers the subprotocols " + offered);
    }

    /**
     * Libraries such as Netty, and so Qpid JMS, name the server as their origin. A page can do the same by DNS rebinding, but it
     * cannot remove its browser's User-Agent.
     */
    private boolean isAllowed(Map<String, String> headers) {
        String origin = headers.get("Origin");
        return origin == null
                || origins.contains("*")
                || origins.contains(origin.toLowerCase(Locale.ROOT))
                || (!headers.containsKey("User-Agent")
                        && origin.replaceFirst("^https?://", "").equalsIgnoreCase(headers.get("Host")));
    }

    private static String proofOf(String key) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-1").digest((key + KEY_SUFFIX).getBytes(UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-1", e);
        }
    }
}
