package io.corduroy.protocol.codec;

import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.Origin;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decodes client frames; the inverse of {@link ClientFrameWriter}. Constructor arguments are in wire order, which
 * relies on Java's left-to-right evaluation.
 */
final class ClientFrameReader {
    /** In the priority byte of a Send: an origin precedes the message. */
    static final int FORWARDED = 1 << 6;

    static final int FIRE_AND_FORGET = 1 << 7;

    /** "CDRY": distinguishes a Corduroy client from another protocol whose bytes look like a frame. */
    static final int MAGIC = 0x43445259;

    static final int HIGHEST_PRIORITY = 9;
    /** In the priority byte of a Send: the send is a repetition. */
    static final int REPEATED = 1 << 5;

    /** The producer field of a transactional Append is this minus the producer ID. */
    static final long FIRST_TRANSACTIONAL = -2;

    private static final ClientFrame.OpenConsumer.Mode[] MODES = ClientFrame.OpenConsumer.Mode.values();

    private ClientFrameReader() {}

    static ClientFrame hello(FieldReader in) throws MalformedFrameException {
        int magic = in.fixedInt("magic");
        if (magic != MAGIC) {
            throw new MalformedFrameException("it begins with " + String.format("%08x", magic)
                    + " instead of \"CDRY\": the peer does not speak this protocol");
        }
        return new ClientFrame.Hello(
                in.number("minVersion"),
                in.number("maxVersion"),
                in.instance(),
                in.string("clientId", Limits.TEXT_BYTES),
                in.string("user", Limits.TEXT_BYTES),
                in.string("password", Limits.TEXT_BYTES),
                in.number("heartbeatMs"),
                in.bool("resumable"),
                in.string("product", Limits.NAME_BYTES),
                in.remaining() > 0 ? in.string("proof", Limits.NAME_BYTES) : "");
    }

    static ClientFrame reauthenticate(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Reauthenticate(in.string("token", Limits.TEXT_BYTES));
    }

    static ClientFrame mirrorCall(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.MirrorCall(in.longNumber("requestId"), in.payload());
    }

    static ClientFrame attach(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        long requestId = in.longNumber("requestId");
        long client = in.longNumber("client");
        boolean early = in.hasLastField() && in.bool("early");
        return new ClientFrame.Attach(
                partition,
                requestId,
                client,
                early,
                early && in.hasLastField() && in.bool("hasSeen") ? Optional.of(in.logPoint()) : Optional.empty());
    }

    static ClientFrame resumed(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Resumed(in.number("partition"), in.longNumber("requestId"));
    }

    static ClientFrame openDestination(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.OpenDestination(
                in.number("partition"),
                in.longNumber("requestId"),
                in.destination(),
                in.bool("create"),
                in.remaining() > 1 ? in.arguments() : in.lastArguments(),
                in.hasLastField() && in.bool("patient"));
    }

    static ClientFrame openProducer(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.OpenProducer(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.hasLastField() ? in.longNumber("previous") : 0);
    }

    static ClientFrame send(FieldReader in) throws MalformedFrameException {
        return send(in, false);
    }

