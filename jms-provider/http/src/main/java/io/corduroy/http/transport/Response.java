package io.corduroy.http.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** A complete response. */
public record Response(int status, Map<String, String> headers, ByteBuffer body) {
    /** With a body in UTF-8. */
    public static Response of(int status, String mediaType, byte[] body) {
        return new Response(status, Map.of("Content-Type", mediaType + "; charset=utf-8"), ByteBuffer.wrap(body));
    }

    /** With a line of plain text. */
    public static Response text(int status, String line) {
        return of(status, "text/plain", (line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** A copy with another header. */
    public Response with(String name, String value) {
        Map<String, String> more = new LinkedHashMap<>(headers);
        more.put(name, value);
        return new Response(status, more, body);
    }
}
