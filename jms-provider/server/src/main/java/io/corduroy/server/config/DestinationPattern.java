package io.corduroy.server.config;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.DestinationSpelling;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationType;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.routing.NamePattern;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which destinations a rule is for: {@code queue:NAME}, {@code topic:NAME} or {@code NAME} for both, where {@code *} stands for
 * any characters. After {@code words:} the name has the wildcards of a {@link TopicPattern} instead.
 */
public final class DestinationPattern {

    static final String ALLOWED =
            "queue:NAME, topic:NAME or NAME, where * stands for any characters; after words: it is one word, and # any number";

    private static final String WORDS = "words:";

    /** Any spelling of {@link #WORDS}, also after the kind. */
    private static final Pattern TYPED_WORDS = Pattern.compile("(?i)\\s*(queue:|topic:|)words\\s*:");

    private final String text;
    private final Optional<Boolean> queues;
    private final Predicate<String> name;

    private DestinationPattern(String text, Optional<Boolean> queues, Predicate<String> name) {
        this.text = text;
        this.queues = queues;
        this.name = name;
    }

    static Optional<DestinationPattern> parse(String text) {
        String plain = LiteralCheck.unmarked(text);
        boolean byWords = plain.startsWith(WORDS);
        String rest = plain.substring(byWords ? WORDS.length() : 0);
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

    /** Says why the pattern probably does not match what its author meant. */
    Optional<String> mistake(String key) {
        Matcher words = TYPED_WORDS.matcher(text);
        boolean byWords = words.lookingAt();
        String meant = DestinationSpelling.withKind(byWords ? words.group(1) + text.substring(words.end()) : text);
        String subject = key + " is \"" + text + "\", but ";
        if (meant.startsWith("temporary:")) {
            return Optional.of(subject + "temporary: is no kind in a rule; allowed: " + ALLOWED);
        }
        if (text.contains(",")) {
            return Optional.of(subject + "a rule has one pattern, and the comma is part of it; write a rule for each");
        }
        if (!byWords && (text.contains("#") || text.contains(">"))) { // the wildcards of Artemis and ActiveMQ Classic
            return Optional.of(
                    subject + "only * is a wildcard; did you mean \"" + meant.replaceAll("[#>]", "*") + "\"?");
        }
        return DestinationSpelling.warning(key, text, byWords ? WORDS + meant : meant);
    }

    /** Whether the setting has an effect on some kind of destination that the pattern can match. */
    boolean canUse(DestinationSetting setting) {
        return Stream.of(DestinationType.values())
                .filter(type -> queues.map(queue ->
                                queue == (type == DestinationType.QUEUE || type == DestinationType.TEMPORARY_QUEUE))
                        .orElse(true))
                .anyMatch(type -> SettingTable.effectOf(setting, type) == SettingTable.Effect.APPLIES);
    }

    boolean hasKind() {
        return queues.isPresent();
    }

    boolean matches(DestinationName destination) {
        return queues.map(queue -> queue == destination.kind().isQueue()).orElse(true) && name.test(destination.name());
    }

    @Override
    public String toString() {
        return text;
    }
}
