package io.corduroy.simulation;

import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.simulation.node.StoredBatches;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Takes the place of the Kafka module for real partition runners, which load it as a service. */
public final class StoredBatchDecoder implements KafkaBatchDecoder {
    @Override
    public ByteBuffer decode(ByteBuffer batch) throws IOException {
        return StoredBatches.DECODER.orElseThrow().decode(batch);
    }
}
