package io.corduroy.protocol.codec;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.MetadataImage.PartitionInfo;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.protocol.value.WireFeature;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.arbitraries.StringArbitrary;

/** Generates frames with random fields by reflection, so that new frame types and fields are covered automatically. */
final class ArbitraryFrames {

    /** Fields that may be negative; all other numbers are counts and names. */
    private static final Set<String> SIGNED =
            Set.of("node", "leaderNode", "timestampMs", "expirationMs", "deliveryTimeMs", "high", "low", "logId");

    /** Fields that only frames within the broker's process have, with their values on a socket. */
    private static final Map<String, Object> IN_PROCESS = Map.of(
            "resumes",
            false,
            "inPlace",
            false,
            "producedBytes",
            0,
            "defaultMaxBytes",
            Integer.MAX_VALUE,
            "appendTimeMs",
            -1L,
            "stored",
            Optional.empty(),
            "kafkaBatch",
            Optional.empty(),
            "summary",
            Optional.empty(),
            "sink",
            Optional.empty(),
            "kafkaBatches",
            false);

    private ArbitraryFrames() {}

    static Arbitrary<Frame> all() {
        List<Arbitrary<?>> kinds = FrameGoldenTest.kindsOf(Frame.class).stream()
                .<Arbitrary<?>>map(ArbitraryFrames::ofRecord)
                .toList();
        return Arbitraries.of(kinds).flatMap(kind -> kind.map(Frame.class::cast));
    }

    private static Arbitrary<Object> ofRecord(Class<?> type) {
        if (type == LaneRange.class) {
            return Combinators.combine(
                            Arbitraries.integers().between(0, LaneRange.LANES - 1),
                            longs(),
                            Arbitraries.longs().between(0, 1_000))
                    .as((lane, first, more) -> new LaneRange(lane, first, Math.max(first, first + more)));
        }
        if (type == ClientFrame.SendRun.class) {
            return ofRecord(ClientFrame.Send.class)
                    .map(ClientFrame.Send.class::cast)
                    .list()
                    .ofMinSize(1)
                    .ofMaxSize(5)
                    .map(ArbitraryFrames::runOf);
        }
        if (type == MetadataImage.class) {
            return Combinators.combine(
                            longs(),
                            ofRecord(PartitionInfo.class)
                                    .map(PartitionInfo.class::cast)
                                    .list()
                                    .ofMaxSize(5),
                            Arbitraries.integers().between(1, 5))
                    .as((version, partitions, modulus) ->
                            new MetadataImage(version, partitions, Math.min(modulus, partitions.size())));
        }
        if (type == DestinationName.class) {
            return Combinators.combine(
                            Arbitraries.of(DestinationName.Kind.class),
                            strings().ofMinLength(1))
                    .as(DestinationName::new);
        }
        List<Arbitrary<Object>> fields = Arrays.stream(type.getRecordComponents())
                .map(field -> ofField(field.getName(), field.getType(), field.getGenericType()))
                .toList();
        return Combinators.combine(fields).as(values -> asOnASocket(construct(type, values)));
    }

    /** The messages and timestamps of all sends, with the other fields of the first. */
    private static Object runOf(List<ClientFrame.Send> sends) {
        ClientFrame.Send first = sends.get(0);
        return new ClientFrame.SendRun(IntStream.range(0, sends.size())
                .mapToObj(i -> new ClientFrame.Send(
                        first.partition(),
                        first.producer(),
                        first.sequence() / 2 + i,
                        first.destinationId(),
                        first.transaction(),
                        first.persistent(),
                        first.repeated(),
                        first.priority(),
                        sends.get(i).timestampMs(),
                        first.timeToLiveMs(),
                        first.deliveryDelayMs(),
                        first.groupId(),
                        0,
                        Origin.HERE,
                        sends.get(i).message(),
                        first.fireAndForget()))
                .toList());
    }

    /** The stable and next offsets of a Fetched are not encoded, and credit is withdrawn only with a byte limit. */
    private static Object asOnASocket(Object value) {
        if (value instanceof ClientFrame.Credit credit && credit.byteLimit() == 0) {
            return new ClientFrame.Credit(credit.partition(), credit.consumerId(), credit.add());
        }
        if (value instanceof ClientFrame.Attach attach && !attach.early()) {
            return new ClientFrame.Attach(attach.partition(), attach.requestId(), attach.client(), false);
        }
        if (value instanceof ServerFrame.Welcome old && !WireFeature.IN_MEMORY_FLAG.isIn(old.version())) {
            return new ServerFrame.Welcome(
                    old.version(),
                    old.node(),
                    old.image(),
                    old.maxFrameBytes(),
                    old.maxMessageBytes(),
                    old.wholeBytes(),
                    old.chunkBytes(),
                    old.heartbeatMs(),
                    old.user(),
                    old.userIdRequired(),
                    old.timeMs(),
                    old.maxUnconfirmed(),
                    false);
        }
        return value instanceof ServerFrame.Fetched read
                ? new ServerFrame.Fetched(
                        read.partition(),
                        read.requestId(),
                        read.startOffset(),
                        read.endOffset(),
                        read.offset(),
                        read.count(),
                        read.messages())
                : value;
    }

