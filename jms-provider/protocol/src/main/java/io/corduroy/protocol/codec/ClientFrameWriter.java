package io.corduroy.protocol.codec;

import io.corduroy.protocol.frame.ClientFrame;
import java.util.List;

/** Encodes client frames; the inverse of {@link ClientFrameReader}. */
final class ClientFrameWriter implements ClientFrame.Handler, ClientFrame.CommandHandler {

    private final FieldWriter out;

    ClientFrameWriter(FieldWriter out) {
        this.out = out;
    }

    @Override
    public void onHello(ClientFrame.Hello frame) {
        out.fixedInt(ClientFrameReader.MAGIC)
                .number("minVersion", frame.minVersion())
                .number("maxVersion", frame.maxVersion())
                .instance(frame.instance())
                .string("clientId", frame.clientId(), Limits.TEXT_BYTES)
                .string("user", frame.user(), Limits.TEXT_BYTES)
                .string("password", frame.password(), Limits.TEXT_BYTES)
                .number("heartbeatMs", frame.heartbeatMs())
                .bool(frame.resumable())
                .string("product", frame.product(), Limits.NAME_BYTES);
        if (!frame.proof().isEmpty()) {
            out.string("proof", frame.proof(), Limits.NAME_BYTES);
        }
    }

    @Override
    public void onReauthenticate(ClientFrame.Reauthenticate frame) {
        out.string("token", frame.token(), Limits.TEXT_BYTES);
    }

    @Override
    public void onMirrorCall(ClientFrame.MirrorCall frame) {
        out.number("requestId", frame.requestId()).payload(frame.request());
    }

    @Override
    public void onBye(ClientFrame.Bye frame) {
        // It has no fields.
    }

    @Override
    public void onCommand(ClientFrame.Command command) {
        out.number("partition", command.partition());
        command.dispatch((ClientFrame.CommandHandler) this);
    }

    @Override
    public void onAttach(ClientFrame.Attach command) {
        out.number("requestId", command.requestId()).number("client", command.client());
        if (command.early()) {
            out.bool(true);
            command.seen().ifPresent(point -> out.bool(true).logPoint(point));
        }
    }

    @Override
    public void onResumed(ClientFrame.Resumed command) {
        out.number("requestId", command.requestId());
    }

    @Override
    public void onOpenDestination(ClientFrame.OpenDestination command) {
        out.number("requestId", command.requestId())
                .destination(command.destination())
                .bool(command.create());
        if (command.patient()) {
            out.arguments(command.settings()).bool(true);
        } else {
            out.lastArguments(command.settings());
        }
    }

    @Override
    public void onOpenProducer(ClientFrame.OpenProducer command) {
        out.number("requestId", command.requestId()).number("sessionId", command.sessionId());
        if (command.previous() != 0) {
            out.number("previous", command.previous());
        }
    }

    @Override
    public void onSend(ClientFrame.Send command) {
        sendFields(command);
        out.payload(command.message());
    }

    @Override
    public void onSendRun(ClientFrame.SendRun command) {
        List<ClientFrame.Send> sends = command.sends();
        ClientFrame.Send first = sends.get(0);
        sendFields(first);
        out.sizedPayload(first.message());
        for (int i = 1; i < sends.size(); i++) {
            ClientFrame.Send next = sends.get(i);
            if (i == ClientFrame.SendRun.MAX_SENDS || !ClientFrame.SendRun.continues(sends.get(i - 1), next)) {
                throw new IllegalArgumentException("send " + i + " cannot be part of the run");
            }
            out.signed(next.timestampMs() - first.timestampMs()).sizedPayload(next.message());
        }
    }

    private void sendFields(ClientFrame.Send command) {
        if (command.priority() < 0 || command.priority() > ClientFrameReader.HIGHEST_PRIORITY) {
            throw new IllegalArgumentException("priority is " + command.priority() + ", must be 0 to 9");
        }
        out.number("producer", command.producer())
                .number("sequence", command.sequence())
                .number("destinationId", command.destinationId())
                .number("transaction", command.transaction())
                .octet((command.priority() << 1)
                        | (command.persistent() ? 1 : 0)
                        | (command.hasOrigin() ? ClientFrameReader.FORWARDED : 0)
                        | (command.fireAndForget() ? ClientFrameReader.FIRE_AND_FORGET : 0)
                        | (command.repeated() ? ClientFrameReader.REPEATED : 0))
                .signed(command.timestampMs())
                .number("timeToLiveMs", command.timeToLiveMs())
                .number("deliveryDelayMs", command.deliveryDelayMs())
                .string("groupId", command.groupId(), Limits.TEXT_BYTES)
                .number("chunks", command.chunks());
        if (command.hasOrigin()) {
            out.origin(command.origin());
        }
    }

