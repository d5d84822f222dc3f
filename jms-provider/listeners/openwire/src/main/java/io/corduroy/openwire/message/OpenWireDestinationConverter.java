package io.corduroy.openwire.message;

import io.corduroy.client.engine.routing.NameText;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.InvalidDestinationException;
import java.util.Optional;

/** Converts destinations. Lists, their members' type prefixes and options are written alike on both sides. */
public final class OpenWireDestinationConverter {
    private OpenWireDestinationConverter() {}

    /** The name as an application of Corduroy's client would write it. */
    public static DestinationName toGateway(WireDestination destination) throws InvalidDestinationException {
        String name = destination.name().trim();
        if (name.isEmpty() || destination.name().length() > DestinationName.MAX_NAME_LENGTH) {
            throw new InvalidDestinationException("the name of a destination has "
                    + (name.isEmpty() ? 0 : destination.name().length()) + " characters, expected 1 to "
                    + DestinationName.MAX_NAME_LENGTH);
        }
        if (destination.isTemporary() && name.contains(",")) {
            throw new InvalidDestinationException(
                    "a composite of temporary destinations is not supported; use each one separately");
        }
        return switch (destination.kind()) {
            case QUEUE -> NameText.queue(name);
            case TOPIC -> NameText.topic(name);
            case TEMPORARY_QUEUE -> new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, name);
            case TEMPORARY_TOPIC -> new DestinationName(DestinationName.Kind.TEMPORARY_TOPIC, name);
        };
    }

    /** The reverse of {@link #toGateway}. */
    public static WireDestination toWire(DestinationName destination) {
        return switch (destination.kind()) {
            case QUEUE -> new WireDestination(WireDestination.Kind.QUEUE, NameText.text(destination));
            case TOPIC -> new WireDestination(WireDestination.Kind.TOPIC, NameText.text(destination));
            case TEMPORARY_QUEUE -> new WireDestination(WireDestination.Kind.TEMPORARY_QUEUE, destination.name());
            case TEMPORARY_TOPIC -> new WireDestination(WireDestination.Kind.TEMPORARY_TOPIC, destination.name());
        };
    }

    /**
     * A destination for a message's header, without options, as Classic sends it. Empty if the name or a member is
     * blank: Classic's client parses names while it decodes a frame, and would lose its connection.
     */
    static Optional<WireDestination> toHeader(DestinationName destination) {
        WireDestination written = toWire(destination);
        String name = written.name().split("\\?", 2)[0].trim();
        for (String member : name.split(",", -1)) {
            if (name.isEmpty() || member.trim().endsWith("://")) {
                return Optional.empty();
            }
        }
        return Optional.of(new WireDestination(written.kind(), name));
    }

    /** The destination that a moved message comes from, if it is known. */
    static Optional<WireDestination> ofOrigin(String text) {
        return toHeader(text.startsWith("topic://") ? NameText.topic(text) : NameText.queue(text));
    }
}
