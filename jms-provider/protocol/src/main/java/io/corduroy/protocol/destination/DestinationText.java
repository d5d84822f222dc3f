package io.corduroy.protocol.destination;

import io.corduroy.protocol.DestinationName;
import java.util.Arrays;
import java.util.Optional;

/** A destination as a name after {@code queue://}, {@code topic://}, {@code temp-queue://} or {@code temp-topic://}. */
public final class DestinationText {
    private DestinationText() {}

    /** Returns the text of a destination. */
    public static String format(DestinationName destination) {
        return prefix(destination.kind()) + destination.name();
    }

    /** Returns empty if the text has none of the prefixes, or if its name is empty or too long. */
    public static Optional<DestinationName> parse(String text) {
        return Arrays.stream(DestinationName.Kind.values())
                .filter(kind -> text.startsWith(prefix(kind)))
                .map(kind ->
                        new DestinationName(kind, text.substring(prefix(kind).length())))
                .filter(found -> !found.name().isEmpty() && found.name().length() <= DestinationName.MAX_NAME_LENGTH)
                .findFirst();
    }

    private static String prefix(DestinationName.Kind kind) {
        return (kind.isTemporary() ? "temp-" : "") + (kind.isQueue() ? "queue://" : "topic://");
    }
}
