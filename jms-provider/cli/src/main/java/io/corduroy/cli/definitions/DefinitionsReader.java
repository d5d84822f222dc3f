package io.corduroy.cli.definitions;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.corduroy.protocol.admin.DestinationSpelling;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.NearestName;
import io.corduroy.server.config.ValueType;
import io.corduroy.server.text.Printable;
import io.corduroy.server.text.TextLines;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads and validates a whole definitions file, and reports its mistakes together, each with its line. */
public final class DefinitionsReader {
    private static final int MAX_BYTES = 128 << 20;
    private static final int MAX_PROBLEMS = 50;
    private static final Set<String> RABBITMQ_KEYS =
            Set.of("rabbit_version", "rabbitmq_version", "vhosts", "exchanges");
    private static final JsonFactory JSON = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private final String source;
    private final JsonParser in;
    private final Consumer<String> warnings;
    private final List<Definition> entries = new ArrayList<>();
    private final Map<List<String>, Integer> lines = new HashMap<>();
    private final List<String> problems = new ArrayList<>();
    private int problemCount;
    private Optional<Boolean> enforced = Optional.empty();

    private DefinitionsReader(String source, JsonParser in, Consumer<String> warnings) {
        this.source = source;
        this.in = in;
        this.warnings = warnings;
    }

    /**
     * Reads a stream to its end.
     *
     * @param source names the input in error messages
     * @throws InvalidArgumentException with a line per mistake
     */
    public static Definitions read(InputStream input, String source) throws IOException, InvalidArgumentException {
        return read(input, source, warning -> {});
    }

    /**
     * Reads a stream that a person may have written.
     *
     * @param warnings gets a line for each name that is valid but probably mistyped
     */
    public static Definitions read(InputStream input, String source, Consumer<String> warnings)
            throws IOException, InvalidArgumentException {
        try (JsonParser parser = JSON.createParser(decode(input, source))) {
            return new DefinitionsReader(source, parser, warnings).readFile();
        } catch (TextLines.InvalidTextException e) {
            throw new InvalidArgumentException(String.valueOf(e.getMessage()));
        }
    }

    private static String decode(InputStream input, String source) throws IOException, InvalidArgumentException {
        byte[] bytes = input.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new InvalidArgumentException(source + " is larger than " + (MAX_BYTES >> 20) + " MiB; split it");
        }
        return TextLines.read(new ByteArrayInputStream(bytes), source) + '\n';
    }

    private Definitions readFile() throws IOException, InvalidArgumentException {
        try {
            if (in.nextToken() != JsonToken.START_OBJECT) {
                throw new InvalidArgumentException(
                        source + " must be one JSON object, as \"corduroy definitions export\" writes it");
            }
            while (in.nextToken() != JsonToken.END_OBJECT) {
                String key = in.currentName();
                in.nextToken();
                readMember(key);
                in.skipChildren();
            }
            if (in.nextToken() != null) {
                report(line(), "text after the end of the JSON object");
            }
        } catch (JsonProcessingException e) {
            report(in.currentLocation().getLineNr(), "invalid JSON: " + withoutParserHints(e.getOriginalMessage()));
        }
        if (problemCount > problems.size()) {
            problems.add("and " + (problemCount - problems.size()) + " more");
        }
        if (problemCount > 0) {
            throw new InvalidArgumentException(String.join("\n", problems));
        }
        return new Definitions(entries, enforced);
    }

    private static String withoutParserHints(String message) {
        return message.replaceFirst(" \\((start marker|for \\w+ starting|not recognized as one).*", "")
                .replaceFirst(": enable `.*", "");
    }

    private void readMember(String key) throws IOException, InvalidArgumentException {
        Optional<Section> section = Stream.of(Section.values())
                .filter(each -> each.key().equals(key))
                .findAny();
        if (section.isPresent()) {
            readSection(section.get());
        } else if (key.equals(Definitions.VERSION_KEY)) {
            if (!in.getText().equals(String.valueOf(Definitions.VERSION))) {
                throw new InvalidArgumentException(source + " has version " + Printable.line(in.getText())
                        + "; this release reads version " + Definitions.VERSION);
            }
        } else if (key.equals(Definitions.ENFORCED_KEY)) {
            enforced = Optional.of(in.getText().equals("true"));
            if (!enforced.get() && !in.getText().equals("false")) {
                report(line(), "\"" + key + "\" must be true or false");
            }
        } else if (RABBITMQ_KEYS.contains(key)) {
            throw new InvalidArgumentException(source + " has RabbitMQ's definitions, which cannot be imported:"
                    + " virtual hosts, exchanges and bindings have no equivalent");
        } else if (!key.equals(Definitions.SCHEMA_KEY)) { // that one is for editors
            List<String> known = Stream.concat(
                            Stream.of(Section.values()).map(Section::key),
                            Stream.of(Definitions.VERSION_KEY, Definitions.ENFORCED_KEY))
                    .toList();
            report(line(), "unknown key \"" + key + "\"" + NearestName.hint(key, known));
        }
    }

    private void readSection(Section section) throws IOException {
        if (!in.hasToken(JsonToken.START_ARRAY)) {
            report(line(), "\"" + section.key() + "\" must be a list of objects");
            return;
        }
        while (in.nextToken() != JsonToken.END_ARRAY) {
            if (in.hasToken(JsonToken.START_OBJECT)) {
                readEntry(section);
            } else {
                report(line(), "each entry of \"" + section.key() + "\" must be an object");
                in.skipChildren();
            }
        }
    }

    private void readEntry(Section section) throws IOException {
        int start = line();
        int problemsBefore = problemCount;
        Map<String, String> fields = new LinkedHashMap<>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            String key = in.currentName();
            in.nextToken();
            String text = key.equals("rights") && in.hasToken(JsonToken.START_ARRAY) ? list(key) : scalar(key);
            fields.put(key, text);
            DestinationSpelling.ofArgument(section.verb, key, text)
                    .ifPresent(warning -> warnings.accept(source + ":" + line() + ": " + Printable.line(warning)));
        }
        if (problemCount > problemsBefore) {
            return;
        }
        for (DestinationSetting setting : DestinationSetting.values()) {
            fields.computeIfPresent(setting.key(), (key, text) -> ValueType.canonical(setting, text));
        }
        add(new Definition(section, fields), start);
    }

    private void add(Definition entry, int line) {
        String subject = entry.section().noun + (entry.name().isEmpty() ? "" : " \"" + entry.name() + '"');
        try {
            DefinitionCheck.check(entry);
            Integer before = lines.putIfAbsent(entry.identity(), line);
            if (before != null) {
                report(line, subject + " is already defined in line " + before);
            }
            entries.add(entry);
        } catch (InvalidArgumentException e) {
            report(line, subject + ": " + e.getMessage());
        }
    }

    private String list(String key) throws IOException {
        List<String> items = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            items.add(scalar(key));
        }
        return String.join(",", items);
    }

    /** A number keeps its spelling. Null is refused: it could mean "unchanged" or "none". */
    private String scalar(String key) throws IOException {
        if (!in.currentToken().isScalarValue() || in.hasToken(JsonToken.VALUE_NULL)) {
            report(line(), "\"" + key + "\" must be a string, number or boolean; to leave it unchanged, omit it");
            in.skipChildren();
        }
        return in.getText();
    }

    private int line() {
        return in.currentTokenLocation().getLineNr();
    }

    private void report(int line, String problem) {
        if (problemCount++ < MAX_PROBLEMS) {
            problems.add(source + ":" + line + ": " + Printable.line(problem));
        }
    }
}
