package io.corduroy.cli.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes rows as single-line JSON objects. The Java type of a value decides its JSON type. */
public final class JsonRows {

    // Up to 15 digits, which readers that parse numbers as doubles keep exactly.
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,14})(\\.\\d{1,6})?");

    private static final JsonFactory FACTORY =
            JsonFactory.builder().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build();

    /** Jackson leaves these unescaped: terminal controls, and unpaired surrogates, which UTF-8 cannot encode. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\p{Cs}]");

    private JsonRows() {}

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    /** Integers of more than 15 digits, NaN and infinities become strings. A map becomes a nested object, and a list an array. */
    public static String object(Map<String, ?> row) {
        return write(json -> {
            json.setPrettyPrinter(new Spaced());
            writeValue(json, row);
        });
    }

    private static void writeValue(JsonGenerator json, @Nullable Object value) throws IOException {
        if (value instanceof Map<?, ?> members) {
            json.writeStartObject();
            for (Map.Entry<?, ?> member : members.entrySet()) {
                json.writeFieldName(String.valueOf(member.getKey()));
                writeValue(json, member.getValue());
            }
            json.writeEndObject();
        } else if (value instanceof List<?> items) {
            json.writeStartArray();
            for (Object item : items) {
                writeValue(json, item);
            }
            json.writeEndArray();
        } else if (isLiteral(value)) {
            json.writeRawValue(String.valueOf(value));
        } else {
            json.writeString(String.valueOf(value));
        }
    }

    private static boolean isLiteral(@Nullable Object value) {
        if (value instanceof Float || value instanceof Double) {
            return Double.isFinite(((Number) value).doubleValue());
        }
        return value == null || value instanceof Boolean || (value instanceof Number && isNumber(value.toString()));
    }

    public static String string(String text) {
        return write(json -> json.writeString(text));
    }

    /** Part of a string that is too long to hold in memory: escaped, without quotes. */
    public static String stringPart(String text) {
        String quoted = string(text);
        return quoted.substring(1, quoted.length() - 1);
    }

    private static String write(Content content) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            content.writeTo(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return UNPRINTABLE
                .matcher(text.toString())
                .replaceAll(
                        match -> String.format("\\\\u%04x", (int) match.group().charAt(0)));
    }

    private interface Content {
        void writeTo(JsonGenerator json) throws IOException;
    }

    /** A space after each colon and comma. */
    private static final class Spaced extends MinimalPrettyPrinter {
        @Override
        public void writeObjectFieldValueSeparator(JsonGenerator json) throws IOException {
            json.writeRaw(": ");
        }

        @Override
        public void writeObjectEntrySeparator(JsonGenerator json) throws IOException {
            json.writeRaw(", ");
        }
    }
}
