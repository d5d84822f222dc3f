package io.corduroy.stomp;

import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A frame with unescaped headers. */
public record StompFrame(String command, Map<String, String> headers, ByteBuffer body) {
    static final String CONTENT_LENGTH = "content-length";

    StompFrame(String command, Map<String, String> headers) {
        this(command, headers, ByteBuffer.allocate(0));
    }

    String required(String name) throws MalformedFrameException {
        String value = headers.get(name);
        if (value == null) {
            throw new MalformedFrameException(command + " needs the header " + name);
        }
        return value;
    }

    String text(String name) {
        return headers.getOrDefault(name, "");
    }

    /** Python writes True, and PHP and Perl write 1. */
    boolean flag(String name) throws MalformedFrameException {
        return switch (text(name).strip().toLowerCase(Locale.ROOT)) {
            case "true", "1" -> true;
            case "false", "0", "" -> false;
            default -> throw new MalformedFrameException("the header " + name + " must be true or false");
        };
    }

    long number(String name, long min, long max, long absent) throws MalformedFrameException {
        String value = headers.get(name);
        return value == null ? absent : parse(name, value, min, max);
    }

    static long parse(String name, String value, long min, long max) throws MalformedFrameException {
        try {
            long number = Long.parseLong(value.strip());
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // reported below
        }
        throw new MalformedFrameException("the header " + name + " must be a whole number from " + min + " to " + max);
    }

    /** The frame's bytes, in parts. The body is not copied. */
    public List<ByteBuffer> encode(Version version) {
        StringBuilder head = new StringBuilder(command).append('\n');
        headers.forEach((name, value) -> {
            version.escape(name, true, head);
            version.escape(value, false, head.append(':'));
            head.append('\n');
        });
        return List.of(
                ByteBuffer.wrap(head.append('\n').toString().getBytes(StandardCharsets.UTF_8)),
                body,
                ByteBuffer.wrap(new byte[] {0, '\n'}));
    }
}
