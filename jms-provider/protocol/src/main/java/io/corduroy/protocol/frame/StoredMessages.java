package io.corduroy.protocol.frame;

import java.nio.ByteBuffer;

/** Messages of a stream, left in the broker's memory for a reader in its process. Immutable; any thread. */
public interface StoredMessages {
    /** Receives the messages in the order of their offsets. */
    @FunctionalInterface
    interface Visitor {
        /** Takes the encoded message in a part of an array, which it must not change. Returns false to stop. */
        boolean visit(long offset, long timestampMs, byte[] bytes, int at, int lengthBytes);

        /**
         * Takes a stored Kafka batch with consecutive offsets, which it must not change. The first may begin before the read's offset.
         * Only a read that accepts such batches gets them. Returns false to stop.
         */
        default boolean visitKafkaBatch(long offset, int count, ByteBuffer batch) {
            throw new UnsupportedOperationException("this reader takes no Kafka batches");
        }
    }

    /** The length of their log records, which is a few bytes more than that of each message. */
    int sizeBytes();

    /** Visits the messages from the first on. */
    void forEach(Visitor visitor);
}
