package io.corduroy.cli.brokerconfig;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.corduroy.cli.definitions.Definitions;
import io.corduroy.cli.definitions.DefinitionsReader;
import io.corduroy.cli.definitions.DefinitionsWriter;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.config.ConfigException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects the entries of a definitions file, and refuses those that an import would refuse. */
final class DefinitionsFile {
    private final Map<String, Set<String>> sections = new LinkedHashMap<>();

    /** Adds an entry from alternating keys and values, and gives its origin a verdict. */
    boolean add(ConfigItem origin, String section, String... fields) {
        String entry = IntStream.range(0, fields.length / 2)
                .filter(i -> !fields[2 * i + 1].isEmpty())
                .mapToObj(i -> quote(fields[2 * i]) + ": " + quote(fields[2 * i + 1]))
                .collect(Collectors.joining(", ", "{", "}"));
        try {
            parse(Map.of(section, Set.of(entry)), false);
        } catch (ConfigException e) {
            origin.unsupported("Corduroy refuses this; change it and convert again: " + e.getMessage());
            return false;
        }
        sections.computeIfAbsent(section, any -> new LinkedHashSet<>()).add(entry);
        origin.converted(section + " " + entry);
        return true;
    }

    String text(boolean enforced) {
        return DefinitionsWriter.format(parse(sections, enforced));
    }

    private static Definitions parse(Map<String, Set<String>> sections, boolean enforced) {
        StringBuilder json = new StringBuilder("{\"version\": 1");
        sections.forEach((name, entries) -> json.append(", " + quote(name) + ": [" + String.join(",", entries) + "]"));
        json.append(enforced ? ", \"enforce-access-rules\": true}" : "}");
        try {
            return DefinitionsReader.read(
                    new ByteArrayInputStream(json.toString().getBytes(StandardCharsets.UTF_8)), "definition");
        } catch (IOException | InvalidArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        }
    }

    static String quote(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
