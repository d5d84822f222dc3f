package io.corduroy.kafka.wire;

import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.FrameOutput;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Kafka's length prefix is the transport's, so frames pass as bytes.
 *
 * @param maxFrameBytes the largest request
 */
public record KafkaCodec(int maxFrameBytes) implements FrameCodec<KafkaFrame> {

    /** Each handler bounds its responses. */
    @Override
    public int maxSentFrameBytes() {
        return Integer.MAX_VALUE;
    }

    /** The token that confirms a PLAIN login after SaslHandshake version 0 is empty. */
    @Override
    public int minSentFrameBytes() {
        return 0;
    }

    @Override
    public void encode(KafkaFrame frame, FrameOutput out) {
        frame.parts().forEach(out::writePayload);
    }

    @Override
    public KafkaFrame decode(ByteBuffer frame) {
        return new KafkaFrame(List.of(frame));
    }

    @Override
    public int sizeOf(KafkaFrame frame) {
        int size = 0;
        for (ByteBuffer part : frame.parts()) {
            size += part.remaining();
        }
        return size;
    }
}
