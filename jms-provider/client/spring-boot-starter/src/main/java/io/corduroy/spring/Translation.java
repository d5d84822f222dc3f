package io.corduroy.spring;

import io.corduroy.spring.RankedProperties.RankedKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Bindable;

/**
 * Records what becomes of each of Boot's Artemis and ActiveMQ keys: it is applied, is ignored with a warning or fails the start. The
 * records name keys and omit their values, which can contain passwords.
 */
final class Translation {

    static final String ARTEMIS = "spring.artemis";
    static final String CLASSIC = "spring.activemq";
    static final List<String> PREFIXES = List.of(ARTEMIS, CLASSIC);

    private final RankedProperties properties;
    private final Set<String> known = new HashSet<>();
    private final Map<String, String> translated = new LinkedHashMap<>();
    private final Map<String, RankedKey> translatedFrom = new HashMap<>();

    private final Set<String> applied = new LinkedHashSet<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final Set<String> refusals = new LinkedHashSet<>();

    /** A key with its value. */
    record BoundKey<T>(RankedKey key, T value) {}

    Translation(RankedProperties properties) {
        this.properties = properties;
    }

    // Reading. A key that a rule has asked for is known.

    /** The key if it is set, even to an empty value. */
    Optional<RankedKey> present(String name) {
        known.add(name);
        return properties.find(name);
    }

    /** Empty if the key is not set or its value is empty. */
    <T> Optional<BoundKey<T>> read(String name, Class<T> type) {
        return present(name)
                .filter(key -> !text(name).isEmpty())
                .flatMap(key -> properties.value(name, Bindable.of(type)).map(value -> new BoundKey<>(key, value)));
    }

    /** Reads a comma-separated or indexed list. Empty if it has no elements. */
    Optional<BoundKey<List<String>>> readList(String name) {
        List<String> elements = properties.value(name, Bindable.listOf(String.class)).orElse(List.of()).stream()
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
        known.add(name + "[0]");
        return present(name)
                .or(() -> properties.find(name + "[0]").map(first -> new RankedKey(name, first.rank())))
                .filter(key -> !elements.isEmpty())
                .map(key -> new BoundKey<>(key, elements));
    }

    String text(String name) {
        return properties.value(name, Bindable.of(String.class)).orElse("");
    }

    /** Finds a {@code corduroy.*} property. The names in its maps are relaxed further than Spring does. */
    Optional<RankedKey> ours(String name) {
        return Stream.of("corduroy.options", "corduroy.embedded.settings")
                .flatMap(properties::below)
                .filter(key -> RelaxedNames.flat(key.name()).equals(RelaxedNames.flat(name)))
                .findFirst()
                .or(() -> properties.find(name));
    }

    boolean hasKeysBelow(String prefix) {
        return properties.below(prefix).findAny().isPresent();
    }

    // Outcomes

    /** Sets a {@code corduroy.*} property, unless the application sets it too. */
    void translate(RankedKey key, String target, String value) {
        Optional<RankedKey> own = ours(target);
        if (own.isPresent()) {
            if (text(own.get().name()).equals(value)) {
                accept(key, "agrees with " + target);
            } else {
                override(key, new RankedKey(target, own.get().rank()));
            }
            return;
        }
        RankedKey first = translatedFrom.computeIfAbsent(target, absent -> key);
        if (translated.computeIfAbsent(target, absent -> value).equals(value)) {
            accept(key, "sets " + target);
        } else {
            refuse(key, "contradicts " + first.name() + "; replace both with " + target);
        }
    }

    /** A {@code corduroy.*} property wins, but not over a key in a source that is meant to override it. */
    void override(RankedKey key, RankedKey winner) {
        if (key.rank() < winner.rank()) {
            refuse(
                    key,
                    "cannot override " + winner.name() + ", which a property source of lower precedence sets; set "
                            + winner.name() + " in its place, or remove it");
        } else {
            warn(key, "is ignored because " + winner.name() + " is set");
        }
    }

    void accept(RankedKey key, String effect) {
        applied.add(key.name() + " " + effect);
    }

    void warn(RankedKey key, String problem) {
        warnings.add(key.name() + " " + problem);
    }

    void refuse(RankedKey key, String problem) {
        refusals.add(key.name() + " " + problem);
    }

    /** Call after all rules. Boot ignores unknown keys, and applications keep their own under these prefixes. */
    void warnOfUnknownKeys() {
        PREFIXES.stream().flatMap(properties::below).forEach(key -> {
            RankedKey firstElement = new RankedKey(key.name().replaceFirst("\\[\\d+]$", "[0]"), key.rank());
            if (known.stream().noneMatch(name -> properties.isSpellingOf(firstElement, name))) {
                warn(key, "is not a key that the Corduroy starter knows, and does not configure Corduroy");
            }
        });
    }

    // Results

    Map<String, String> translated() {
        return translated;
    }

    Collection<String> applied() {
        return applied;
    }

    Collection<String> warnings() {
        return warnings;
    }

    Collection<String> refusals() {
        return refusals;
    }
}
