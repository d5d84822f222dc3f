package io.corduroy.http.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** A response, with a complete body or a stream in its place. */
public record Response(int status, Map<String, String> headers, ByteBuffer body, Optional<BodyStream> stream) {
    /** With a complete body. */
    public Response(int status, Map<String, String> headers, ByteBuffer body) {
        this(status, headers, body, Optional.empty());
    }

    /** A success whose body is written as it is read. */
    public static Response streamed(String mediaType, BodyStream stream) {
        return new Response(200, Map.of("Content-Type", mediaType), ByteBuffer.allocate(0), Optional.of(stream));
    }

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
        return new Response(status, more, body, stream);
    }
}
