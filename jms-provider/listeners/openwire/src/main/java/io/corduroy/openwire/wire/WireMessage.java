package io.corduroy.openwire.wire;

import io.corduroy.openwire.wire.Id.MessageId;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A message in either direction. Neither the bytes nor the positions of its buffers may change.
 *
 * @param expirationMs 0 for never
 * @param timestampMs 0 if the producer disabled timestamps
 * @param properties a map of {@link Primitives}
 */
public record WireMessage(
        Kind kind,
        MessageId messageId,
        WireDestination destination,
        @Nullable WireDestination originalDestination,
        @Nullable String groupId,
        int groupSequence,
        @Nullable String correlationId,
        boolean persistent,
        long expirationMs,
        int priority,
        @Nullable WireDestination replyTo,
        long timestampMs,
        @Nullable String type,
        @Nullable ByteBuffer content,
        @Nullable ByteBuffer properties,
        boolean compressed,
        int redeliveryCounter,
        @Nullable String userId) {
    /** What a message takes of its producer's window beyond its body and properties. */
    public static final int WINDOW_OVERHEAD_BYTES = 1024;

    /** In the order of their type numbers. */
    public enum Kind {
        PLAIN,
        BYTES,
        MAP,
        OBJECT,
        STREAM,
        TEXT,
        BLOB,
        /** A received message of any type with a command nested in it. The fields after its properties are not read. */
        ADVISORY
    }

    /** What the message takes of its producer's window: the size to put in {@link Command.ProducerAck}. */
    public int sizeBytes() {
        return WINDOW_OVERHEAD_BYTES + payloadBytes();
    }

    int payloadBytes() {
        return (content == null ? 0 : content.remaining()) + (properties == null ? 0 : properties.remaining());
    }
}
