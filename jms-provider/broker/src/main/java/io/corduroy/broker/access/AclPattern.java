package io.corduroy.broker.access;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.NamePattern;
import io.corduroy.protocol.value.InvalidArgumentException;

/** {@code queue:NAME}, {@code topic:NAME} or {@code NAME} for both, where {@code *} matches any characters. */
final class AclPattern {
    /** Clients choose the names of temporary destinations, so only this pattern and {@code *} match them. */
    static final String TEMPORARY = "temporary:*";

    private final boolean queues;
    private final boolean topics;
    private final boolean temporaries;
    private final NamePattern names;

    AclPattern(String text) {
        queues = !text.startsWith("topic:") && !text.equals(TEMPORARY);
        topics = !text.startsWith("queue:") && !text.equals(TEMPORARY);
        temporaries = text.equals(TEMPORARY) || text.equals("*");
        names = NamePattern.of(queues && topics ? text : text.substring(text.indexOf(':') + 1));
    }

    static void check(String text) throws InvalidArgumentException {
        boolean noName = text.isEmpty() || text.equals("queue:") || text.equals("topic:");
        boolean url = text.startsWith("queue://") || text.startsWith("topic://");
        boolean foreignWildcard = text.endsWith("#") || text.endsWith(">");
        if (noName || url || foreignWildcard || (text.startsWith("temporary:") && !text.equals(TEMPORARY))) {
            throw new InvalidArgumentException("invalid pattern \"" + text
                    + "\"; use queue:NAME, topic:NAME, NAME or temporary:*. The only wildcard is *");
        }
    }

    boolean matches(DestinationName destination) {
        if (destination.kind().isTemporary()) {
            return temporaries;
        }
        return (destination.kind().isQueue() ? queues : topics)
                && !destination.isOutbox()
                && names.matches(destination.name());
    }
}
