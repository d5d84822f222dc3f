package io.corduroy.simulation.node;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.message.KafkaBatchDecoder;
import io.corduroy.protocol.message.MessageBatch;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Stands in for the Kafka listener's record batches, which the broker may store whole: here, the messages with each run of zeros written as a zero and its length. */
public final class StoredBatches {
    public static final Optional<KafkaBatchDecoder> DECODER = Optional.of(StoredBatches::expand);

    private static final int LONGEST_RUN = 255;

    private StoredBatches() {}

    /** Gives a batch to two of three appends, and to all that compress well, as the listener would after the frame has left the network. */
    public static ClientFrame.Command attachTo(ClientFrame.Command command) {
        if (!(command instanceof ClientFrame.Append append)) {
            return command;
        }
        ByteBuffer batch = compress(append.messages());
        if ((append.requestId() + MessageBatch.count(append.messages())) % 3 == 0
                && 2 * batch.remaining() > append.messages().remaining()) {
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
                batch.remaining(),
                Optional.of(batch),
                Optional.empty(),
                Integer.MAX_VALUE);
    }

    /** Not one of the JDK's codecs, whose output can differ between machines. */
    private static ByteBuffer compress(ByteBuffer messages) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (ByteBuffer in = messages.slice(); in.hasRemaining(); ) {
            byte next = in.get();
            out.write(next);
            if (next == 0) {
                int run = 1;
                for (; run < LONGEST_RUN && in.hasRemaining() && in.get(in.position()) == 0; run++) {
                    in.get();
                }
                out.write(run);
            }
        }
        return ByteBuffer.wrap(out.toByteArray());
    }

    static ByteBuffer expand(ByteBuffer batch) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (ByteBuffer in = batch.slice(); in.hasRemaining(); ) {
            byte next = in.get();
            if (next == 0) {
                out.writeBytes(new byte[Byte.toUnsignedInt(in.get())]);
            } else {
                out.write(next);
            }
        }
        return ByteBuffer.wrap(out.toByteArray());
    }
}
