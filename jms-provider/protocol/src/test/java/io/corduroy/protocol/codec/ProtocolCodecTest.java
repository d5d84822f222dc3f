package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ProtocolCodecTest {

    private static final FrameCodec<Frame> SERVER = ProtocolCodec.ofServer(1 << 20);
    private static final FrameCodec<Frame> CLIENT = ProtocolCodec.ofClient(1 << 20);

    @Test
    void handsThePayloadOnByReferenceAndLeavesItsPositionAlone() throws MalformedFrameException {
        ByteBuffer payload = ByteBuffer.allocate(100).position(10).limit(90);
        Frame chunk = new ServerFrame.Chunk(1, 2, payload);
        BytesOutput out = new BytesOutput();

        SERVER.encode(chunk, out);
        ByteBuffer bytes = out.toBuffer();
        ServerFrame.Chunk read = (ServerFrame.Chunk) CLIENT.decode(bytes);

        assertThat(out.payloads()).singleElement().isSameAs(payload);
        assertThat(payload.position()).isEqualTo(10);
        assertThat(read.bytes().get(0)).isZero();
        bytes.put(bytes.limit() - read.bytes().remaining(), (byte) 77);
        assertThat(read.bytes().get(0)).as("shared").isEqualTo((byte) 77);
    }

    /** Every client receives the image, and again at each change of leader: see {@code jms-provider/server/bounds.md}. */
    @Test
    void encodesAPartitionsLeaderInFortyBytes() {
        List<MetadataImage.PartitionInfo> partitions = IntStream.rangeClosed(1, 1_000)
                .mapToObj(number -> new MetadataImage.PartitionInfo(
                        number, number % 100, "node-" + number % 100 + ".example.com:5672", 40, -number))
                .toList();

        ByteBuffer bytes = BytesOutput.encode(SERVER, new ServerFrame.Image(new MetadataImage(1 << 20, partitions)));

        assertThat(bytes.remaining()).isBetween(35_000, 40_000);
    }

    @Test
    void aLongListOfRangesComesBackAsItWas() throws MalformedFrameException {
        List<LaneRange> ranges = IntStream.range(0, 1_000)
                .mapToObj(i -> new LaneRange(i % LaneRange.LANES, Long.MAX_VALUE - 3L * i - 1, Long.MAX_VALUE - 3L * i))
                .toList();
        Frame frame = new ClientFrame.Acknowledge(1, 2, 3, 4, 0, ranges, false);

        assertThat(SERVER.decode(BytesOutput.encode(CLIENT, frame))).isEqualTo(frame);
    }

    @Test
    void refusesARunOfTooManySends() throws MalformedFrameException {
        ByteBuffer full = BytesOutput.encode(
                CLIENT,
                new ClientFrame.SendRun(IntStream.range(0, ClientFrame.SendRun.MAX_SENDS)
                        .mapToObj(i -> new ClientFrame.Send(
                                1,
                                2,
                                i,
                                3,
                                0,
                                true,
                                false,
                                4,
                                0,
                                0,
                                0,
                                "",
                                0,
                                Origin.HERE,
                                ByteBuffer.allocate(0),
                                false))
                        .toList()));
        ByteBuffer oneMore =
                ByteBuffer.allocate(full.remaining() + 2).put(full.duplicate()).clear();

        assertThat(SERVER.decode(full)).isInstanceOf(ClientFrame.SendRun.class);
        assertThatThrownBy(() -> SERVER.decode(oneMore)).hasMessageContaining("more than 512 sends");
    }

    @Test
    void readsTheErrorCodeOfALaterVersionAsInternal() throws MalformedFrameException {
        ByteBuffer refused = ByteBuffer.wrap(new byte[] {65, 120, 0});

        assertThat(CLIENT.decode(refused)).isEqualTo(new ServerFrame.Refused(ErrorCode.INTERNAL, ""));
    }

    @Test
    void cutsErrorTextsThatAreTooLong() throws MalformedFrameException {
        Frame failed = new ServerFrame.Failed(1, 2, ErrorCode.INVALID_SELECTOR, "\u20ac".repeat(100_000));

        ServerFrame.Failed read = (ServerFrame.Failed) CLIENT.decode(BytesOutput.encode(SERVER, failed));

        assertThat(read.text()).isEqualTo("\u20ac".repeat(Limits.ERROR_TEXT_CHARS));
    }

    @Test
    void refusesToWriteWhatWouldNotBeRead() {
        assertThatThrownBy(() -> BytesOutput.encode(CLIENT, new ClientFrame.Credit(1, 2, -3)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("add is -3, must be 0 or more");
        assertThatThrownBy(() -> BytesOutput.encode(
                        CLIENT, new ClientFrame.Admin(1, 2, "x".repeat(Limits.NAME_BYTES + 1), Map.of())))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("verb has 3073 bytes");
        assertThatThrownBy(() -> BytesOutput.encode(SERVER, new ServerFrame.Rows(1, 2, List.of(Map.of()))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("1 rows without a column");
    }

    @Test
    void weighsAPayloadByItsLength() {
        Frame small = new ServerFrame.Chunk(1, 2, ByteBuffer.allocate(0));
        Frame large = new ServerFrame.Chunk(1, 2, ByteBuffer.allocate(100_000));

        assertThat(SERVER.sizeOf(large) - SERVER.sizeOf(small)).isEqualTo(100_000);
    }

    @Test
    void choosesTheNewestVersionThatBothSpeak() {
        int newest = ProtocolVersion.NEWEST;

        assertThat(ProtocolVersion.choose(1, newest + 5)).hasValue(newest);
        assertThat(ProtocolVersion.choose(newest + 1, newest + 5)).isEmpty();
        assertThat(ProtocolVersion.choose(0, ProtocolVersion.OLDEST - 1)).isEmpty();
    }
}
