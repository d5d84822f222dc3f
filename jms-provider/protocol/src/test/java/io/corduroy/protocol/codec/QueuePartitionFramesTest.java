package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.Golden;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class QueuePartitionFramesTest {

    private static final SubscriptionSpec AUDIT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "s", false);

    private final Frame open =
            new ClientFrame.OpenDestination(1, 2, new DestinationName(DestinationName.Kind.TOPIC, "t", 5), false);
    private final Frame claim = new ClientFrame.Unsubscribe(1, 2, AUDIT, false, "t");

    @Test
    void matchTheirGoldenFiles() throws MalformedFrameException {
        for (Frame frame : List.of(open, claim)) {
            ByteBuffer encoded = BytesOutput.encode(FrameGoldenTest.receiverOf(frame), frame);
            ByteBuffer golden = Golden.read("frame/" + frame.getClass().getSimpleName() + "-share", encoded);

            assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
            assertThat(FrameGoldenTest.receiverOf(frame).decode(golden)).isEqualTo(frame);
        }
    }
}