    private static Arbitrary<Object> ofField(String name, Class<?> type, Type generic) {
        if (IN_PROCESS.containsKey(name)) {
            return Arbitraries.just(IN_PROCESS.get(name));
        } else if (type == boolean.class) {
            return Arbitraries.of(true, false).map(value -> value);
        } else if (name.equals("sentLane")) {
            return Arbitraries.integers().between(-1, LaneRange.LANES - 1).map(value -> value);
        } else if (name.equals("producerId")) { // a transactional one is below Long.MAX_VALUE
            return Arbitraries.longs().between(0, Long.MAX_VALUE - 1).map(value -> value);
        } else if (type == int.class) {
            return ints(name).map(value -> value);
        } else if (type == long.class) {
            return (SIGNED.contains(name) ? Arbitraries.longs() : longs()).map(value -> value);
        } else if (type == String.class) {
            return strings().map(value -> value);
        } else if (type == ByteBuffer.class) {
            return Arbitraries.bytes().array(byte[].class).ofMaxSize(100).map(ByteBuffer::wrap);
        } else if (type.isEnum()) {
            return Arbitraries.of(type.getEnumConstants()).map(value -> value);
        } else if (type == Origin.class) {
            return origins().map(value -> value);
        } else if (type == BranchId.class) {
            return branches().map(value -> value);
        } else if (type.isRecord()) {
            return ofRecord(type);
        } else if (type == Optional.class) {
            return ofRecord(elementOf(generic)).optional().map(value -> value);
        } else if (type == Map.class) {
            return rows().map(value -> value);
        } else if (type == List.class && generic.getTypeName().contains("Map<")) {
            return rows().list().ofMaxSize(5).map(value -> value);
        } else if (type == List.class && elementOf(generic) == Integer.class) {
            return ints(name).list().ofMaxSize(5).map(value -> value);
        } else if (type == List.class) {
            return ofRecord(elementOf(generic)).list().ofMaxSize(5).map(value -> value);
        }
        throw new IllegalStateException("no values for fields of " + type);
    }

    private static Class<?> elementOf(Type list) {
        String name = list.getTypeName();
        try {
            return Class.forName(name.substring(name.indexOf('<') + 1, name.length() - 1));
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Arbitrary<Integer> ints(String name) {
        if (SIGNED.contains(name)) {
            return Arbitraries.integers();
        }
        int max = name.equals("lane") ? LaneRange.LANES - 1 : name.equals("priority") ? 9 : Integer.MAX_VALUE;
        return Arbitraries.integers().between(name.equals("version") ? ProtocolVersion.OLDEST : 0, max);
    }

    private static Arbitrary<Long> longs() {
        return Arbitraries.longs().greaterOrEqual(0);
    }

    /** What was not moved has no origin. */
    private static Arbitrary<Origin> origins() {
        Arbitrary<Origin> elsewhere =
                Combinators.combine(strings(), strings().ofMinLength(1)).as(Origin::new);
        return Combinators.combine(
                        Arbitraries.oneOf(Arbitraries.just(Origin.HERE), elsewhere),
                        ofRecord(MessageIdentity.class)
                                .map(MessageIdentity.class::cast)
                                .optional(0.5))
                .as((origin, identity) -> new Origin(origin.destination(), origin.reason(), identity));
    }

    private static Arbitrary<BranchId> branches() {
        Arbitrary<byte[]> half = Arbitraries.bytes().array(byte[].class).ofMaxSize(BranchId.MAX_HALF_BYTES);
        return Combinators.combine(
                        Arbitraries.integers().filter(format -> format != -1),
                        half.filter(bytes -> bytes.length > 0),
                        half)
                .as(BranchId::new);
    }

    private static StringArbitrary strings() {
        return Arbitraries.strings()
                .ascii()
                .withCharRange('\u0000', '\uffff')
                .withCharRange('\ud7f0', '\ue00f')
                .ofMaxLength(20);
    }

    private static Arbitrary<Map<String, String>> rows() {
        return Arbitraries.maps(Arbitraries.of("name", "depth", "é", ""), strings())
                .ofMinSize(1)
                .ofMaxSize(4);
    }

    private static Object construct(Class<?> type, List<Object> values) {
        try {
            Class<?>[] types = Arrays.stream(type.getRecordComponents())
                    .map(RecordComponent::getType)
                    .toArray(Class<?>[]::new);
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot make " + type + " of " + values, e);
        }
    }
}
