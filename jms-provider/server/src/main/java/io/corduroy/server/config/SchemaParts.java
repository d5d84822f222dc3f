package io.corduroy.server.config;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Parts of the JSON Schemas for the configuration and the definitions. They check the keys and the structure, and describe the values. */
public final class SchemaParts {
    /** The version that most editors know. */
    public static final String DRAFT = "http://json-schema.org/draft-07/schema#";

    /** A value may be written as any of these, whatever it means. */
    public static final List<String> SCALAR = List.of("string", "number", "boolean");

    private static final Pattern WORDS = Pattern.compile("[a-z-]+((, | or )[a-z-]+)+");

    private SchemaParts() {}

    /** An object that has no other properties. */
    public static Map<String, Object> object(Map<String, Object> properties) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", "object");
        schema.put("additionalProperties", false);
        schema.put("properties", properties);
        return schema;
    }

    /** A list of objects. */
    public static Map<String, Object> listOf(Map<String, Object> properties, List<String> required) {
        Map<String, Object> item = object(properties);
        item.put("required", required);
        return new TreeMap<>(Map.of("type", "array", "items", item));
    }

    /** A value. If only a few words are allowed, an editor offers them. */
    public static Map<String, Object> value(List<String> types, String description, String allowed) {
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", types);
        schema.put("description", allowed.isEmpty() ? description : description + " Allowed: " + allowed + ".");
        if (WORDS.matcher(allowed).matches()) {
            schema.put("examples", List.of(allowed.split(", | or ")));
        }
        return schema;
    }
}
