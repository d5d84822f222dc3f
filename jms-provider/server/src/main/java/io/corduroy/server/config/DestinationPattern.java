package io.corduroy.server.config;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.NamePattern;
import java.util.Optional;

/**
 * Which destinations a rule is for: {@code queue:NAME}, {@code topic:NAME} or {@code NAME} for both, where {@code *} stands for
 * any characters.
 */
public final class DestinationPattern {

    static final String ALLOWED = "queue:NAME, topic:NAME or NAME, where * stands for any characters";

    private final String text;
    private final Optional<Boolean> queues;
    private final NamePattern name;

    private DestinationPattern(String text, Optional<Boolean> queues, NamePattern name) {
        this.text = text;
        this.queues = queues;
        this.name = name;
    }

    static Optional<DestinationPattern> parse(String text) {
        Optional<Boolean> queues = text.startsWith("queue:")
                ? Optional.of(true)
                : text.startsWith("topic:") ? Optional.of(false) : Optional.empty();
        String name = queues.isPresent() ? text.substring("queue:".length()) : text;
        if (name.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new DestinationPattern(text, queues, NamePattern.of(name)));
    }

    /** Whether it contains a wildcard of Artemis or ActiveMQ Classic, which is an ordinary character here. */
    boolean hasForeignWildcard() {
        return text.contains("#") || text.contains(">");
    }

    boolean matches(DestinationName destination) {
        return queues.map(queue -> queue == destination.kind().isQueue()).orElse(true)
                && name.matches(destination.name());
    }

    @Override
    public String toString() {
        return text;
    }
}
