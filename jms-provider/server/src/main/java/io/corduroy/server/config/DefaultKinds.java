package io.corduroy.server.config;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationName.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules for the kind of a new destination whose address states none. Each is a pattern with a kind, and the first whose
 * name matches applies.
 */
public record DefaultKinds(List<DestinationPattern> rules) {
    static final DefaultKinds NONE = new DefaultKinds(List.of());
    static final String ALLOWED = "queue:NAME or topic:NAME as in destinations.rules, several with commas, or empty";

    /** Copies the rules. */
    public DefaultKinds {
        rules = List.copyOf(rules);
    }

    static Optional<DefaultKinds> parse(String text) {
        List<DestinationPattern> rules = new ArrayList<>();
        for (String part : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            Optional<DestinationPattern> rule =
                    DestinationPattern.parse(part.strip()).filter(DestinationPattern::hasKind);
            if (rule.isEmpty()) {
                return Optional.empty();
            }
            rules.add(rule.get());
        }
        return Optional.of(new DefaultKinds(rules));
    }

    /** Whether a new destination of this name is a topic; false if no rule matches. */
    public boolean isTopic(String name) {
        return kindOf(name).equals(Optional.of(Kind.TOPIC));
    }

    /** Whether it is a queue; false if no rule matches. */
    public boolean isQueue(String name) {
        return kindOf(name).equals(Optional.of(Kind.QUEUE));
    }

    private Optional<Kind> kindOf(String name) {
        return rules.stream()
                .flatMap(rule ->
                        Stream.of(Kind.TOPIC, Kind.QUEUE).filter(kind -> rule.matches(new DestinationName(kind, name))))
                .findFirst();
    }

    @Override
    public String toString() {
        return rules.stream().map(DestinationPattern::toString).collect(Collectors.joining(","));
    }
}
