package io.corduroy.cli.definitions;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.corduroy.protocol.admin.VerbSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes a definitions file with a line per field and no timestamp, so that two exports differ only where the servers do. */
public final class DefinitionsWriter {
    private static final Pattern LITERAL = Pattern.compile("true|false|0|[1-9][0-9]{0,14}");

    /** Strings even if they look like a number. */
    private static final Set<String> TEXT_FIELDS = Set.of(
            "name",
            "topic",
            "queue",
            "subscription",
            "client-id",
            "selector",
            "dead-letter-queue",
            "expiry-queue",
            "on",
            "role");

    private DefinitionsWriter() {}

    /** The text of the file. */
    public static String format(Definitions definitions) {
        List<String> members = new ArrayList<>();
        members.add(quote(Definitions.VERSION_KEY) + ": " + Definitions.VERSION);
        for (Section section : Section.values()) {
            if (section == Section.BINDINGS && definitions.in(section).isEmpty()) {
                continue; // earlier releases do not know the section
            }
            if (definitions.hasAccessRules() || !VerbSpec.of(section.verb).isOfAccessRules()) {
                List<String> entries = definitions.in(section).stream()
                        .map(DefinitionsWriter::entry)
                        .toList();
                members.add(quote(section.key()) + ": " + block("[", entries, "  ", "]"));
            }
        }
        definitions.enforced.ifPresent(on -> members.add(quote(Definitions.ENFORCED_KEY) + ": " + on));
        return block("{", members, "", "}") + "\n";
    }

    private static String entry(Definition entry) {
        return block(
                "{",
                entry.fields().entrySet().stream().map(DefinitionsWriter::field).toList(),
                "    ",
                "}");
    }

    private static String field(Map.Entry<String, String> field) {
        boolean literal = !TEXT_FIELDS.contains(field.getKey())
                && LITERAL.matcher(field.getValue()).matches();
        return quote(field.getKey()) + ": " + (literal ? field.getValue() : quote(field.getValue()));
    }

    private static String block(String open, List<String> items, String indent, String close) {
        String next = "\n  " + indent;
        return items.isEmpty()
                ? open + close
                : items.stream().collect(Collectors.joining("," + next, open + next, "\n" + indent + close));
    }

    private static String quote(String text) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    }
}
