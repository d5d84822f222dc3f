package io.corduroy.cli.brokerconfig;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.LiteralCheck;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds {@code destinations.rules}. Each broker combines overlapping patterns in its own way, so this splits all names into
 * regions, the intersections of the patterns. The broker's logic gives each region its settings, and narrower regions come first.
 */
final class DestinationRules {
    private static final int MAX_INTERSECTIONS = 2_000;
    private static final Comparator<Wildcard> WIDE_FIRST = Comparator.comparing((Wildcard region) -> !region.open())
            .thenComparingInt(region -> region.words().size())
            .thenComparingInt(region -> -Collections.frequency(region.words(), "*"))
            .thenComparing(Wildcard::name);

    private record Rule(Wildcard region, Map<String, String> values) {}

    /** By kind, the widest first. */
    private final Map<String, List<Rule>> regions = new TreeMap<>();

    /** Settings that keep messages, from patterns that could not be translated. They replace those that discard. */
    private final Map<String, String> keeping = new TreeMap<>();

    /** Asks for the settings of every region. One that is left out has Corduroy's default. */
    void add(String kind, Stream<Wildcard> patterns, Function<Wildcard, Map<String, String>> settings) {
        Set<Wildcard> all = new TreeSet<>(WIDE_FIRST);
        all.add(Wildcard.EVERYTHING);
        List<Wildcard> given = patterns.filter(Wildcard::understood).toList();
        for (Wildcard pattern : given) {
            all.addAll(
                    pattern.isName()
                            ? List.of(pattern)
                            : all.stream()
                                    .filter(pattern::overlaps)
                                    .map(pattern::intersection)
                                    .toList());
            if (all.size() > given.size() + MAX_INTERSECTIONS) {
                throw new ConfigException("the " + kind + " patterns overlap in more than " + MAX_INTERSECTIONS
                        + " ways; convert a copy with fewer");
            }
        }
        regions.put(
                kind,
                all.stream()
                        .map(region -> new Rule(region, settings.apply(region)))
                        .toList());
    }

    /** Reports a pattern that is not understood. */
    void leaveOut(ConfigItem origin, Map<String, String> values) {
        origin.unsupported(
                "this form of pattern is not translated, so its settings do not apply; add them to destinations.rules");
        values.forEach((key, value) -> {
            if ((key.endsWith("-queue") || key.equals("subscription-limits"))
                    && !discards(value)
                    && keeping.putIfAbsent(key, value) == null) {
                origin.unsupported("so that its messages are not lost, " + key + " is " + value
                        + " wherever that setting would discard");
            }
        });
    }

    /** What queues and topics have in common becomes the defaults. A rule names only what differs from the wider ones. */
    String yaml() {
        Map<String, String> defaults = new TreeMap<>();
        regions.values().forEach(rules -> defaults.putAll(rules.get(0).values));
        regions.values()
                .forEach(rules ->
                        defaults.entrySet().retainAll(rules.get(0).values.entrySet()));
        StringBuilder listed = new StringBuilder();
        regions.forEach((kind, rules) -> {
            for (int i = rules.size() - 1; i >= 0; i--) {
                Map<String, String> own = differences(rules.get(i), rules.subList(0, i), defaults);
                own.keySet().retainAll(keysOf(kind));
                if (!own.isEmpty()) {
                    listed.append("  - match: "
                            + TargetConfig.quote(LiteralCheck.escapePattern(
                                    rules.get(i).region.match(kind))) + "\n" + lines("    ", own));
                }
            }
        });
        return lines(TargetConfig.DEFAULTS, defaults) + (listed.isEmpty() ? "" : "destinations.rules:\n" + listed);
    }

    /** The settings that a rule for queues or for topics can have. */
    private static List<String> keysOf(String kind) {
        List<DestinationType> types = kind.equals("queue")
                ? List.of(DestinationType.QUEUE)
                : List.of(DestinationType.TOPIC, DestinationType.STREAM);
        return Stream.of(DestinationSetting.values())
                .filter(setting -> types.stream()
                        .anyMatch(type -> SettingTable.effectOf(setting, type) == SettingTable.Effect.APPLIES))
                .map(DestinationSetting::key)
                .toList();
    }

    /** The settings in which a region differs from any of those that surround it most closely. */
    private static Map<String, String> differences(Rule rule, List<Rule> wider, Map<String, String> defaults) {
        List<Rule> closest = new ArrayList<>(List.of(new Rule(Wildcard.EVERYTHING, defaults)));
        for (Rule other : wider) {
            if (other.region.covers(rule.region)) {
                closest.removeIf(outer -> outer.region.covers(other.region));
                closest.add(other);
            }
        }
        Map<String, String> own = new TreeMap<>();
        DestinationSettings.DEFAULTS.toMap().forEach((key, standard) -> {
            String value = rule.values.getOrDefault(key, standard);
            if (closest.stream()
                    .anyMatch(outer -> !outer.values.getOrDefault(key, standard).equals(value))) {
                own.put(key, value);
            }
        });
        return own;
    }

    private String lines(String prefix, Map<String, String> values) {
        StringBuilder lines = new StringBuilder();
        values.forEach((key, value) -> lines.append(prefix + key + ": "
                + TargetConfig.quote(
                        LiteralCheck.escapeValue(key, discards(value) ? keeping.getOrDefault(key, value) : value))
                + "\n"));
        return lines.toString();
    }

    private static boolean discards(String value) {
        return value.isEmpty() || value.endsWith(":drop-oldest");
    }
}
