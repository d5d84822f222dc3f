package io.corduroy.cli.brokerconfig;

import io.corduroy.server.config.ConfigException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Replaces <code>${name}</code> and <code>${name:default}</code>. Only a value that a rule reads has to be known. */
final class PlaceholderResolver {
    private static final Pattern INNERMOST = Pattern.compile("\\$\\{([^${}:]++)(?::([^{}]*+))?}");
    private static final int MAX_REPLACEMENTS = 100;
    private static final int MAX_LENGTH = 1 << 20;

    /** From the environment, overridden by the broker's property files. */
    final Map<String, String> found;

    private final Map<String, String> given;
    private final Map<String, String> missing = new TreeMap<>();

    PlaceholderResolver(Map<String, String> given, Map<String, String> environment) {
        this.given = given;
        this.found = new TreeMap<>(environment);
    }

    /** Leaves unknown placeholders as they are. */
    String replace(String text) {
        String result = text;
        Matcher matcher = INNERMOST.matcher(result);
        for (int i = 0; i < MAX_REPLACEMENTS && result.length() < MAX_LENGTH && matcher.find(); i++) {
            String value = given.getOrDefault(matcher.group(1), found.getOrDefault(matcher.group(1), matcher.group(2)));
            if (value != null) {
                result = result.substring(0, matcher.start()) + value + result.substring(matcher.end());
                matcher.reset(result);
            }
        }
        return result;
    }

    /** Also notes the unknown ones for {@link #check}, so that one error names them all. */
    String require(String text, String place) {
        String result = replace(text);
        INNERMOST.matcher(result).results().forEach(match -> missing.putIfAbsent(match.group(1), place));
        return result;
    }

    void check() {
        if (!missing.isEmpty()) {
            throw new ConfigException(missing.entrySet().stream()
                    .map(entry -> entry.getValue() + ": a placeholder has no value or refers to itself; add --property "
                            + entry.getKey() + "=VALUE")
                    .collect(Collectors.joining("\n")));
        }
    }
}