    @Override
    public void onSendChunk(ClientFrame.SendChunk command) {
        out.number("producer", command.producer())
                .number("sequence", command.sequence())
                .number("chunk", command.chunk())
                .bool(command.persistent())
                .payload(command.bytes());
    }

    @Override
    public void onOpenConsumer(ClientFrame.OpenConsumer command) {
        out.number("requestId", command.requestId())
                .number("consumerId", command.consumerId())
                .number("sessionId", command.sessionId())
                .number("destinationId", command.destinationId())
                .subscription(command.subscription())
                .string("selector", command.selector(), Limits.TEXT_BYTES)
                .number("credit", command.credit())
                .ordinal(command.mode())
                .ranges(command.held())
                .lastArguments(command.redelivery());
    }

    @Override
    public void onCredit(ClientFrame.Credit command) {
        out.number("consumerId", command.consumerId()).number("add", command.add());
        if (command.byteLimit() != 0) {
            out.number("byteLimit", command.byteLimit()).number("withdrawn", command.withdrawn());
        }
    }

    @Override
    public void onReceipt(ClientFrame.Receipt command) {
        out.number("consumerId", command.consumerId()).octet(command.lane()).number("sequence", command.sequence());
    }

    @Override
    public void onSuspend(ClientFrame.Suspend command) {
        out.number("consumerId", command.consumerId());
    }

    @Override
    public void onAwaitRoom(ClientFrame.AwaitRoom command) {
        out.number("requestId", command.requestId())
                .number("producer", command.producer())
                .number("maxWaitMs", command.maxWaitMs());
    }

    @Override
    public void onExceedLimit(ClientFrame.ExceedLimit command) {
        out.number("requestId", command.requestId()).number("producer", command.producer());
    }

    @Override
    public void onCheckRoom(ClientFrame.CheckRoom command) {
        out.number("requestId", command.requestId())
                .number("producer", command.producer())
                .destination(command.destination());
    }

    @Override
    public void onGatherTopics(ClientFrame.GatherTopics command) {
        out.number("requestId", command.requestId()).destination(command.wildcard());
    }

    @Override
    public void onRoutesForgotten(ClientFrame.RoutesForgotten command) {
        out.number("round", command.round());
    }

    @Override
    public void onProcessing(ClientFrame.Processing command) {
        out.number("consumerId", command.consumerId()).ranges(command.ranges());
    }

    @Override
    public void onRead(ClientFrame.Read command) {
        out.number("requestId", command.requestId())
                .number("destinationId", command.destinationId())
                .number("readerId", command.readerId())
                .signed(command.offset())
                .number("maxBytes", command.maxBytes())
                .number("waitMs", command.waitMs())
                .string("selector", command.selector(), Limits.TEXT_BYTES);
        if (command.uncommitted()) {
            out.bool(true);
        }
    }

    @Override
    public void onFindOffset(ClientFrame.FindOffset command) {
        out.number("requestId", command.requestId())
                .number("destinationId", command.destinationId())
                .signed(command.timestampMs());
        if (command.uncommitted()) {
            out.bool(true);
        }
    }

    @Override
    public void onDrain(ClientFrame.Drain command) {
        out.number("requestId", command.requestId()).number("consumerId", command.consumerId());
        if (command.lentBytes() != 0) {
            out.number("lentBytes", command.lentBytes());
        }
    }

    @Override
    public void onCloseConsumer(ClientFrame.CloseConsumer command) {
        out.number("requestId", command.requestId())
                .number("consumerId", command.consumerId())
                .ranges(command.kept());
    }

    @Override
    public void onCloseSession(ClientFrame.CloseSession command) {
        out.number("requestId", command.requestId()).number("sessionId", command.sessionId());
    }

