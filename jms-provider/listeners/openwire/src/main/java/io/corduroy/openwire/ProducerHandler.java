package io.corduroy.openwire;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.engine.Nothing;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.gateway.GatewayTransaction;
import io.corduroy.gateway.Sender;
import io.corduroy.openwire.message.OpenWireDestinationConverter;
import io.corduroy.openwire.message.OpenWireMessageConverter;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.openwire.wire.WireDestination;
import io.corduroy.openwire.wire.WireMessage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.transport.budget.BufferBudget;
import jakarta.jms.JMSException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends a connection's messages, through one sender per session. */
final class ProducerHandler {
    /** A session's sender, and its producers that expect {@link Command.ProducerAck}. */
    private record Session(Sender sender, Set<Long> windowed) {}

    /** A send without its message, which need not stay in memory. */
    private record Sent(Command reply, Id.ProducerId producer, int windowBytes, WireDestination destination) {}

    private final Gateway gateway;
    private final GatewayConnection connection;
    private final OpenWireReplyWriter replies;
    private final OpenWireTransactions transactions;
    private final AdvisoryWriter announcements;
    private final Map<Long, Session> sessions = new HashMap<>();
    private final int connectionKey;
    private final boolean resends;

    ProducerHandler(
            Gateway gateway,
            GatewayConnection connection,
            OpenWireReplyWriter replies,
            OpenWireTransactions transactions,
            AdvisoryWriter announcements,
            Command.ConnectionInfo info) {
        this.gateway = gateway;
        this.connection = connection;
        this.replies = replies;
        this.transactions = transactions;
        this.announcements = announcements;
        connectionKey = info.connectionId().value().hashCode();
        resends = info.faultTolerant();
    }

    private Session sessionOf(Id.ProducerId producer) {
        return sessions.computeIfAbsent(
                producer.sessionId(),
                id -> new Session(connection.sender(connectionKey + id.intValue()), new HashSet<>()));
    }

    void open(Command.ProducerInfo info) throws JMSException {
        if (info.windowSize() > 0
                && sessionOf(info.producerId()).windowed().add(info.producerId().value())) {
            connection.addHandles(1);
        }
        WireDestination destination = info.destination();
        if (destination == null) {
            announcements.follow(() -> replies.succeed(info));
        } else {
            DestinationName name = OpenWireDestinationConverter.toGateway(destination);
            connection.resolveForSending(
                    name,
                    Completion.of(
                            done -> {
                                announcements.announce(destination);
                                replies.succeed(info);
                            },
                            failure -> {
                                if (announcements.retractIfGone(destination, failure)) {
                                    replies.succeed(info); // the send throws, as on Classic
                                } else {
                                    replies.fail(info, failure);
                                }
                            }));
        }
    }

    void send(Command.Send send) {
        WireMessage message = send.message();
        Session session = sessionOf(send.producerId());
        boolean windowed = !send.responseRequired()
                && session.windowed().contains(send.producerId().value());
        Sent sent = new Sent(
                new Command.Awaited(send.commandId(), send.responseRequired()),
                send.producerId(),
                windowed ? message.sizeBytes() : 0,
                message.destination());
        GatewayTransaction transaction = null;
        try {
            transaction = send.transactionId() == null ? null : transactions.find(send.transactionId());
            boolean deduplicated = resends && transaction == null;
            Sender.Inflation plain = () -> OpenWireMessageConverter.toGateway(
                    message, deduplicated, gateway.nowMs(), gateway.maxMessageBytes());
            if (OpenWireMessageConverter.inflatesBeyond(message, BufferBudget.FREE_BYTES)) {
                session.sender().sendInflated(message.sizeBytes(), plain, transaction, completionOf(sent, transaction));
            } else {
                session.sender().send(plain.inflate(), transaction, completionOf(sent, transaction));
            }
        } catch (JMSException e) {
            returnWindow(sent);
            if (transaction == null || send.responseRequired()) {
                replies.fail(send, e);
            } else {
                transaction.fail(Failure.invalid(String.valueOf(e.getMessage())));
            }
        }
    }

    /** Closing the socket instead would make a failover client send it again without end. */
    void refuse(Command.OversizedSend send) throws JMSException {
        if (!send.responseRequired()
                && sessionOf(send.producerId())
                        .windowed()
                        .contains(send.producerId().value())) {
            int windowBytes =
                    (int) Math.min(Integer.MAX_VALUE, (long) send.frameBytes() + WireMessage.WINDOW_OVERHEAD_BYTES);
            replies.send(new Command.ProducerAck(send.producerId(), windowBytes));
        }
        Failure failure = Failure.refused(
                ErrorCode.MESSAGE_TOO_LARGE,
                "message not sent: it has " + send.frameBytes() + " bytes, and gateway.max-message-size allows "
                        + gateway.maxMessageBytes());
        if (send.transactionId() == null || send.responseRequired()) {
            replies.fail(send, failure);
        } else {
            transactions.find(send.transactionId()).fail(failure);
        }
    }

    /** A one-way reply to a requester that has left is dropped: an error would make the service repeat its work. */
    private Completion<Nothing> completionOf(Sent sent, @Nullable GatewayTransaction transaction) {
        return Completion.of(
                done -> {
                    returnWindow(sent);
                    replies.succeed(sent.reply());
                },
                failure -> {
                    returnWindow(sent);
                    boolean gone = announcements.retractIfGone(sent.destination(), failure);
                    if (sent.reply().responseRequired() || (transaction == null && !gone)) {
                        replies.fail(sent.reply(), failure);
                    } else if (gone) {
                        replies.logDropped(failure);
                    } else if (transaction != null) {
                        transaction.fail(failure);
                    }
                });
    }

    private void returnWindow(Sent sent) {
        if (sent.windowBytes() > 0) {
            replies.send(new Command.ProducerAck(sent.producer(), sent.windowBytes()));
        }
    }

    void close(Id.ProducerId producer) {
        Session session = sessions.get(producer.sessionId());
        if (session != null && session.windowed().remove(producer.value())) {
            connection.addHandles(-1);
        }
    }

    void closeSession(long id) {
        Session session = sessions.remove(id);
        if (session != null) {
            connection.addHandles(-session.windowed().size());
            session.sender().close();
        }
    }
}
