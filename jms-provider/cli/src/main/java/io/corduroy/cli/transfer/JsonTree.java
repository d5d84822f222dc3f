package io.corduroy.cli.transfer;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Converts between JSON and maps, lists, strings, numbers and booleans, for the management interfaces of other brokers. */
final class JsonTree {
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private JsonTree() {}

    /** Every scalar is read as a string, and null as an empty one. */
    static Object parse(String text) throws JMSException {
        try (JsonParser json = JSON.createParser(text)) {
            json.nextToken();
            return read(json);
        } catch (IOException e) {
            throw new JMSException("the other broker's management response is not JSON", null, e);
        }
    }

    private static Object read(JsonParser json) throws IOException {
        if (json.hasToken(JsonToken.START_OBJECT)) {
            Map<String, Object> fields = new LinkedHashMap<>();
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                json.nextToken();
                fields.put(name, read(json));
            }
            return fields;
        }
        if (json.hasToken(JsonToken.START_ARRAY)) {
            List<Object> items = new ArrayList<>();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                items.add(read(json));
            }
            return items;
        }
        return json.getValueAsString("");
    }

    static String format(Object value) {
        if (value instanceof Map<?, ?> fields) {
            return fields.entrySet().stream()
                    .map(field -> format(field.getKey()) + ":" + format(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (value instanceof List<?> items) {
            return items.stream().map(JsonTree::format).collect(Collectors.joining(",", "[", "]"));
        }
        return value instanceof String text
                ? '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"'
                : value.toString();
    }

    /** A field of an object; empty if it is missing. */
    static Object field(Object object, String name) {
        Object value = object instanceof Map<?, ?> fields ? fields.get(name) : null;
        return value == null ? "" : value;
    }

    static String text(Object object, String name) {
        return field(object, name).toString();
    }

    /** 0 if the field is missing or no whole number. */
    static long number(Object object, String name) {
        return text(object, name).matches("-?[0-9]{1,18}") ? Long.parseLong(text(object, name)) : 0;
    }

    static boolean flag(Object object, String name) {
        return text(object, name).equals("true");
    }

    /** The items of an array, or the values of an object. */
    static List<Object> items(Object container) {
        if (container instanceof Map<?, ?> fields) {
            return List.copyOf(fields.values());
        }
        return container instanceof List<?> items ? List.copyOf(items) : List.of();
    }
}
