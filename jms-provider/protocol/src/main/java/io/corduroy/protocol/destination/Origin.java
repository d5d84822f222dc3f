package io.corduroy.protocol.destination;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.MessageIdentity;
import java.util.Optional;

/**
 * The destination that a message was moved from, and the reason.
 *
 * @param destination in the form of {@link #textOf}; empty if that destination has been deleted
 * @param reason {@code DELIVERIES_USED_UP}, {@code EXPIRED} or {@code COMMAND}; later versions may add others. Empty if
 *     the message was not moved
 * @param identity the JMSMessageID of a message that was forwarded from another partition, or
 *     that is a {@linkplain #copyOf copy}
 */
public record Origin(String destination, String reason, Optional<MessageIdentity> identity) {
    /** The origin of a message that has not left its partition. */
    public Origin(String destination, String reason) {
        this(destination, reason, Optional.empty());
    }

    /** The origin of a message that was not moved. */
    public static final Origin HERE = new Origin("", "");

    /** The {@link #reason} of a message that reached a wildcard subscription. It was not moved: {@link #destination} is its topic. */
    public static final String WILDCARD = "WILDCARD";

    /** The property of a delivered message that holds {@link #destination}, also in selectors. */
    public static final String DESTINATION_PROPERTY = "JMS_CORDUROY_OriginalDestination";

    /** The property of a delivered message that holds {@link #reason}, also in selectors. */
    public static final String REASON_PROPERTY = "JMS_CORDUROY_MoveReason";

    /** The origin of a new message that reuses a JMSMessageID, as in a composite send. */
    public static Origin copyOf(MessageIdentity original) {
        return new Origin("", "", Optional.of(original));
    }

    /**
     * Whether the message was moved.
     *
     * @return false for {@link #HERE}
     */
    public boolean isElsewhere() {
        return !reason.isEmpty();
    }

    /**
     * A destination as the property shows it.
     *
     * @return {@code queue://orders} or {@code topic://prices}, as other providers write it
     */
    public static String textOf(DestinationName name) {
        return (name.kind().isQueue() ? "queue://" : "topic://") + name.name();
    }
}
