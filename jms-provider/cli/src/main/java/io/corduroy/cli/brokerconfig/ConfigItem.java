package io.corduroy.cli.brokerconfig;

import io.corduroy.cli.brokerconfig.Finding.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An element, attribute, URL option or property of the original, with the verdicts that rules gave it. The report walks these
 * trees, so an item that no rule handled cannot be left out. Attributes are children, because Classic accepts either spelling.
 */
final class ConfigItem {
    private static final Set<String> IDENTIFYING =
            Set.of("name", "match", "queue", "topic", "physicalName", "username", "type", "class", "class-name");

    final String place;
    final String name;
    final List<ConfigItem> children = new ArrayList<>();
    final StringBuilder text = new StringBuilder();

    private final PlaceholderResolver placeholders;
    private final Map<String, Verdict> notes = new LinkedHashMap<>();
    private boolean container;

    ConfigItem(String place, String name, PlaceholderResolver placeholders) {
        this.place = place;
        this.name = name;
        this.placeholders = placeholders;
    }

    ConfigItem add(String childName, String value) {
        ConfigItem child = new ConfigItem(place, childName, placeholders);
        child.text.append(value);
        children.add(child);
        return child;
    }

    /** The text with its placeholders replaced. */
    String value() {
        return exactValue().strip();
    }

    /** The same, but a placeholder may stay unknown. */
    String knownValue() {
        return placeholders.replace(text.toString()).strip();
    }

    String exactValue() {
        return placeholders.require(text.toString(), place);
    }

    String value(String child, String otherwise) {
        return child(child).map(ConfigItem::value).orElse(otherwise);
    }

    /** The value of a child that names or describes this item, and has no verdict of its own. */
    String take(String child, String otherwise) {
        child(child).ifPresent(item -> item.container = true);
        return value(child, otherwise);
    }

    Optional<ConfigItem> child(String childName) {
        return named(childName).stream().findFirst();
    }

    List<ConfigItem> named(String childName) {
        return children.stream().filter(child -> child.name.equals(childName)).toList();
    }

    /** The items at a path such as {@code a/b}. Those on the way are known containers, which are judged by their content. */
    List<ConfigItem> at(String path) {
        List<ConfigItem> found = List.of(this);
        for (String step : path.split("/", -1)) {
            found.forEach(item -> item.container = true);
            found = found.stream().flatMap(item -> item.named(step).stream()).toList();
        }
        found.forEach(item -> item.container = true);
        return found;
    }

    /** A flag that is present counts as on unless every mention turns it off. */
    boolean isOn(String flag) {
        return at(flag).stream().anyMatch(item -> !item.value().equalsIgnoreCase("false"));
    }

    Stream<ConfigItem> tree() {
        return Stream.concat(Stream.of(this), children.stream().flatMap(ConfigItem::tree));
    }

    /** The outermost items in this one that no rule has handled. */
    List<ConfigItem> unhandled() {
        return !container && notes.isEmpty()
                ? List.of(this)
                : children.stream().flatMap(child -> child.unhandled().stream()).toList();
    }

    void converted(String note) {
        notes.put(note, Verdict.CONVERTED);
    }

    void unnecessary(String note) {
        notes.put(note, Verdict.UNNECESSARY);
    }

    void unsupported(String note) {
        notes.put(note, Verdict.UNSUPPORTED);
    }

    /** Reports a difference that follows from a default of the original, for which the file has no element. */
    void differsByDefault(String subject, String note) {
        add("default[" + subject + "]", "").unsupported(note);
    }

    /** The value of a child, or the default if it is absent or, with a finding, not a number. */
    long number(String child, long otherwise) {
        try {
            return Long.parseLong(take(child, Long.toString(otherwise)));
        } catch (NumberFormatException e) {
            named(child)
                    .forEach(item -> item.unsupported(
                            "not a number, so " + otherwise + " applies; correct it and convert again"));
            return otherwise;
        }
    }

    /** Gives this item the verdict for its name, whatever surrounds it. */
    void advise() {
        Finding advice = Advice.on(this, name);
        notes.put(advice.note(), advice.verdict());
    }

    /** At least one finding for this item, followed by those of its content. */
    List<Finding> report(String parentPath, Optional<Finding> outer) {
        String path = parentPath
                + name
                + children.stream()
                        .filter(child -> IDENTIFYING.contains(child.name)
                                && child.children.isEmpty()
                                && child.place.equals(place))
                        .findFirst()
                        .map(child -> "[" + child.text + "]")
                        .orElse("");
        List<Finding> findings = new ArrayList<>();
        notes.forEach((note, verdict) -> findings.add(new Finding(place, path, verdict, note, false)));
        if (findings.isEmpty() && !container) {
            findings.add(outer.filter(around -> around.verdict() != Verdict.CONVERTED)
                    .map(around -> new Finding(place, path, around.verdict(), "as the surrounding item", true))
                    .orElseGet(() -> Advice.on(this, path)));
        }
        Optional<Finding> own = findings.stream().min(Comparator.comparing(Finding::verdict));
        // The outermost elements would start every line.
        String prefix = name.matches("beans|broker|configuration|core") ? parentPath : path + "/";
        children.forEach(child -> findings.addAll(child.report(prefix, own.or(() -> outer))));
        if (own.isEmpty()) {
            Verdict verdict = findings.stream()
                    .filter(inner -> !inner.inherited())
                    .map(Finding::verdict)
                    .min(Comparator.comparing(
                            List.of(Verdict.CONVERTED, Verdict.UNSUPPORTED, Verdict.UNNECESSARY)::indexOf))
                    .or(() -> outer.map(Finding::verdict))
                    .orElse(Verdict.UNNECESSARY);
            findings.add(
                    0,
                    new Finding(
                            place,
                            path,
                            verdict,
                            children.isEmpty() ? "part of the surrounding item" : "see its content",
                            true));
        }
        return findings;
    }

    /** The members of a list that is separated by commas. */
    static List<String> list(String text) {
        return Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
