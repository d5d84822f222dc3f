package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.Golden;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OptionalFieldsTest {
    private static final Origin FORWARDED =
            new Origin("queue://a", "EXPIRED", Optional.of(new MessageIdentity(-2, 3, 300)));
    private static final MetadataImage GROWN = new MetadataImage(5, SampleFrames.IMAGE.partitions(), 1);

    private final ByteBuffer message = ByteBuffer.wrap(new byte[] {0});
    private final Frame send =
            new ClientFrame.Send(1, 2, 3, 4, 5, true, false, 9, 1_000, 0, 0, "", 0, FORWARDED, message, false);
    private final ServerFrame.Deliver deliver = new ServerFrame.Deliver(
            1,
            2,
            4,
            5,
            1,
            6,
            7,
            1_000,
            0,
            1_000,
            0,
            0,
            FORWARDED,
            message,
            ServerFrame.Deliver.SAME_LANE,
            false,
            false);

    @Test
    void optionalFieldsMatchTheirGoldenFiles() throws MalformedFrameException {
        Map<String, Frame> frames = Map.of(
                "Send-forwarded",
                send,
                "Deliver-forwarded",
                deliver,
                "Deliver-stream",
                new ServerFrame.Deliver(1, 2, 4, 5, 1, 6, 7, 1, 0, 1, 0, 0, Origin.HERE, message, 0, true, false),
                "Deliver-returned",
                deliver.with(new Origin("", "", FORWARDED.identity()), message),
                "Release-unsolicited",
                new ClientFrame.Release(1, 209, 9, 30, false, List.of(), true, false),
                "Image-grown",
                new ServerFrame.Image(GROWN),
                "Welcome-grown",
                new ServerFrame.Welcome(2, 7, GROWN, 1, 2, 3, 4, 5, "", false, 0, 1_024, false),
                "Welcome-time",
                new ServerFrame.Welcome(
                        2, 7, SampleFrames.IMAGE, 1, 2, 3, 4, 5, "", false, 1_700_000_000_000L, 8_192, false));
        for (Map.Entry<String, Frame> each : frames.entrySet()) {
            Frame frame = each.getValue();
            ByteBuffer encoded = BytesOutput.encode(FrameGoldenTest.receiverOf(frame), frame);
            ByteBuffer golden = Golden.read("frame/" + each.getKey(), encoded);

            assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
            assertThat(FrameGoldenTest.receiverOf(frame).decode(golden)).isEqualTo(frame);
        }
    }
}
