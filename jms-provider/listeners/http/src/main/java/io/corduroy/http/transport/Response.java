package io.corduroy.http.transport;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A response, with the parts of a complete body or a stream in their place. */
public record Response(int status, Map<String, String> headers, List<ByteBuffer> body, Optional<BodyStream> stream) {
    /** A success whose body is written as it is read. */
    public static Response streamed(String mediaType, BodyStream stream) {
        return new Response(200, Map.of("Content-Type", mediaType), List.of(), Optional.of(stream));
    }

    /** With a body in UTF-8. */
    public static Response of(int status, String mediaType, byte[] body) {
        return of(status, mediaType, List.of(ByteBuffer.wrap(body)));
    }

    /** The same with a body in parts. */
    public static Response of(int status, String mediaType, List<ByteBuffer> body) {
        return new Response(status, Map.of("Content-Type", mediaType + "; charset=utf-8"), body, Optional.empty());
    }

    /** The length of the complete body in bytes. */
    public int length() {
        return body.stream().mapToInt(ByteBuffer::remaining).sum();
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
