package io.corduroy.stomp;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.DeliveryOutcome;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.gateway.Sender;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.codec.MalformedFrameException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Executes the frames of a client that has logged in. */
final class StompCommandHandler {
    /** Its NACKs take effect after the commit. After an abort, the client holds all these messages again. */
    private record Work(
            GatewayTransaction transaction, List<StompSubscriptionTable.Covered> accepted, List<Nack> failed) {}

    private record Nack(StompSubscriptionTable.Covered covered, DeliveryOutcome outcome) {}

    private final StompSocket socket;
    private final GatewayConnection connection;
    private final StompDestinationConverter destinations;
    private final StompReceiptWriter receipts;
    private final StompSubscriptionTable subscriptions;
    private final Sender sender;
    private final Map<String, Work> transactions = new HashMap<>(0);

    StompCommandHandler(StompSocket socket, GatewayConnection connection, String clientId) {
        this.socket = socket;
        this.connection = connection;
        destinations = new StompDestinationConverter(connection, socket::onFailed);
        receipts = new StompReceiptWriter(socket, connection);
        int senderKey = socket.gateway.newSenderKey();
        subscriptions = new StompSubscriptionTable(socket, connection, destinations, receipts, clientId, senderKey);
        sender = connection.sender(senderKey);
    }

    void execute(StompFrame frame) throws MalformedFrameException {
        switch (frame.command()) {
            case "SEND" -> send(frame);
            case "ACK" -> settle(frame, true);
            case "NACK" -> settle(frame, false);
            case "SUBSCRIBE" -> subscriptions.subscribe(frame);
            case "UNSUBSCRIBE" -> subscriptions.unsubscribe(frame);
            case "BEGIN" -> begin(frame);
            case "COMMIT" -> commit(finish(frame), receipts.of(frame));
            case "ABORT" -> abort(finish(frame), receipts.of(frame));
            case "DISCONNECT" -> disconnect(receipts.of(frame));
            default -> throw new MalformedFrameException(frame.command() + " is not a command of a connected client");
        }
    }

    /** A reply to a requester that has left is dropped, because an error would end the service's connection. */
    private void send(StompFrame frame) throws MalformedFrameException {
        Work work = workOf(frame);
        OutboundMessage message = StompMessageConverter.toGateway(frame, destinations, socket.hasBareNames());
        message.persistent |= socket.forcePersistent;
        boolean isReply = work == null && message.destination.kind().isTemporary();
        Completion<Nothing> receipt = receipts.of(frame);
        sender.send(message, work == null ? null : work.transaction(), Completion.of(receipt::onDone, failure -> {
            if (isReply && failure.cause() == ErrorCode.DESTINATION_UNKNOWN) {
                socket.warn("a reply was dropped", failure.text());
                receipt.onDone(Nothing.NOTHING);
            } else {
                receipt.onFailed(failure);
            }
        }));
    }

    /** As on Classic, the connection survives an unknown ID: clients send them after reconnecting. */
    private void settle(StompFrame frame, boolean accepts) throws MalformedFrameException {
        Work work = workOf(frame);
        boolean requeues = accepts || !frame.headers().containsKey("requeue") || frame.flag("requeue");
        StompSubscriptionTable.Covered covered = subscriptions.take(frame).orElse(null);
        if (covered == null) {
            String problem = frame.command() + " names no unacknowledged message of this connection";
            if (work != null) {
                work.transaction().fail(Failure.refused(ErrorCode.DELIVERY_UNKNOWN, problem));
            }
            socket.writeError(problem, frame.headers().get("receipt"));
            return;
        }
        StompSubscription from = covered.subscription();
        Completion<Nothing> receipt = receipts.ifRequested(frame);
        Nack nack = new Nack(covered, requeues ? DeliveryOutcome.FAILED : DeliveryOutcome.DEAD);
        if (work != null && accepts) {
            work.accepted().add(covered);
            covered.messages().forEach(each -> work.transaction().accept(each.handle()));
            receipt.onDone(Nothing.NOTHING);
        } else if (work != null) {
            work.failed().add(nack);
            receipt.onDone(Nothing.NOTHING);
        } else if (accepts) {
            from.receiver().settle(from.forget(covered.messages()), DeliveryOutcome.ACCEPTED, receipt);
        } else {
            release(nack, receipt);
        }
        from.grantCredit();
    }

    private static void release(Nack nack, Completion<Nothing> completion) {
        StompSubscription from = nack.covered().subscription();
        from.receiver().release(from.forget(nack.covered().messages()), nack.outcome(), completion);
    }

    private @Nullable Work workOf(StompFrame frame) throws MalformedFrameException {
        String name = frame.headers().get("transaction");
        if (name != null && !transactions.containsKey(name)) {
            throw new MalformedFrameException(frame.command() + " names a transaction that is not open");
        }
        return name == null ? null : transactions.get(name);
    }

    private void begin(StompFrame frame) throws MalformedFrameException {
        String name = frame.required("transaction");
        if (transactions.containsKey(name)) {
            throw new MalformedFrameException("BEGIN names a transaction that is open already");
        }
        connection.addHandles(Gateway.handlesOf(name));
        transactions.put(name, new Work(connection.transaction(), new ArrayList<>(), new ArrayList<>()));
        receipts.ifRequested(frame).onDone(Nothing.NOTHING);
    }

    private Work finish(StompFrame frame) throws MalformedFrameException {
        String name = frame.required("transaction");
        Work work = Objects.requireNonNull(workOf(frame));
        transactions.remove(name);
        connection.addHandles(-Gateway.handlesOf(name));
        return work;
    }

    /** Later frames wait, so that their messages do not overtake. */
    private void commit(Work work, Completion<Nothing> receipt) {
        work.accepted().forEach(each -> each.subscription().forget(each.messages()));
        Completion<Nothing> resumed = socket.holding(Completion.ignored());
        work.transaction().commit(receipt.after(done -> {
            work.failed().forEach(each -> release(each, Completion.ignored()));
            receipt.onDone(done);
            resumed.onDone(done);
        }));
    }

    private static void abort(Work work, Completion<Nothing> receipt) {
        work.transaction().rollback(receipt);
        Stream.concat(work.accepted().stream(), work.failed().stream().map(Nack::covered))
                .forEach(each -> {
                    each.subscription().hold(each.messages());
                    each.subscription().grantCredit();
                });
    }

    void closeConsumers() {
        transactions.values().forEach(work -> abort(work, Completion.ignored()));
        subscriptions.closeAll();
    }

    private void disconnect(Completion<Nothing> receipt) {
        closeConsumers();
        socket.end(Completion.of(
                done -> {
                    receipt.onDone(done);
                    socket.close("the client has disconnected");
                },
                socket::onFailed));
    }
}
