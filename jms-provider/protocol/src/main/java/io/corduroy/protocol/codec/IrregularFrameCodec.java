package io.corduroy.protocol.codec;

import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.frame.ClientFrame.Append;
import io.corduroy.protocol.frame.ClientFrame.Attach;
import io.corduroy.protocol.frame.ClientFrame.Hello;
import io.corduroy.protocol.frame.Frame;
import io.corduroy.protocol.frame.FrameType;
import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.frame.ServerFrame.Welcome;
import io.corduroy.protocol.value.WireFeature;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.Optional;

/**
 * Encodes and decodes the frames that a {@link FrameLayout} cannot describe, mostly because one field depends on another.
 * The readers rely on Java evaluating constructor arguments from left to right.
 */
final class IrregularFrameCodec {
    /** "CDRY": distinguishes a Corduroy client from another protocol whose bytes look like a frame. */
    private static final int MAGIC = 0x43445259;

    /** The producer field of a transactional Append is this minus the producer ID. */
    private static final long FIRST_TRANSACTIONAL = -2;

    private IrregularFrameCodec() {}

    static void write(Hello frame, FieldWriter out) {
        FrameLayouts.of(FrameType.HELLO).write(frame, out.fixedInt(MAGIC));
    }

    static Frame readHello(FieldReader in) throws MalformedFrameException {
        int magic = in.fixedInt("magic");
        if (magic != MAGIC) {
            throw new MalformedFrameException("it begins with " + String.format("%08x", magic)
                    + " instead of \"CDRY\": the peer does not speak this protocol");
        }
        return FrameLayouts.of(FrameType.HELLO).read(in);
    }

    static void write(Welcome frame, FieldWriter out) {
        out.number("version", frame.version())
                .signed(frame.node())
                .image(frame.image())
                .number("maxFrameBytes", frame.maxFrameBytes())
                .number("maxMessageBytes", frame.maxMessageBytes())
                .number("wholeBytes", frame.wholeBytes())
                .number("chunkBytes", frame.chunkBytes())
                .number("heartbeatMs", frame.heartbeatMs());
        boolean withTime = frame.timeMs() != 0
                || frame.inMemory()
                || frame.image().hasAddedPartitions()
                || frame.maxUnconfirmed() != Welcome.BASE_MAX_UNCONFIRMED;
        if (!frame.user().isEmpty() || frame.userIdRequired() || withTime) {
            out.string("user", frame.user(), Limits.TEXT_BYTES).bool(frame.userIdRequired());
        }
        if (withTime) {
            out.signed(frame.timeMs()).number("maxUnconfirmed", frame.maxUnconfirmed());
            if (WireFeature.IN_MEMORY_FLAG.isIn(frame.version())) {
                out.bool(frame.inMemory());
            }
        }
        out.hashModulus(frame.image());
    }

    static Welcome readWelcome(FieldReader in) throws MalformedFrameException {
        int version = in.number("version");
        int node = in.signedInt("node");
        MetadataImage image = in.image();
        int maxFrameBytes = in.number("maxFrameBytes");
        long maxMessageBytes = in.longNumber("maxMessageBytes");
        int wholeBytes = in.number("wholeBytes");
        int chunkBytes = in.number("chunkBytes");
        int heartbeatMs = in.number("heartbeatMs");
        boolean hasUser = in.remaining() > 0;
        String user = hasUser ? in.string("user", Limits.TEXT_BYTES) : "";
        boolean userIdRequired = hasUser && in.bool("userIdRequired");
        boolean hasTime = in.remaining() > 0;
        long timeMs = hasTime ? in.signed("timeMs") : 0;
        int maxUnconfirmed = hasTime ? in.number("maxUnconfirmed") : Welcome.BASE_MAX_UNCONFIRMED;
        boolean inMemory = hasTime && WireFeature.IN_MEMORY_FLAG.isIn(version) && in.bool("inMemory");
        return new Welcome(
                version,
                node,
                in.withHashModulus(image),
                maxFrameBytes,
                maxMessageBytes,
                wholeBytes,
                chunkBytes,
                heartbeatMs,
                user,
                userIdRequired,
                timeMs,
                maxUnconfirmed,
                inMemory);
    }

    static void write(Attach frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("requestId", frame.requestId())
                .number("client", frame.client());
        if (frame.early()) {
            out.bool(true);
            frame.seen().ifPresent(point -> out.bool(true).logPoint(point));
        }
    }

    static Attach readAttach(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        long requestId = in.longNumber("requestId");
        long client = in.longNumber("client");
        boolean early = in.hasNonZeroField() && in.bool("early");
        return new Attach(
                partition,
                requestId,
                client,
                early,
                early && in.hasNonZeroField() && in.bool("hasSeen") ? Optional.of(in.logPoint()) : Optional.empty());
    }

    static void write(Append frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("requestId", frame.requestId())
                .number("destinationId", frame.destinationId())
                .signed(
                        frame.transactional()
                                ? FIRST_TRANSACTIONAL - frame.producerId()
                                : Math.max(Append.NO_PRODUCER, frame.producerId()))
                .signed(frame.producerEpoch())
                .signed(frame.baseSequence())
                .payload(frame.messages());
    }

    static Append readAppend(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        long requestId = in.longNumber("requestId");
        int destinationId = in.number("destinationId");
        long producer = in.signed("producerId");
        boolean transactional = producer <= FIRST_TRANSACTIONAL;
        return new Append(
                partition,
                requestId,
                destinationId,
                transactional ? FIRST_TRANSACTIONAL - producer : producer,
                in.signedInt("producerEpoch"),
                in.signedInt("baseSequence"),
                in.payload(),
                false,
                transactional);
    }

    static void write(Fetched frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("requestId", frame.requestId())
                .number("startOffset", frame.startOffset())
                .number("endOffset", frame.endOffset())
                .signed(frame.offset())
                .number("count", frame.count())
                .payload(frame.messages());
    }

    static Fetched readFetched(FieldReader in) throws MalformedFrameException {
        return new Fetched(
                in.number("partition"),
                in.longNumber("requestId"),
                in.longNumber("startOffset"),
                in.longNumber("endOffset"),
                in.signed("offset"),
                in.number("count"),
                in.payload());
    }
}
