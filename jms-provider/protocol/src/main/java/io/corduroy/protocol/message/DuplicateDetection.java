package io.corduroy.protocol.message;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The message property that carries an application's duplicate ID. The broker discards a repeated ID. */
public final class DuplicateDetection {
    /** Corduroy's property name. */
    public static final String PROPERTY = "JMS_CORDUROY_DuplicateId";

    /** The Artemis property name. */
    public static final String ARTEMIS_PROPERTY = "_AMQ_DUPL_ID";

    private static final List<String> NAMES = List.of(PROPERTY, ARTEMIS_PROPERTY);

    private DuplicateDetection() {}

    /**
     * The duplicate ID of a message, as text. {@link #PROPERTY} takes precedence.
     *
     * @return null if the message has none or is malformed
     */
    public static @Nullable String idOf(ByteBuffer message) {
        EncodedMessage view = EncodedMessage.of(message);
        try {
            for (String name : NAMES) {
                Object value = view.property(name);
                if (value != null) {
                    return value.toString();
                }
            }
        } catch (MalformedMessageException e) {
            return null; // its consumer gets the error
        }
        return null;
    }

    /** As {@link #idOf(ByteBuffer)}, but null for a moved message that is sent back to its original destination. */
    public static @Nullable String idOf(ByteBuffer message, DestinationName sentTo) {
        String id = idOf(message);
        try {
            return id == null
                            || Origin.textOf(sentTo)
                                    .equals(EncodedMessage.of(message).property(Origin.DESTINATION_PROPERTY))
                    ? null
                    : id;
        } catch (MalformedMessageException e) {
            return id; // its consumer gets the error
        }
    }

    /**
     * Writes the original destination into a moved message that has a duplicate ID. That destination still remembers the
     * ID and would otherwise drop the message when an application sends it back.
     *
     * @return the same buffer if the message has no duplicate ID
     */
    public static ByteBuffer markMoved(ByteBuffer message, Origin origin) {
        try {
            return origin.destination().isEmpty() || origin.reason().equals(Origin.WILDCARD) || idOf(message) == null
                    ? message
                    : MessageEncoder.withProperty(message, Origin.DESTINATION_PROPERTY, origin.destination());
        } catch (MalformedMessageException e) {
            return message; // its consumer gets the error
        }
    }
}
