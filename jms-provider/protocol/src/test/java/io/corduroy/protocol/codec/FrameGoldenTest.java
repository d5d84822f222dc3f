package io.corduroy.protocol.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.Golden;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.FrameVersions;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.value.LogPoint;
import io.corduroy.transport.codec.FrameCodec;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FrameGoldenTest {

    static List<Named<Frame>> frames() {
        return SampleFrames.all().stream()
                .map(frame -> Named.of(nameOf(frame), frame))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("frames")
    void writesAndReadsTheBytesOfTheGoldenFile(Frame frame) throws MalformedFrameException {
        FrameCodec<Frame> codec = receiverOf(frame);
        ByteBuffer encoded = BytesOutput.encode(codec, frame);

        ByteBuffer golden = Golden.read("frame/" + nameOf(frame), encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(codec.decode(golden)).isEqualTo(frame);
    }

    @Test
    void aPrepareThatEndsBeforeItsParticipantsNamesNone() throws MalformedFrameException {
        ByteBuffer golden = Golden.read("frame/Prepare-without-participants", ByteBuffer.allocate(0));

        assertThat(ProtocolCodec.ofServer(1 << 20).decode(golden))
                .isEqualTo(new ClientFrame.Prepare(1, 213, 9, 23, 5, 6, 2, List.of()));
    }

    @Test
    void aSendThatIsRepeatedSaysSo() throws MalformedFrameException {
        ByteBuffer golden = Golden.read("frame/Send-repeated", ByteBuffer.allocate(0));
        ByteBuffer message = MessageEncoder.encode(new MessageFields().text("hi"));
        ClientFrame.Send repeated = new ClientFrame.Send(
                1, 20, 21, 22, 23, true, true, 4, 1_700_000_000_000L, 60_000, 5, "g", 2, Origin.HERE, message, false);

        assertThat(ProtocolCodec.ofServer(1 << 20).decode(golden.duplicate())).isEqualTo(repeated);
        assertThat(Golden.toHex(BytesOutput.encode(receiverOf(repeated), repeated)))
                .isEqualTo(Golden.toHex(golden));
    }

    @Test
    void aFireAndForgetSendSaysSo() throws MalformedFrameException {
        ByteBuffer message = MessageEncoder.encode(new MessageFields().text("hi"));
        ClientFrame.Send send =
                new ClientFrame.Send(1, 20, 21, 22, 0, false, false, 4, 0, 0, 0, "", 0, Origin.HERE, message, true);
        ByteBuffer encoded = BytesOutput.encode(receiverOf(send), send);

        ByteBuffer golden = Golden.read("frame/Send-fire-and-forget", encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(ProtocolCodec.ofServer(1 << 20).decode(golden)).isEqualTo(send);
    }

    @Test
    void anAttachNamesAPointAndAWelcomeSaysInMemoryFromVersion9() throws MalformedFrameException {
        ClientFrame.Attach attach =
                new ClientFrame.Attach(1, 200, 300, true, Optional.of(new LogPoint(3, 1_700_000_000_000L, 70_000)));
        Map<String, Frame> samples = Map.of(
                "frame/Attach-seen",
                attach,
                "frame/Welcome-in-memory",
                new ServerFrame.Welcome(9, 7, SampleFrames.IMAGE, 1, 2, 3, 4, 5, "", false, 0, 1_024, true));
        for (Map.Entry<String, Frame> sample : samples.entrySet()) {
            Frame frame = sample.getValue();
            ByteBuffer encoded = BytesOutput.encode(receiverOf(frame), frame);

            ByteBuffer golden = Golden.read(sample.getKey(), encoded);

            assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
            assertThat(receiverOf(frame).decode(golden)).isEqualTo(frame);
        }
        assertThat(FrameVersions.canSend(
                        new ServerFrame.LogReached(1, attach.seen().orElseThrow()), 8))
                .isFalse();
        assertThat(FrameVersions.fit(attach, 8)).isEqualTo(new ClientFrame.Attach(1, 200, 300, true));
    }

    @Test
    void aHelloCarriesAProof() throws MalformedFrameException {
        ClientFrame.Hello hello = ((ClientFrame.Hello) SampleFrames.all().get(1)).withProof("proof");
        ByteBuffer encoded = BytesOutput.encode(receiverOf(hello), hello);
        ByteBuffer golden = Golden.read("frame/Hello-proof", encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(receiverOf(hello).decode(golden)).isEqualTo(hello);
        assertThat(hello.toString() + new ServerFrame.LoginProof("proof")).doesNotContain("proof");
    }

    @Test
    void creditCarriesAByteLimit() throws MalformedFrameException {
        ClientFrame.Credit credit = new ClientFrame.Credit(1, 30, 0, 5L << 32, 7);
        ByteBuffer encoded = BytesOutput.encode(receiverOf(credit), credit);

        ByteBuffer golden = Golden.read("frame/Credit-byte-limit", encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(receiverOf(credit).decode(golden)).isEqualTo(credit);
    }

    @Test
    void drainFramesCarryNeededAndLentBytes() throws MalformedFrameException {
        Map<String, Frame> samples = Map.of(
                "frame/Drained-needed-bytes", new ServerFrame.Drained(1, 0, 30, 70_000),
                "frame/Drain-lent-bytes", new ClientFrame.Drain(1, 205, 30, 70_000));
        for (Map.Entry<String, Frame> sample : samples.entrySet()) {
            Frame frame = sample.getValue();
            ByteBuffer encoded = BytesOutput.encode(receiverOf(frame), frame);

            ByteBuffer golden = Golden.read(sample.getKey(), encoded);

            assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
            assertThat(receiverOf(frame).decode(golden)).isEqualTo(frame);
        }
    }

    @Test
    void aPresumedDeliverySaysSo() throws MalformedFrameException {
        ByteBuffer message = MessageEncoder.encode(new MessageFields().text("hi"));
        ServerFrame.Deliver deliver =
                new ServerFrame.Deliver(1, 30, 0, 7, 2, 20, 21, 0, 0, 0, 0, 0, Origin.HERE, message, 19, true, true);
        ByteBuffer encoded = BytesOutput.encode(receiverOf(deliver), deliver);

        ByteBuffer golden = Golden.read("frame/Deliver-presumed", encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(receiverOf(deliver).decode(golden)).isEqualTo(deliver);
    }

    static List<Named<Frame>> transactionalFrames() {
        ByteBuffer batch = ByteBuffer.wrap(new byte[] {7});
        return List.of(
                Named.of("Append-transactional", new ClientFrame.Append(1, 2, 3, 4, 5, 6, batch, false, true)),
                Named.of(
                        "Read-uncommitted",
                        new ClientFrame.Read(1, 2, 3, 4, 5, 6, 7, "", false, true, false, Optional.empty())),
                Named.of("FindOffset-uncommitted", new ClientFrame.FindOffset(1, 2, 3, -2, true)));
    }

    @ParameterizedTest
    @MethodSource("transactionalFrames")
    void theFieldsOfKafkaTransactionsKeepTheirFormat(Frame frame) throws MalformedFrameException {
        String suffix = frame instanceof ClientFrame.Append ? "-transactional" : "-uncommitted";
        ByteBuffer encoded = BytesOutput.encode(receiverOf(frame), frame);

        ByteBuffer golden = Golden.read("frame/" + nameOf(frame) + suffix, encoded);

        assertThat(Golden.toHex(encoded)).isEqualTo(Golden.toHex(golden));
        assertThat(receiverOf(frame).decode(golden)).isEqualTo(frame);
    }

    @Test
    void aWelcomeThatEndsBeforeTheUserIsForNone() throws MalformedFrameException {
        ByteBuffer golden = Golden.read("frame/Welcome-without-user", ByteBuffer.allocate(0));
        ServerFrame.Welcome welcome = new ServerFrame.Welcome(
                1, 7, SampleFrames.IMAGE, 2_097_152, 1L << 40, 1_048_576, 262_144, 15_000, "", false, 0, 1_024, false);

        assertThat(ProtocolCodec.ofClient(1 << 20).decode(golden.duplicate())).isEqualTo(welcome);
        assertThat(Golden.toHex(BytesOutput.encode(receiverOf(welcome), welcome)))
                .isEqualTo(Golden.toHex(golden));
    }

    @Test
    void thereIsAGoldenFileForEveryKindOfFrame() {
        Set<Class<?>> sampled =
                SampleFrames.all().stream().map(Object::getClass).collect(Collectors.toSet());

        assertThat(sampled).containsExactlyInAnyOrderElementsOf(kindsOf(Frame.class));
    }

    @Test
    void everyKindIsReadByItsOwnNumber() {
        Set<Integer> numbers = SampleFrames.all().stream()
                .map(frame -> FrameType.of(frame).number())
                .collect(Collectors.toSet());

        assertThat(numbers).hasSize(FrameType.values().length);
        for (FrameType type : FrameType.values()) {
            assertThat(numbers).contains(type.number());
        }
    }

    static FrameCodec<Frame> receiverOf(Frame frame) {
        return frame instanceof ClientFrame ? ProtocolCodec.ofServer(1 << 20) : ProtocolCodec.ofClient(1 << 20);
    }

    static List<Class<?>> kindsOf(Class<?> sealed) {
        if (!sealed.isSealed()) {
            return List.of(sealed);
        }
        List<Class<?>> kinds = new ArrayList<>();
        for (Class<?> kind : sealed.getPermittedSubclasses()) {
            kinds.addAll(kindsOf(kind));
        }
        return kinds;
    }

    private static String nameOf(Frame frame) {
        String name = frame.getClass().getSimpleName();
        boolean ofPartitionSet = (frame instanceof ClientFrame.OpenDestination open
                        && !open.settings().isEmpty())
                || (frame instanceof ServerFrame.DestinationOpened opened
                        && !opened.settings().isEmpty());
        if ((frame instanceof ClientFrame.Attach attach && attach.early())
                || (frame instanceof ClientFrame.OpenProducer producer && producer.previous() != 0)
                || (frame instanceof ClientFrame.OpenDestination spare && spare.patient())) {
            return name + "-early";
        }
        if (ofPartitionSet) {
            return name + "-spread";
        }
        if (frame instanceof ClientFrame.OpenConsumer open && !open.redelivery().isEmpty()) {
            return name + "-redelivery";
        }
        return frame instanceof ClientFrame.Acknowledge acknowledge && acknowledge.patient() ? name + "-patient" : name;
    }
}
