package io.corduroy.cli.brokerconfig;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Classic's choice among the entries of a policy map, for queues or for topics. Only one entry applies to a destination. */
final class ClassicPolicyMap {
    /** One pattern of an entry, whose text may list several. */
    record Entry(ConfigItem item, String text, Wildcard pattern, Map<String, String> values) {}

    private final List<Entry> entries = new ArrayList<>();
    private final Optional<Entry> fallback;

    ClassicPolicyMap(
            String kind,
            List<ConfigItem> items,
            List<ConfigItem> defaultEntry,
            Function<ConfigItem, Map<String, String>> settings,
            DestinationRules rules) {
        for (ConfigItem item : items) {
            String text = item.take(kind, "");
            for (String name : ConfigItem.list(text)) {
                Entry entry = new Entry(item, text, Wildcard.of(name, ">"), settings.apply(item));
                entries.add(entry);
                if (!entry.pattern.understood()) {
                    rules.leaveOut(item, entry.values);
                }
            }
        }
        entries.sort(Comparator.comparing(Entry::pattern, Wildcard.SPECIFIC_FIRST));
        fallback = defaultEntry.stream()
                .findFirst()
                .map(item -> new Entry(item, "", Wildcard.EVERYTHING, settings.apply(item)));
    }

    Stream<Wildcard> patterns() {
        return entries.stream().map(Entry::pattern);
    }

    /** The entries that Classic may choose, the converted one first. With several, its choice varies from start to start. */
    List<Entry> candidates(Wildcard region) {
        List<Entry> matching =
                entries.stream().filter(entry -> entry.pattern.covers(region)).toList();
        for (Entry entry : matching) {
            if (matching.stream()
                    .allMatch(other ->
                            other.item.equals(entry.item) || (precedes(entry, other) && !precedes(other, entry)))) {
                return List.of(entry);
            }
        }
        if (matching.stream().map(Entry::values).distinct().count() > 1) {
            ConfigItem chosen = matching.get(0).item;
            chosen.unsupported("Classic may choose another entry for " + region.name()
                    + (region.open() ? region.isEverything() ? ">" : ".>" : "") + "; this one applies");
        }
        return matching.isEmpty() ? fallback.stream().toList() : matching;
    }

    /** A name comes first. Otherwise a pattern that matches the other's text comes last, and then the alphabet decides. */
    private static boolean precedes(Entry one, Entry other) {
        if (isName(one) || isName(other)) {
            return isName(one);
        }
        if (one.text.contains(",") || other.text.contains(",")) {
            return other.text.equals(">");
        } // Classic reorders a list
        return !matchesText(one.pattern, other.text)
                && (matchesText(other.pattern, one.text) || one.text.compareTo(other.text) < 0);
    }

    private static boolean isName(Entry entry) {
        return entry.pattern.isName() && !entry.text.contains(",");
    }

    private static boolean matchesText(Wildcard pattern, String text) {
        List<String> words = new ArrayList<>(pattern.words());
        while (pattern.open() && !words.isEmpty() && words.get(words.size() - 1).equals("*")) {
            words.remove(words.size() - 1); // here a.*.> counts as a.>
        }
        return pattern.open()
                ? new Wildcard(words, true, true).overlaps(Wildcard.literal(text))
                : pattern.covers(Wildcard.literal(text));
    }
}
