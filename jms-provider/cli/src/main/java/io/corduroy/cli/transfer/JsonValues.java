package io.corduroy.cli.transfer;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Base64;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * JMS values in JSON. Strings, booleans and null are plain. Other values name their type and are quoted, as in
 * {@code {"long":"5"}}, so that JSON tools cannot round them.
 */
final class JsonValues {
    private JsonValues() {}

    static void write(JsonGenerator json, @Nullable Object value) throws IOException {
        if (value == null || value instanceof String || value instanceof Boolean) {
            json.writeObject(value);
            return;
        }
        json.writeStartObject();
        if (value instanceof byte[] bytes) {
            json.writeBinaryField("bytes", bytes);
        } else {
            json.writeStringField(typeOf(value), value.toString());
        }
        json.writeEndObject();
    }

    private static String typeOf(Object value) {
        if (value instanceof Integer) {
            return "int";
        }
        return value instanceof Character
                ? "char"
                : value.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    /** Reads the value that starts at the current token. */
    static @Nullable Object read(JsonParser json) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_NULL -> null;
            case VALUE_STRING -> json.getText();
            case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
            default -> readTyped(json);
        };
    }

    private static Object readTyped(JsonParser json) throws IOException {
        require(
                json.hasToken(JsonToken.START_OBJECT)
                        && json.nextToken() == JsonToken.FIELD_NAME
                        && json.nextToken().isScalarValue()
                        && !json.hasToken(JsonToken.VALUE_NULL),
                "expected a value with its type, such as {\"int\":\"5\"}");
        String type = json.currentName();
        String text = json.getText();
        require(json.nextToken() == JsonToken.END_OBJECT, "a value has only one type");
        try {
            return parse(type, text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("\"" + text + "\" is not a valid " + type, e);
        }
    }

    private static Object parse(String type, String text) {
        return switch (type) {
            case "byte" -> Byte.valueOf(text);
            case "short" -> Short.valueOf(text);
            case "int" -> Integer.valueOf(text);
            case "long" -> Long.valueOf(text);
            case "float" -> Float.valueOf(text);
            case "double" -> Double.valueOf(text);
            case "bytes" -> Base64.getDecoder().decode(text);
            case "char" -> {
                require(text.length() == 1, "a char must have length 1");
                yield text.charAt(0);
            }
            default -> throw new IllegalArgumentException("unknown type \"" + type + "\"");
        };
    }

    static void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException(problem);
        }
    }
}