    static ClientFrame sendRun(FieldReader in) throws MalformedFrameException {
        ClientFrame.Send first = send(in, true);
        List<ClientFrame.Send> sends = new ArrayList<>();
        sends.add(first);
        while (in.remaining() > 0) {
            if (sends.size() == ClientFrame.SendRun.MAX_SENDS || first.sequence() + sends.size() < 0) {
                throw new MalformedFrameException("the run has more than " + sends.size() + " sends");
            }
            if (first.chunks() > 0 || first.hasOrigin()) {
                throw new MalformedFrameException("a send with chunks or an origin cannot begin a run");
            }
            sends.add(new ClientFrame.Send(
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
        return new ClientFrame.SendRun(sends);
    }

    private static ClientFrame.Send send(FieldReader in, boolean inRun) throws MalformedFrameException {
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
        return new ClientFrame.Send(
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

    static ClientFrame sendChunk(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.SendChunk(
                in.number("partition"),
                in.longNumber("producer"),
                in.longNumber("sequence"),
                in.number("chunk"),
                in.bool("persistent"),
                in.payload());
    }

    static ClientFrame openConsumer(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.OpenConsumer(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("consumerId"),
                in.number("sessionId"),
                in.number("destinationId"),
                in.subscription(),
                in.string("selector", Limits.TEXT_BYTES),
                in.number("credit"),
                in.ordinal("mode of consuming", MODES),
                in.ranges(),
                in.lastArguments());
    }

    static ClientFrame credit(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        int consumerId = in.number("consumerId");
        int add = in.number("add");
        return in.hasLastField()
                ? new ClientFrame.Credit(partition, consumerId, add, in.longNumber("byteLimit"), in.number("withdrawn"))
                : new ClientFrame.Credit(partition, consumerId, add);
    }

    static ClientFrame.Receipt receipt(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Receipt(
                in.number("partition"), in.number("consumerId"), in.lane(), in.longNumber("sequence"));
    }

    static ClientFrame.Suspend suspend(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Suspend(in.number("partition"), in.number("consumerId"));
    }

    static ClientFrame.ExceedLimit exceedLimit(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.ExceedLimit(
                in.number("partition"), in.longNumber("requestId"), in.longNumber("producer"));
    }

    static ClientFrame.AwaitRoom awaitRoom(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.AwaitRoom(
                in.number("partition"), in.longNumber("requestId"), in.longNumber("producer"), in.number("maxWaitMs"));
    }

    static ClientFrame.CheckRoom checkRoom(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.CheckRoom(
                in.number("partition"), in.longNumber("requestId"), in.longNumber("producer"), in.destination());
    }

    static ClientFrame.GatherTopics gatherTopics(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.GatherTopics(in.number("partition"), in.longNumber("requestId"), in.destination());
    }

    static ClientFrame.RoutesForgotten routesForgotten(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.RoutesForgotten(in.number("partition"), in.longNumber("round"));
    }

    static ClientFrame.Processing processing(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Processing(in.number("partition"), in.number("consumerId"), in.ranges());
    }

    static ClientFrame drain(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Drain(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("consumerId"),
                in.hasLastField() ? in.number("lentBytes") : 0);
    }

    static ClientFrame closeConsumer(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.CloseConsumer(
                in.number("partition"), in.longNumber("requestId"), in.number("consumerId"), in.ranges());
    }

    static ClientFrame closeSession(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.CloseSession(in.number("partition"), in.longNumber("requestId"), in.number("sessionId"));
    }

    static ClientFrame acknowledge(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Acknowledge(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.number("consumerId"),
                in.longNumber("transaction"),
                in.ranges(),
                in.remaining() > 0 && in.bool("deferrable"));
    }

    static ClientFrame release(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Release(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.number("consumerId"),
                in.bool("seen"),
                in.ranges(),
                in.remaining() > 0 && in.bool("unsolicited"),
                in.remaining() > 0 && in.bool("dead"));
    }

    static ClientFrame fetchChunk(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.FetchChunk(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("consumerId"),
                in.number("lane", LaneRange.LANES - 1),
                in.longNumber("sequence"),
                in.number("chunk"));
    }

    static ClientFrame commit(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Commit(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.longNumber("transaction"),
                in.longNumber("sends"),
                in.longNumber("acknowledgments"));
    }

    static ClientFrame rollback(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Rollback(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.longNumber("transaction"));
    }

    static ClientFrame prepare(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Prepare(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.longNumber("transaction"),
                in.longNumber("sends"),
                in.longNumber("acknowledgments"),
                in.number("coordinator"),
                in.lastPartitions());
    }

    static ClientFrame prepareBranch(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.PrepareBranch(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("sessionId"),
                in.longNumber("transaction"),
                in.longNumber("sends"),
                in.longNumber("acknowledgments"),
                in.bool("onePhase"),
                in.branch(),
                in.lastPartitions(),
                in.remaining() > 0 && in.bool("partial"));
    }

    static ClientFrame decideBranch(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.DecideBranch(
                in.number("partition"), in.longNumber("requestId"), in.branch(), in.bool("commit"));
    }

    static ClientFrame recoverBranches(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.RecoverBranches(
                in.number("partition"), in.longNumber("requestId"), in.longNumber("after"));
    }

    static ClientFrame forgetBranch(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.ForgetBranch(in.number("partition"), in.longNumber("requestId"), in.branch());
    }

    static ClientFrame unsubscribe(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Unsubscribe(
                in.number("partition"),
                in.longNumber("requestId"),
                in.subscription(),
                in.bool("anyKind"),
                in.remaining() == 0 ? "" : in.string("keptTopic", Limits.NAME_BYTES));
    }

    static ClientFrame admin(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Admin(
                in.number("partition"),
                in.longNumber("requestId"),
                in.string("verb", Limits.NAME_BYTES),
                in.arguments());
    }

    static ClientFrame append(FieldReader in) throws MalformedFrameException {
        int partition = in.number("partition");
        long requestId = in.longNumber("requestId");
        int destinationId = in.number("destinationId");
        long producer = in.signed("producerId");
        boolean transactional = producer <= FIRST_TRANSACTIONAL;
        return new ClientFrame.Append(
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

    static ClientFrame transactionCall(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.TransactionCall(in.number("partition"), in.longNumber("requestId"), in.payload());
    }

    static ClientFrame groupCall(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.GroupCall(in.number("partition"), in.longNumber("requestId"), in.payload());
    }

    static ClientFrame read(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.Read(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("destinationId"),
                in.number("readerId"),
                in.signed("offset"),
                in.number("maxBytes"),
                in.number("waitMs"),
                in.string("selector", Limits.TEXT_BYTES),
                false,
                in.remaining() > 0 && in.bool("uncommitted"));
    }

    static ClientFrame findOffset(FieldReader in) throws MalformedFrameException {
        return new ClientFrame.FindOffset(
                in.number("partition"),
                in.longNumber("requestId"),
                in.number("destinationId"),
                in.signed("timestampMs"),
                in.remaining() > 0 && in.bool("uncommitted"));
    }
}
