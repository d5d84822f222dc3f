package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.Golden;
import io.corduroy.protocol.MessageIdentity;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.Origin;
import io.corduroy.protocol.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.FrameVersions;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class Version2FramesTest {
    private static final Origin FORWARDED =
            new Origin("queue://a", "EXPIRED", Optional.of(new MessageIdentity(-2, 3, 300)));
    private static final MetadataImage GROWN = new MetadataImage(5, SampleFrames.IMAGE.partitions(), 1);

    private final ByteBuffer message = ByteBuffer.wrap(new byte[] {0});
    private final Frame send =
            new ClientFrame.Send(1, 2, 3, 4, 5, true, false, 9, 1_000, 0, 0, "", 0, FORWARDED, message);
    private final ServerFrame.Deliver deliver =
            new ServerFrame.Deliver(1, 2, 4, 5, 1, 6, 7, 1_000, 0, 1_000, 0, 0, FORWARDED, message);

    @Test
    void newFieldsMatchTheirGoldenFiles() throws MalformedFrameException {
        Map<String, Frame> frames = Map.of(
                "Send-forwarded",
                send,
                "Deliver-forwarded",
                deliver,
                "Deliver-stream",
                new ServerFrame.Deliver(1, 2, 4, 5, 1, 6, 7, 1, 0, 1, 0, 0, Origin.HERE, message, 0, true),
                "Deliver-returned",
                deliver.with(new Origin("", "", FORWARDED.identity()), message),
                "Release-unsolicited",
                new ClientFrame.Release(1, 209, 9, 30, false, List.of(), true),
                "Image-grown",
                new ServerFrame.Image(GROWN),
                "Welcome-grown",
                new ServerFrame.Welcome(2, 7, GROWN, 1, 2, 3, 4, 5),
                "Welcome-time",
                new ServerFrame.Welcome(
                        2, 7, SampleFrames.IMAGE, 1, 2, 3, 4, 5, "", false, 1_700_000_000_000L, 8_192, false));
        for (Map.Entry<String, Frame> each : frames.entrySet()) {
            Frame frame = each.getValue();
            ByteBuffer encoded = BytesOutput.encode(FrameGoldenTest.receiverOf(frame), frame);
            ByteBuffer golden = Golden.read("frame/" + each.getKey(), encoded);

            assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
            assertThat(FrameGoldenTest.receiverOf(frame).decode(golden)).isEqualTo(frame);
            assertThat(frame.sinceVersion()).isEqualTo(2);
        }
    }

    @Test
    void aVersion1PeerGetsNoOptionalField() {
        assertThat(FrameVersions.fit(new ServerFrame.Image(GROWN), 1).image())
                .isEqualTo(new MetadataImage(5, GROWN.partitions().subList(0, 1)));
        assertThat(FrameVersions.fit(deliver, 1).origin()).isEqualTo(new Origin("queue://a", "EXPIRED"));
        assertThat(FrameVersions.fit(deliver, 2)).isSameAs(deliver);
        assertThat(FrameVersions.fit(new ClientFrame.Release(1, 2, 3, 4, false, List.of(), true), 1))
                .isEqualTo(new ClientFrame.Release(1, 2, 3, 4, false, List.of()));
    }

    @Test
    void aVersion2PeerGetsNoRedeliverySettingThatItWouldRefuse() {
        ClientFrame.OpenConsumer open = new ClientFrame.OpenConsumer(
                1,
                2,
                3,
                4,
                5,
                SubscriptionSpec.OF_QUEUE,
                "",
                6,
                ClientFrame.OpenConsumer.Mode.SHARED,
                List.of(),
                Map.of("max-deliveries", "7", "redelivery-blocking", "true"));

        assertThat(FrameVersions.fit(open, 2).redelivery()).isEqualTo(Map.of("max-deliveries", "7"));
        assertThat(FrameVersions.fit(open, 3)).isSameAs(open);
    }

    @Test
    void aFrameThatVersion1CannotExpressIsNotSent() {
        assertThat(FrameVersions.canSend(send, 1)).isFalse();
        assertThatThrownBy(() -> FrameVersions.fit(new ServerFrame.Clock(1), 1))
                .hasMessageContaining("requires protocol version 2");
    }
}
