package io.corduroy.server.config;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.DestinationType;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.SettingTable;
import io.corduroy.protocol.routing.NamePattern;
import io.corduroy.protocol.routing.TopicPattern;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which destinations a rule is for: {@code queue:NAME}, {@code topic:NAME} or {@code NAME} for both, where {@code *} stands for
 * any characters. After {@code words:} the name has the wildcards of a {@link TopicPattern} instead.
 */
public final class DestinationPattern {

    static final String ALLOWED =
            "queue:NAME, topic:NAME or NAME, where * stands for any characters; after words: it is one word, and # any number";

    private static final String WORDS = "words:";

    private final String text;
    private final Optional<Boolean> queues;
    private final Predicate<String> name;

    private DestinationPattern(String text, Optional<Boolean> queues, Predicate<String> name) {
        this.text = text;
        this.queues = queues;
        this.name = name;
    }

    static Optional<DestinationPattern> parse(String text) {
        boolean byWords = text.startsWith(WORDS);
        String rest = text.substring(byWords ? WORDS.length() : 0);
        Optional<Boolean> queues = rest.startsWith("queue:")
                ? Optional.of(true)
                : rest.startsWith("topic:") ? Optional.of(false) : Optional.empty();
        String name = queues.isPresent() ? rest.substring("queue:".length()) : rest;
        if (name.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new DestinationPattern(
                    text, queues, byWords ? TopicPattern.parse(name)::matches : NamePattern.of(name)::matches));
        } catch (InvalidArgumentException e) {
            return Optional.empty();
        }
    }

    /** Whether it contains a wildcard of Artemis or ActiveMQ Classic, which is an ordinary character here. */
    boolean hasForeignWildcard() {
        return !text.startsWith(WORDS) && (text.contains("#") || text.contains(">"));
    }

    /** Whether the setting has an effect on some kind of destination that the pattern can match. */
    boolean canUse(DestinationSetting setting) {
        return Stream.of(DestinationType.values())
                .filter(type -> queues.map(queue ->
                                queue == (type == DestinationType.QUEUE || type == DestinationType.TEMPORARY_QUEUE))
                        .orElse(true))
                .anyMatch(type -> SettingTable.effectOf(setting, type) == SettingTable.Effect.APPLIES);
    }

    boolean matches(DestinationName destination) {
        return queues.map(queue -> queue == destination.kind().isQueue()).orElse(true) && name.test(destination.name());
    }

    @Override
    public String toString() {
        return text;
    }
}
