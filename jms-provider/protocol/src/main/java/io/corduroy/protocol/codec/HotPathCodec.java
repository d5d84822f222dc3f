package io.corduroy.protocol.codec;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.frame.ClientFrame.Acknowledge;
import io.corduroy.protocol.frame.ClientFrame.Credit;
import io.corduroy.protocol.frame.ClientFrame.Receipt;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendRun;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.frame.ServerFrame.Done;
import io.corduroy.protocol.frame.ServerFrame.LogReached;
import io.corduroy.protocol.frame.ServerFrame.SendConfirmed;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes the frames that are sent for nearly every message. They are written by hand to avoid the
 * reflection and boxing of a {@link FrameLayout}.
 *
 * <p>The readers rely on Java evaluating constructor arguments from left to right.
 */
final class HotPathCodec {
    private static final int HIGHEST_PRIORITY = 9;

    // Flags in the priority byte of a Send. FORWARDED means that an origin precedes the message.
    private static final int REPEATED = 1 << 5;
    private static final int FORWARDED = 1 << 6;
    private static final int FIRE_AND_FORGET = 1 << 7;

    // The lane field of a Deliver is lane + SENT_LANE_FACTOR * (sentLane + 1), plus the two flags.
    private static final int SENT_LANE_FACTOR = 64;
    private static final int FROM_STREAM = 32;
    private static final int PRESUMED = 2_048;

    private HotPathCodec() {}

    static void write(Send frame, FieldWriter out) {
        writeSendFields(frame, out);
        out.payload(frame.message());
    }

    static Send readSend(FieldReader in) throws MalformedFrameException {
        return readSend(in, false);
    }

    static void write(SendRun frame, FieldWriter out) {
        List<Send> sends = frame.sends();
        Send first = sends.get(0);
        writeSendFields(first, out);
        out.sizedPayload(first.message());
        for (int i = 1; i < sends.size(); i++) {
            Send next = sends.get(i);
            if (i == SendRun.MAX_SENDS || !SendRun.continues(sends.get(i - 1), next)) {
                throw new IllegalArgumentException("send " + i + " cannot be part of the run");
            }
            out.signed(next.timestampMs() - first.timestampMs()).sizedPayload(next.message());
        }
    }

    static SendRun readSendRun(FieldReader in) throws MalformedFrameException {
        Send first = readSend(in, true);
        List<Send> sends = new ArrayList<>();
        sends.add(first);
        while (in.remaining() > 0) {
            if (sends.size() == SendRun.MAX_SENDS || first.sequence() + sends.size() < 0) {
                throw new MalformedFrameException("the run has more than " + sends.size() + " sends");
            }
            if (first.chunks() > 0 || first.hasOrigin()) {
                throw new MalformedFrameException("a send with chunks or an origin cannot begin a run");
            }
            sends.add(new Send(
                    first.partition(),
                    first.producer(),
                    first.sequence() + sends.size(),
                    first.destinationId(),
                    first.transaction(),
                    first.persistent(),
                    first.repeated(),
                    first.priority(),
                    first.timestampMs() + in.signed("timestampMs"),
                    first.timeToLiveMs(),
                    first.deliveryDelayMs(),
                    first.groupId(),
                    0,
                    Origin.HERE,
                    in.sizedPayload("message"),
                    first.fireAndForget()));
        }
        return new SendRun(sends);
    }

    private static void writeSendFields(Send frame, FieldWriter out) {
        if (frame.priority() < 0 || frame.priority() > HIGHEST_PRIORITY) {
            throw new IllegalArgumentException("priority is " + frame.priority() + ", must be 0 to 9");
        }
        out.number("partition", frame.partition())
                .number("producer", frame.producer())
                .number("sequence", frame.sequence())
                .number("destinationId", frame.destinationId())
                .number("transaction", frame.transaction())
                .octet((frame.priority() << 1)
                        | (frame.persistent() ? 1 : 0)
                        | (frame.hasOrigin() ? FORWARDED : 0)
                        | (frame.fireAndForget() ? FIRE_AND_FORGET : 0)
                        | (frame.repeated() ? REPEATED : 0))
                .signed(frame.timestampMs())
                .number("timeToLiveMs", frame.timeToLiveMs())
                .number("deliveryDelayMs", frame.deliveryDelayMs())
                .string("groupId", frame.groupId(), Limits.TEXT_BYTES)
                .number("chunks", frame.chunks());
        if (frame.hasOrigin()) {
            out.origin(frame.origin());
        }
    }

