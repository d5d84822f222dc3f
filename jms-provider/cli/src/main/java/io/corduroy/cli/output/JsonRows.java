package io.corduroy.cli.output;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.MinimalPrettyPrinter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes rows as single-line JSON objects. */
public final class JsonRows {

    /** The column whose cell is a JSON object already. */
    public static final String PROPERTY_MAP = "property-map";

    // Up to 15 digits, which readers that parse numbers as doubles keep exactly.
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,14})(\\.\\d{1,6})?");

    /**
     * Cells that are text even if they look like a number: a queue may be called 42. The others have no fixed type, and scripts rely on
     * that: a list with one partition is a number, and so is a limit unless it is {@code unlimited}.
     */
    private static final Set<String> TEXT_COLUMNS = Set.of(
            "name",
            "user",
            "kind",
            "topic",
            "topics",
            "mirror",
            "logger",
            "directory",
            "detail",
            "generated-password",
            "queue",
            "group",
            "member",
            "subscription",
            "client-id",
            "selector",
            "stored-value",
            "configured-value",
            "dead-letter-queue",
            "expiry-queue",
            "id",
            "timestamp",
            "expires",
            "correlation",
            "type",
            "properties",
            "body",
            "text",
            "file",
            "record",
            "target",
            "product",
            "zone",
            "zones",
            "zone-risk",
            "critical-zones",
            "leader-zone",
            "transaction");

    private static final JsonFactory FACTORY =
            JsonFactory.builder().disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE).build();

    /** Jackson leaves these unescaped: terminal controls, and unpaired surrogates, which UTF-8 cannot encode. */
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\x7f-\\x9f\\p{Cs}]");

    private JsonRows() {}

    static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    public static String object(Map<String, String> row) {
        return write(json -> {
            json.setPrettyPrinter(new Spaced());
            json.writeStartObject();
            for (Map.Entry<String, String> cell : row.entrySet()) {
                String text = cell.getValue();
                boolean isBare = isNumber(text) || text.equals("true") || text.equals("false");
                json.writeFieldName(cell.getKey());
                if (cell.getKey().equals(PROPERTY_MAP) || (isBare && !TEXT_COLUMNS.contains(cell.getKey()))) {
                    json.writeRawValue(text);
                } else {
                    json.writeString(text);
                }
            }
            json.writeEndObject();
        });
    }

    /** Keeps the JSON type of each value. Integers of more than 15 digits, NaN and infinities become strings. */
    public static String typedObject(Map<String, @Nullable Object> values) {
        return values.entrySet().stream()
                .map(entry -> string(entry.getKey()) + ": " + typed(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static String typed(@Nullable Object value) {
        String text = String.valueOf(value);
        boolean isBare = (value instanceof Float || value instanceof Double)
                ? Double.isFinite(((Number) value).doubleValue())
                : (value == null || value instanceof Boolean || (value instanceof Number && isNumber(text)));
        return isBare ? text : string(text);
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
