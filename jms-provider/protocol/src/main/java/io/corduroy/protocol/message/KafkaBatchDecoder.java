package io.corduroy.protocol.message;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Converts a stored Kafka record batch to messages. The Kafka module provides it as a service. Any thread. */
@FunctionalInterface
public interface KafkaBatchDecoder {

    /**
     * Returns the entries of a {@link MessageBatch}: the same that the batch gave when it was produced.
     *
     * @throws IOException if this node lacks the library for the batch's compression
     */
    ByteBuffer decode(ByteBuffer kafkaBatch) throws IOException;
}
