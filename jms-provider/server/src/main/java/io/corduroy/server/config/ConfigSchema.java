package io.corduroy.server.config;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The JSON Schema of what {@link ConfigFile} reads. At any depth, a key may be nested or written with dots. */
public final class ConfigSchema {
    private static final List<String> VALUE =
            Stream.concat(SchemaParts.SCALAR.stream(), Stream.of("null")).toList();

    private ConfigSchema() {}

    /** The schema, as maps and lists. */
    public static Map<String, Object> create() {
        Map<String, Object> definitions = new TreeMap<>();
        Map<String, Object> ofRule = new LinkedHashMap<>();
        ofRule.put(
                "match",
                SchemaParts.value(
                        SchemaParts.SCALAR, "The destinations that the rule applies to.", DestinationPattern.ALLOWED));
        for (Setting<?> setting : Settings.ALL) {
            definitions.put(setting.key(), valueOf(setting));
            if (SecretSettings.isSecret(setting)) {
                definitions.put(
                        setting.key() + SecretSettings.KEY_SUFFIX,
                        SchemaParts.value(VALUE, "A file that contains " + setting.key() + ".", ""));
            }
        }
        Settings.OF_DESTINATIONS.forEach(setting -> ofRule.put(setting.name(), referenceTo(setting.key())));
        definitions.put(Settings.DESTINATION_RULES, orEmpty(SchemaParts.listOf(ofRule, List.of("match"))));

        Set<String> keys = new TreeSet<>(definitions.keySet());
        for (String key : definitions.keySet()) {
            for (int dot = key.indexOf('.'); dot > 0; dot = key.indexOf('.', dot + 1)) {
                keys.add(key.substring(0, dot));
            }
        }
        keys.forEach(key -> definitions.computeIfAbsent(key, section -> sectionOf(section + ".", keys)));

        Map<String, Object> schema = new LinkedHashMap<>(Map.of("$schema", SchemaParts.DRAFT));
        schema.putAll(sectionOf("", keys));
        schema.put("definitions", definitions);
        return schema;
    }

    private static <T> Map<String, Object> valueOf(Setting<T> setting) {
        List<String> types = new ArrayList<>(VALUE);
        if (ConfigFile.takesList(setting)) {
            types.add("array");
        }
        Map<String, Object> schema = SchemaParts.value(
                types, String.join(" ", setting.comment()), setting.type().allowed());
        schema.put("default", setting.type().format(setting.defaultValue()));
        return schema;
    }

    private static Map<String, Object> sectionOf(String prefix, Set<String> keys) {
        Map<String, Object> properties = new LinkedHashMap<>();
        keys.stream()
                .filter(key -> key.startsWith(prefix))
                .forEach(key -> properties.put(key.substring(prefix.length()), referenceTo(key)));
        return orEmpty(SchemaParts.object(properties));
    }

    private static Map<String, Object> orEmpty(Map<String, Object> schema) {
        schema.compute("type", (key, type) -> Arrays.asList(type, "null"));
        return schema;
    }

    private static Map<String, String> referenceTo(String key) {
        return Map.of("$ref", "#/definitions/" + key);
    }
}
