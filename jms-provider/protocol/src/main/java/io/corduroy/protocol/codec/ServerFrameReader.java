package io.corduroy.protocol.codec;

import io.corduroy.protocol.AppendStatus;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.MetadataImage;
import io.corduroy.protocol.WireFeature;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes server frames; the inverse of {@link ServerFrameWriter}. Constructor arguments are in wire order, which
 * relies on Java's left-to-right evaluation.
 */
final class ServerFrameReader {

    /** The lane field of a delivery is {@code lane + SENT_LANE_FACTOR * (sentLane + 1)}, plus these two flags. */
    static final int SENT_LANE_FACTOR = 64;

    static final int FROM_STREAM = 32;
    static final int PRESUMED = 2_048;

    private ServerFrameReader() {}

    static ServerFrame welcome(FieldReader in) throws MalformedFrameException {
        int version = in.number("version");
        int node = in.signedInt("node");
        MetadataImage image = in.image();
        int maxFrameBytes = in.number("maxFrameBytes");
        long maxMessageBytes = in.longNumber("maxMessageBytes");
        int wholeBytes = in.number("wholeBytes");
        int chunkBytes = in.number("pieceBytes");
        int heartbeatMs = in.number("heartbeatMs");
        boolean hasUser = in.remaining() > 0;
        String user = hasUser ? in.string("user", Limits.TEXT_BYTES) : "";
        boolean userIdRequired = hasUser && in.bool("userIdRequired");
        boolean hasTime = in.remaining() > 0;
        long timeMs = hasTime ? in.signed("timeMs") : 0;
        int maxUnconfirmed = hasTime ? in.number("maxUnconfirmed") : ServerFrame.Welcome.BASE_MAX_UNCONFIRMED;
        boolean inMemory = hasTime && WireFeature.IN_MEMORY_FLAG.isIn(version) && in.bool("inMemory");
        return new ServerFrame.Welcome(
                version,
                node,
                withHashModulus(image, in),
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

    static ServerFrame logReached(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.LogReached(in.number("partition"), in.logPoint());
    }

    /** The hash modulus ends the frame, and is written only if partitions were added. */
    private static MetadataImage withHashModulus(MetadataImage image, FieldReader in) throws MalformedFrameException {
        if (in.remaining() == 0) {
            return image;
        }
        int modulus = in.number("hashModulus");
        if (modulus < 1 || modulus >= image.partitions().size()) {
            throw new MalformedFrameException(
                    "hash modulus " + modulus + " with " + image.partitions().size() + " partitions");
        }
        return new MetadataImage(image.version(), image.partitions(), modulus);
    }

    static ServerFrame clock(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Clock(in.signed("timeMs"));
    }

    static ServerFrame throttled(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Throttled(in.longNumber("pauseMs"));
    }

    static ServerFrame loginProof(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.LoginProof(in.string("proof", Limits.NAME_BYTES));
    }

    static ServerFrame reauthenticated(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Reauthenticated(in.bool("renewed"));
    }

    static ServerFrame mirrorReply(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.MirrorReply(in.longNumber("requestId"), in.payload());
    }

    static ServerFrame refused(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Refused(in.errorCode(), in.errorText());
    }

    static ServerFrame image(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Image(withHashModulus(in.image(), in));
    }

    static ServerFrame attached(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Attached(
                in.number("partition"),
                in.longNumber("requestId"),
                in.longNumber("epoch"),
                in.bool("known"),
                in.longNumber("client"));
    }

    static ServerFrame done(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Done(in.number("partition"), in.longNumber("requestId"));
    }

    static ServerFrame failed(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Failed(
                in.number("partition"), in.longNumber("requestId"), in.errorCode(), in.errorText());
    }

    static ServerFrame destinationOpened(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.DestinationOpened(
                in.number("partition"), in.longNumber("requestId"), in.number("destinationId"), in.lastArguments());
    }

    static ServerFrame producerOpened(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.ProducerOpened(
                in.number("partition"),
                in.longNumber("requestId"),
                in.longNumber("producer"),
                in.longNumber("lastSequence"));
    }

    static ServerFrame sendConfirmed(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.SendConfirmed(
                in.number("partition"),
                in.longNumber("producer"),
                in.longNumber("firstSequence"),
                in.longNumber("lastSequence"));
    }

    static ServerFrame sendRejected(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.SendRejected(
                in.number("partition"),
                in.longNumber("producer"),
                in.longNumber("sequence"),
                in.errorCode(),
                in.errorText());
    }

    static ServerFrame nearLimit(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.NearLimit(in.number("partition"), in.longNumber("producer"), in.longNumber("sequence"));
    }

    static ServerFrame forgetDestinations(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        long round = in.longNumber("round");
        List<Integer> ids = new ArrayList<>();
        for (int left = in.number("destinations", ServerFrame.ForgetDestinations.MAX_IDS); left > 0; left--) {
            ids.add(in.number("destination"));
        }
        return new ServerFrame.ForgetDestinations(partition, round, ids);
    }

    static ServerFrame forgetRoutes(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.ForgetRoutes(in.number("partition"), in.longNumber("round"));
    }

    static ServerFrame chunkConfirmed(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.ChunkConfirmed(
                in.number("partition"), in.longNumber("producer"), in.longNumber("sequence"), in.number("chunk"));
    }

    static ServerFrame deliver(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        int consumerId = in.number("consumerId");
        int field = in.number("lane", 2 * PRESUMED - 1);
        int lanes = field % PRESUMED;
        int lane = lanes % FROM_STREAM;
        if (lane >= LaneRange.LANES || lanes / SENT_LANE_FACTOR > LaneRange.LANES) {
            throw new MalformedFrameException(
                    "lane " + Math.max(lane, lanes / SENT_LANE_FACTOR - 1) + " does not exist");
        }
        long sequence = in.longNumber("sequence");
        int deliveryCount = in.number("deliveryCount");
        long producer = in.longNumber("producer");
        long producerSequence = in.longNumber("producerSequence");
        long timestampMs = in.signed("timestampMs");
        return new ServerFrame.Deliver(
                partition,
                consumerId,
                lane,
                sequence,
                deliveryCount,
                producer,
                producerSequence,
                timestampMs,
                in.signed("expirationMs"),
                timestampMs + in.signed("deliveryTimeMs"),
                in.longNumber("bodyBytes"),
                in.number("chunks"),
                in.origin(),
                in.payload(),
                lanes / SENT_LANE_FACTOR - 1,
                (lanes & FROM_STREAM) != 0,
                field >= PRESUMED);
    }

    static ServerFrame drained(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Drained(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("consumerId"),
                in.hasLastField() ? in.number("neededBytes") : 0);
    }

    static ServerFrame chunk(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Chunk(in.number("partition"), in.longNumber("requestId"), in.payload());
    }

    static ServerFrame consumerClosed(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.ConsumerClosed(
                in.number("partition"), in.number("consumerId"), in.errorCode(), in.errorText());
    }

    static ServerFrame recall(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Recall(in.number("partition"), in.number("consumerId"));
    }

    static ServerFrame destinationDeleted(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.DestinationDeleted(in.number("partition"), in.number("destinationId"), in.destination());
    }

    static ServerFrame branchDecided(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.BranchDecided(in.number("partition"), in.longNumber("requestId"), in.branchState());
    }

    static ServerFrame branches(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Branches(
                in.number("partition"), in.longNumber("requestId"), in.longNumber("next"), in.branches());
    }

    static ServerFrame rows(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Rows(in.number("partition"), in.longNumber("requestId"), in.rows());
    }

    static ServerFrame.MoreRows moreRows(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.MoreRows(in.number("partition"), in.longNumber("requestId"), in.rows());
    }

    static ServerFrame appended(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Appended(
                in.number("partition"),
                in.longNumber("requestId"),
                in.ordinal("status", AppendStatus.values()),
                in.signed("baseOffset"),
                in.longNumber("startOffset"));
    }

    static ServerFrame groupReply(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.GroupReply(in.number("partition"), in.longNumber("requestId"), in.payload());
    }

    static ServerFrame transactionReply(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.TransactionReply(in.number("partition"), in.longNumber("requestId"), in.payload());
    }

    static ServerFrame fetched(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.Fetched(
                in.number("partition"),
                in.longNumber("requestId"),
                in.longNumber("startOffset"),
                in.longNumber("endOffset"),
                in.signed("offset"),
                in.number("count"),
                in.payload());
    }

    static ServerFrame offsetFound(FieldReader in) throws MalformedFrameException {
        return new ServerFrame.OffsetFound(
                in.number("partition"),
                in.longNumber("requestId"),
                in.longNumber("startOffset"),
                in.longNumber("endOffset"),
                in.signed("offset"),
                in.signed("timestampMs"));
    }
}
