package io.corduroy.protocol.frame;

import java.nio.ByteBuffer;

/** Takes stored Kafka batches straight from the broker's files, on a reader thread. */
@FunctionalInterface
public interface KafkaBatchSink {

    /**
     * Copies a batch with consecutive offsets, or returns false. A call can come after the read has failed or was ended.
     *
     * @param batch valid during the call
     */
    boolean offer(long offset, int count, ByteBuffer batch);
}
