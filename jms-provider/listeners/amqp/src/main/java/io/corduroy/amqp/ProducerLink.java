package io.corduroy.amqp;

import io.corduroy.amqp.message.AddressConverter;
import io.corduroy.amqp.message.FromAmqp;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.OutboundMessage;
import io.corduroy.gateway.Sender;
import io.corduroy.protocol.DestinationName;
import java.nio.ByteBuffer;
import org.apache.qpid.protonj2.types.messaging.Accepted;
import org.apache.qpid.protonj2.types.messaging.Released;
import org.apache.qpid.protonj2.types.messaging.Target;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.Attach;
import org.jspecify.annotations.Nullable;

/** Sends a link's messages, and settles each when it is confirmed. */
final class ProducerLink extends IncomingLink {
    private final Sender sender;
    private final @Nullable QpidProducer qpid;

    /** Null if each message names its own. */
    private @Nullable DestinationName destination;

    ProducerLink(AmqpSession session, Attach request) {
        super(session, request);
        qpid = QpidProducer.of(request).orElse(null);
        sender = connection.calls.sender(qpid == null ? session.senderKey : qpid.senderKey());
        sender.onCredited();
    }

    @Override
    void open(Attach request, Attach response, Completion<Nothing> completion) throws AmqpException {
        Target target = request.getTarget();
        if (target == null) {
            throw new AmqpException(AmqpError.NOT_FOUND, "a sender needs a target; link recovery is not supported");
        }
        response.setMaxMessageSize(maxBytes());
        DestinationName.Kind kind = AddressConverter.kindOf(target.getCapabilities());
        if (target.isDynamic()) {
            destination = newTemporary(kind);
            response.setTarget(target.setAddress(AddressConverter.text(destination)));
            createTemporary(destination, completion);
        } else if (target.getAddress() == null || target.getAddress().isEmpty()) {
            completion.onDone(Nothing.NOTHING);
        } else {
            boolean bare = AddressConverter.isBare(target.getAddress(), target.getCapabilities());
            withKind(destinationOf(target.getAddress(), kind), bare, completion, name -> {
                destination = name;
                connection.calls.resolve(name, completion);
            });
        }
    }

    /** A presettled reply to a requester that has left is dropped, because an error would end the service's link. */
    @Override
    void onMessage(Incoming delivery, ByteBuffer bytes) throws AmqpException {
        GatewayTransaction transaction = delivery.transactionId == null
                ? null
                : connection.transactions.find(delivery.transactionId).transaction();
        OutboundMessage message;
        try {
            message = FromAmqp.convert(
                    bytes, destination, connection.socket.gateway.nowMs(), id -> mayBeResent(delivery, id));
        } catch (IllegalArgumentException e) {
            throw new AmqpException(AmqpError.DECODE_ERROR, e.getMessage());
        }
        message.persistent |= connection.socket.forceDurable;
        boolean mayDrop = delivery.settled
                && destination == null
                && message.destination.kind().isTemporary();
        sender.send(
                message, transaction, connection.completion(done -> settle(delivery, Accepted.getInstance()), error -> {
                    if (mayDrop && error.getCondition().equals(AmqpError.NOT_FOUND)) {
                        connection.socket.warn("a reply was dropped", error.getDescription());
                        settle(delivery, Released.getInstance());
                    } else {
                        reject(delivery, error);
                    }
                }));
    }

    private boolean mayBeResent(Incoming delivery, String messageId) {
        return qpid != null && !delivery.settled && delivery.transactionId == null && qpid.isNextGenerated(messageId);
    }

    @Override
    void onStopped() {
        super.onStopped();
        sender.close();
    }
}