    private static Send readSend(FieldReader in, boolean inRun) throws MalformedFrameException {
        int partition = in.number("partition");
        long producer = in.longNumber("producer");
        long sequence = in.longNumber("sequence");
        int destinationId = in.number("destinationId");
        long transaction = in.longNumber("transaction");
        int priorityAndMode = in.octet("priority");
        int priority = (priorityAndMode & ~(REPEATED | FORWARDED | FIRE_AND_FORGET)) >> 1;
        if (priority > HIGHEST_PRIORITY) {
            throw new MalformedFrameException("priority is " + priority + ", at most 9 is allowed");
        }
        return new Send(
                partition,
                producer,
                sequence,
                destinationId,
                transaction,
                (priorityAndMode & 1) == 1,
                (priorityAndMode & REPEATED) != 0,
                priority,
                in.signed("timestampMs"),
                in.longNumber("timeToLiveMs"),
                in.longNumber("deliveryDelayMs"),
                in.string("groupId", Limits.TEXT_BYTES),
                in.number("chunks"),
                (priorityAndMode & FORWARDED) == 0 ? Origin.HERE : in.origin(),
                inRun ? in.sizedPayload("message") : in.payload(),
                (priorityAndMode & FIRE_AND_FORGET) != 0);
    }

    static void write(SendConfirmed frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("producer", frame.producer())
                .number("firstSequence", frame.firstSequence())
                .number("lastSequence", frame.lastSequence());
    }

    static SendConfirmed readSendConfirmed(FieldReader in) throws MalformedFrameException {
        return new SendConfirmed(
                in.number("partition"),
                in.longNumber("producer"),
                in.longNumber("firstSequence"),
                in.longNumber("lastSequence"));
    }

    static void write(LogReached frame, FieldWriter out) {
        out.number("partition", frame.partition()).logPoint(frame.point());
    }

    static LogReached readLogReached(FieldReader in) throws MalformedFrameException {
        return new LogReached(in.number("partition"), in.logPoint());
    }

    static void write(Deliver frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("consumerId", frame.consumerId())
                .number(
                        "lane",
                        frame.lane()
                                + SENT_LANE_FACTOR * (frame.sentLane() + 1L)
                                + (frame.fromStream() ? FROM_STREAM : 0)
                                + (frame.presumed() ? PRESUMED : 0))
                .number("sequence", frame.sequence())
                .number("deliveryCount", frame.deliveryCount())
                .number("producer", frame.producer())
                .number("producerSequence", frame.producerSequence())
                .signed(frame.timestampMs())
                .signed(frame.expirationMs())
                .signed(frame.deliveryTimeMs() - frame.timestampMs())
                .number("bodyBytes", frame.bodyBytes())
                .number("chunks", frame.chunks())
                .origin(frame.origin())
                .payload(frame.message());
    }

    static Deliver readDeliver(FieldReader in) throws MalformedFrameException {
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
        return new Deliver(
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

    static void write(Credit frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("consumerId", frame.consumerId())
                .number("add", frame.add());
        if (frame.byteLimit() != 0) {
            out.number("byteLimit", frame.byteLimit()).number("withdrawn", frame.withdrawn());
        }
    }

    static Credit readCredit(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        int consumerId = in.number("consumerId");
        int add = in.number("add");
        return in.hasNonZeroField()
                ? new Credit(partition, consumerId, add, in.longNumber("byteLimit"), in.number("withdrawn"))
                : new Credit(partition, consumerId, add);
    }

    static void write(Receipt frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("consumerId", frame.consumerId())
                .octet(frame.lane())
                .number("sequence", frame.sequence());
    }

    static Receipt readReceipt(FieldReader in) throws MalformedFrameException {
        return new Receipt(in.number("partition"), in.number("consumerId"), in.lane(), in.longNumber("sequence"));
    }

    static void write(Acknowledge frame, FieldWriter out) {
        out.number("partition", frame.partition())
                .number("requestId", frame.requestId())
                .number("sessionId", frame.sessionId())
                .number("consumerId", frame.consumerId())
                .number("transaction", frame.transaction())
                .ranges(frame.ranges());
        if (frame.patient()) {
            out.bool(true);
        }
    }

    static Acknowledge readAcknowledge(FieldReader in) throws MalformedFrameException {
        return new Acknowledge(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.number("consumerId"),
                in.longNumber("transaction"),
                in.ranges(),
                in.remaining() > 0 && in.bool("patient"));
    }

    static void write(Done frame, FieldWriter out) {
        out.number("partition", frame.partition()).number("requestId", frame.requestId());
    }

    static Done readDone(FieldReader in) throws MalformedFrameException {
        return new Done(in.number("partition"), in.longNumber("requestId"));
    }
}
