package io.corduroy.simulation.node;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.message.MessageBatch;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Stands in for the Kafka listener's record batches, which the broker may store whole: here, the messages' bytes reversed. */
public final class StoredBatches {
    public static final Optional<KafkaBatchDecoder> DECODER = Optional.of(StoredBatches::reversed);

    private StoredBatches() {}

    /** Gives two of three appends a batch, as the listener would after the frame has left the network. */
    public static ClientFrame.Command attachTo(ClientFrame.Command command) {
        if (!(command instanceof ClientFrame.Append append)
                || (append.requestId() + MessageBatch.count(append.messages())) % 3 == 0) {
            return command;
        }
        return new ClientFrame.Append(
                append.partition(),
                append.requestId(),
                append.destinationId(),
                append.producerId(),
                append.producerEpoch(),
                append.baseSequence(),
                append.messages(),
                append.resumes(),
                append.transactional(),
                append.messages().remaining(),
                Optional.of(reversed(append.messages())));
    }

    private static ByteBuffer reversed(ByteBuffer bytes) {
        ByteBuffer out = ByteBuffer.allocate(bytes.remaining());
        for (int i = bytes.limit() - 1; i >= bytes.position(); i--) {
            out.put(bytes.get(i));
        }
        return out.flip();
    }
}