    @Override
    public void onAcknowledge(ClientFrame.Acknowledge command) {
        out.number("requestId", command.requestId())
                .number("sessionId", command.sessionId())
                .number("consumerId", command.consumerId())
                .number("transaction", command.transaction())
                .ranges(command.ranges());
        if (command.patient()) {
            out.bool(true); // an optional trailing field, omitted when false
        }
    }

    @Override
    public void onRelease(ClientFrame.Release command) {
        out.number("requestId", command.requestId())
                .number("sessionId", command.sessionId())
                .number("consumerId", command.consumerId())
                .bool(command.seen())
                .ranges(command.ranges());
        if (command.dead()) {
            out.bool(command.unsolicited()).bool(true);
        } else if (command.unsolicited()) {
            out.bool(true);
        }
    }

    @Override
    public void onFetchChunk(ClientFrame.FetchChunk command) {
        out.number("requestId", command.requestId())
                .number("consumerId", command.consumerId())
                .octet(command.lane())
                .number("sequence", command.sequence())
                .number("chunk", command.chunk());
    }

    @Override
    public void onCommit(ClientFrame.Commit command) {
        out.number("requestId", command.requestId())
                .number("sessionId", command.sessionId())
                .number("transaction", command.transaction())
                .number("sends", command.sends())
                .number("acknowledgments", command.acknowledgments());
    }

    @Override
    public void onRollback(ClientFrame.Rollback command) {
        out.number("requestId", command.requestId())
                .number("sessionId", command.sessionId())
                .number("transaction", command.transaction());
    }

    @Override
    public void onPrepare(ClientFrame.Prepare command) {
        out.number("requestId", command.requestId())
                .number("sessionId", command.sessionId())
                .number("transaction", command.transaction())
                .number("sends", command.sends())
                .number("acknowledgments", command.acknowledgments())
                .number("coordinator", command.coordinator())
                .lastPartitions(command.participants());
    }

    @Override
    public void onPrepareBranch(ClientFrame.PrepareBranch command) {
        out.number("requestId", command.requestId())
                .number("sessionId", command.sessionId())
                .number("transaction", command.transaction())
                .number("sends", command.sends())
                .number("acknowledgments", command.acknowledgments())
                .bool(command.onePhase())
                .branch(command.branch())
                .lastPartitions(command.participants());
        if (command.partial()) {
            out.bool(true);
        }
    }

    @Override
    public void onDecideBranch(ClientFrame.DecideBranch command) {
        out.number("requestId", command.requestId()).branch(command.branch()).bool(command.commit());
    }

    @Override
    public void onRecoverBranches(ClientFrame.RecoverBranches command) {
        out.number("requestId", command.requestId()).number("after", command.after());
    }

    @Override
    public void onForgetBranch(ClientFrame.ForgetBranch command) {
        out.number("requestId", command.requestId()).branch(command.branch());
    }

    @Override
    public void onUnsubscribe(ClientFrame.Unsubscribe command) {
        out.number("requestId", command.requestId())
                .subscription(command.subscription())
                .bool(command.anyKind());
        if (!command.keptTopic().isEmpty()) {
            out.string("keptTopic", command.keptTopic(), Limits.NAME_BYTES);
        }
    }

    @Override
    public void onAdmin(ClientFrame.Admin command) {
        out.number("requestId", command.requestId())
                .string("verb", command.verb(), Limits.NAME_BYTES)
                .arguments(command.arguments());
    }

    @Override
    public void onAppend(ClientFrame.Append command) {
        out.number("requestId", command.requestId())
                .number("destinationId", command.destinationId())
                .signed(
                        command.transactional()
                                ? ClientFrameReader.FIRST_TRANSACTIONAL - command.producerId()
                                : Math.max(ClientFrame.Append.NO_PRODUCER, command.producerId()))
                .signed(command.producerEpoch())
                .signed(command.baseSequence())
                .payload(command.messages());
    }

    @Override
    public void onGroupCall(ClientFrame.GroupCall command) {
        out.number("requestId", command.requestId()).payload(command.request());
    }

    @Override
    public void onTransactionCall(ClientFrame.TransactionCall command) {
        out.number("requestId", command.requestId()).payload(command.request());
    }
}
