package io.corduroy.broker.stream;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.selector.Selector;
import org.jspecify.annotations.Nullable;

/** The client adds partition and offset to a message, so a selector on a stream cannot see them. */
public final class StreamSelectors {
    /** The error text for a selector that {@link #usesPosition}. */
    public static final String NO_POSITION = "a selector cannot refer to " + Streams.PARTITION_PROPERTY + " or "
            + Streams.OFFSET_PROPERTY + "; give a partition and a start position instead";

    private StreamSelectors() {}

    /** Whether the destination is a stream and the selector names its partition or offset. */
    public static boolean usesPosition(@Nullable Selector selector, Destination destination) {
        return selector != null
                && destination.settings().stream()
                && (selector.identifiers().contains(Streams.OFFSET_PROPERTY)
                        || selector.identifiers().contains(Streams.PARTITION_PROPERTY));
    }
}
