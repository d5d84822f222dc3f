package io.corduroy.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Random;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/**
 * A message as an application means it, whatever its client.
 *
 * @param size in characters or bytes
 * @param repeats whether the body compresses well
 */
record Letter(
        Body body,
        Script script,
        int size,
        boolean repeats,
        boolean persistent,
        int priority,
        Correlation correlation,
        long number) {
    static final String BODY = "body";
    static final String CORRELATION = "correlation ID";
    static final String PROPERTY = "property ";

    enum Body {
        TEXT,
        BYTES,
        MAP,
        STREAM,
        OBJECT
    }

    /** UTF-8 needs one to four bytes for a character of these. */
    enum Script {
        ASCII('a'),
        CYRILLIC(0x430),
        JAPANESE(0x3042),
        EMOJI(0x1f600);

        private final int firstCodePoint;

        Script(int firstCodePoint) {
            this.firstCodePoint = firstCodePoint;
        }
    }

    enum Correlation {
        NONE,
        TEXT,
        BYTES
    }

    /** Another message of the same form. */
    Letter numbered(long other) {
        return new Letter(body, script, size, repeats, persistent, priority, correlation, other);
    }

    Letter asPersistent() {
        return new Letter(body, script, size, repeats, true, priority, correlation, number);
    }

    String text() {
        Random random = new Random(number);
        StringBuilder text = new StringBuilder(size + 1);
        while (text.length() < size) {
            text.appendCodePoint(script.firstCodePoint + (repeats && text.length() > 20 ? 0 : random.nextInt(26)));
        }
        return text.toString();
    }

    byte[] bytes() {
        byte[] bytes = new byte[repeats ? Math.min(size, 20) : size];
        new Random(number).nextBytes(bytes);
        return Arrays.copyOf(bytes, size);
    }

    String correlationText() {
        return "order-" + number;
    }

    byte[] correlationBytes() {
        return new byte[] {(byte) 0xfe, 0x41, (byte) number};
    }

    /** A property that tells the message from all others. */
    String label() {
        return "n" + number;
    }

    Map<String, Object> properties() {
        return Map.of("label", label(), "number", number, "script", Character.toString(script.firstCodePoint));
    }

    /** What its receiver should see. */
    Map<String, String> fields() {
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(BODY, body == Body.BYTES ? describe(bytes()) : describe(body, text()));
        fields.put("persistent", String.valueOf(persistent));
        fields.put("priority", String.valueOf(priority));
        fields.put(
                CORRELATION,
                switch (correlation) {
                    case NONE -> "none";
                    case TEXT -> "text " + correlationText();
                    case BYTES -> "bytes " + Arrays.toString(correlationBytes());
                });
        properties().forEach((name, value) -> fields.put(PROPERTY + name, describeValue(value)));
        return fields;
    }

    static String describeValue(Object value) {
        return (value instanceof CharSequence ? "String" : value.getClass().getSimpleName()) + " " + value;
    }

    static String describe(byte[] bytes) {
        return describe(Body.BYTES, bytes);
    }

    static String describe(Body body, @Nullable Object text) {
        return text == null ? body + " null" : describe(body, text.toString().getBytes(UTF_8));
    }

    private static String describe(Body body, byte[] bytes) {
        CRC32 checksum = new CRC32();
        checksum.update(bytes);
        return body + " of " + bytes.length + " bytes with checksum " + checksum.getValue();
    }
}
