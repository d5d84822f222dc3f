package io.corduroy.server.config;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.server.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Prints a configuration as YAML, with every setting's description and allowed values. */
public final class ConfigPrinter {

    private static final String[] HEAD = {
        "# Configuration of a Corduroy node. Omitted settings have their default values.",
        "# Environment variables (CORDUROY_LOG_DURABILITY=os) override this file; --set key=value overrides both.",
        "# Sizes and durations have units: 64MiB, 10s."
    };

    /** Printed as comments unless set, because an explicit value is not lowered on a small heap. */
    private static final List<Setting<?>> FITTED_TO_HEAP = List.of(
            Settings.LOG_TAIL_CACHE,
            Settings.LOG_READ_CACHE,
            Settings.LOG_MAX_PENDING,
            Settings.BACKLOG_MEMORY,
            Settings.LISTEN_MAX_CONNECTIONS);

    /** Also a comment unless it is set: an explicit none holds for streams too. */
    private static final String DEFAULT_RETENTION =
            Settings.DESTINATION_DEFAULTS + "." + DestinationSetting.RETENTION_TIME.key();

    private final NodeConfig config;
    private final boolean masked;
    private final StringBuilder out = new StringBuilder();

    ConfigPrinter(NodeConfig config, boolean masked) {
        this.masked = masked;
        this.config = config;
    }

    String print() {
        for (String line : HEAD) {
            out.append(line).append('\n');
        }
        List<String> open = List.of();
        for (Setting<?> setting : Settings.ALL) {
            List<String> path = List.of(setting.key().split("\\."));
            List<String> sections = path.subList(0, path.size() - 1);
            if (open.equals(List.of("destinations", "defaults")) && !sections.equals(open)) {
                printRules();
            }
            openSections(open, sections);
            open = sections;
            printSetting(setting, sections.size());
        }
        return out.toString();
    }

    private void openSections(List<String> open, List<String> sections) {
        for (int depth = 0; depth < sections.size(); depth++) {
            if (depth < open.size() && open.subList(0, depth + 1).equals(sections.subList(0, depth + 1))) {
                continue;
            }
            String section = String.join(".", sections.subList(0, depth + 1));
            out.append('\n');
            line(depth, "# " + Settings.SECTION_COMMENTS.getOrDefault(section, section));
            line(depth, sections.get(depth) + ":");
        }
    }

    private void printSetting(Setting<?> setting, int depth) {
        for (String comment : setting.comment()) {
            line(depth, "# " + comment);
        }
        line(depth, "# Allowed: " + setting.type().allowed());
        if (SecretSettings.isSecret(setting)) {
            line(
                    depth,
                    "# To read it from a file, replace it with " + setting.name() + SecretSettings.KEY_SUFFIX
                            + ": PATH.");
        }
        Optional<String> file = config.fileOf(setting);
        if (masked && file.isPresent()) {
            line(depth, setting.name() + SecretSettings.KEY_SUFFIX + ": " + scalar(file.get()));
        } else {
            String text = textOf(setting);
            boolean differsIfSet =
                    FITTED_TO_HEAP.contains(setting) || setting.key().equals(DEFAULT_RETENTION);
            String prefix = differsIfSet && !config.isSet(setting) ? "# " : "";
            line(depth, prefix + setting.name() + ": " + scalar(masked ? SecretSettings.mask(setting, text) : text));
        }
    }

    private void printRules() {
        out.append('\n');
        line(1, "# Overrides by destination name. For each setting, the first matching rule that sets it wins.");
        line(1, "# match is " + DestinationPattern.ALLOWED + ".");
        line(1, "#   - match: \"queue:orders.*\"");
        line(1, "#     max-deliveries: 3");
        line(1, "#     redelivery-delay: 5s");
        line(1, "rules:");
        for (DestinationRule rule : config.rules()) {
            List<String> lines =
                    new ArrayList<>(List.of("match: " + quoted(rule.pattern().toString())));
            for (Setting<?> setting : Settings.ALL) {
                ruleText(rule, setting).ifPresent(text -> lines.add(setting.name() + ": " + scalar(text)));
            }
            for (int i = 0; i < lines.size(); i++) {
                line(2, (i == 0 ? "- " : "  ") + lines.get(i));
            }
        }
    }

    private <T> String textOf(Setting<T> setting) {
        return setting.type().format(config.get(setting));
    }

    private static <T> Optional<String> ruleText(DestinationRule rule, Setting<T> setting) {
        return rule.get(setting).map(value -> setting.type().format(value));
    }

    private void line(int depth, String text) {
        out.append("  ".repeat(depth)).append(text).append('\n');
    }

    /** A value as the configuration file must spell it. */
    public static String scalar(String text) {
        return text.matches("[A-Za-z0-9/][A-Za-z0-9./_-]*(:[0-9]+)?") && !text.equalsIgnoreCase("null")
                ? text
                : quoted(text);
    }

    private static String quoted(String text) {
        String escaped = Printable.line(text.replace("\\", "\\\\").replace("\"", "\\\""));
        return '"' + (ConfigFile.hasPlaceholder(text) ? escaped.replace("$", "\\x24") : escaped) + '"';
    }
}
