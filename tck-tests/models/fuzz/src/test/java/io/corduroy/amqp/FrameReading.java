package io.corduroy.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Gives the fuzzer the listener's frame reader. */
public final class FrameReading {
    private FrameReading() {}

    /** The payloads of the frames before the first malformed one. */
    @SuppressWarnings("NullAway") // reading does not use the link
    public static List<ByteBuffer> payloadsOf(List<ByteBuffer> input) {
        AmqpFrameCodec frames = new AmqpFrameCodec(null);
        List<ByteBuffer> payloads = new ArrayList<>();
        try {
            for (ByteBuffer in : input) {
                while (in.hasRemaining()) {
                    Optional.ofNullable(frames.read(in)).ifPresent(frame -> payloads.add(frame.payload()));
                }
            }
        } catch (AmqpException e) {
            assertThat(e.error.getDescription()).isNotBlank();
        }
        return payloads;
    }
}
