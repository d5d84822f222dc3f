package io.corduroy.openwire;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Nothing;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.gateway.Gateway;
import io.corduroy.gateway.GatewayConnection;
import io.corduroy.openwire.message.OpenWireDestinationConverter;
import io.corduroy.openwire.wire.Command;
import io.corduroy.openwire.wire.Id;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.util.Objects;
import javax.transaction.xa.XAException;

/** Executes the commands of a client that has logged in. */
final class OpenWireCommandHandler {
    private final GatewayConnection connection;
    private final OpenWireReplyWriter replies;
    private final OpenWireTransactions transactions;
    private final ProducerHandler producers;
    private final OpenWireConsumerTable consumers;
    private final AdvisoryWriter announcements;
    private final String temporaryPrefix;

    OpenWireCommandHandler(
            Gateway gateway,
            ProcessConnections siblings,
            GatewayConnection connection,
            OpenWireReplyWriter replies,
            Command.ConnectionInfo info) {
        this.connection = connection;
        this.replies = replies;
        temporaryPrefix = info.connectionId().value() + ":";
        boolean reconnected = info.failoverReconnect();
        announcements = new AdvisoryWriter(gateway, connection, replies.link(), siblings, info.connectionId());
        transactions = new OpenWireTransactions(connection, replies, reconnected);
        producers = new ProducerHandler(gateway, connection, replies, transactions, announcements, info);
        consumers = new OpenWireConsumerTable(
                gateway, connection, replies, transactions, announcements, Objects.toString(info.clientId(), ""));
        if (reconnected) {
            connection.awaitPredecessor();
        }
    }

    void execute(Command command) {
        transactions.onCommand(command);
        try {
            if (command instanceof Command.Send send) {
                if (send.transactionId() instanceof Id.LocalTransactionId id
                        && transactions.mayLackAcknowledgments(id)
                        && !consumers.settlesIn(send.producerId().sessionId())) {
                    transactions.onOnlySending(id);
                }
                producers.send(send);
            } else if (command instanceof Command.MessageAck ack) {
                consumers.acknowledge(ack);
            } else if (command instanceof Command.TransactionInfo info) {
                transactions.execute(info);
            } else if (command instanceof Command.MessagePull pull) {
                consumers.pull(pull);
                replies.succeed(pull);
            } else {
                manage(command);
            }
        } catch (JMSException | XAException e) {
            replies.fail(command, e);
        }
    }

    private void manage(Command command) throws JMSException {
        if (command instanceof Command.SessionInfo) {
            replies.succeed(command);
        } else if (command instanceof Command.OversizedSend send) {
            producers.refuse(send);
        } else if (command instanceof Command.ProducerInfo info) {
            producers.open(info);
        } else if (command instanceof Command.ConsumerInfo info) {
            consumers.open(info, restoring(info));
        } else if (command instanceof Command.ConsumerControl control) {
            consumers.find(control.consumerId()).ifPresent(consumer -> consumer.setPrefetch(control.prefetch()));
            replies.succeed(control);
        } else if (command instanceof Command.RemoveInfo remove) {
            remove(remove);
        } else if (command instanceof Command.RemoveSubscriptionInfo remove) {
            connection.unsubscribe(consumers.durable(remove.subscriptionName(), false), replies.to(remove));
        } else if (command instanceof Command.DestinationInfo info) {
            changeDestination(info);
        } else if (command instanceof Command.Unsupported other && other.name().equals("Response")) {
            replies.succeed(
                    command); // after a reconnect, a client sends its placeholder for each response that it awaits
        } else {
            String name = command instanceof Command.Unsupported known
                    ? known.name()
                    : "a second " + command.getClass().getSimpleName();
            throw OpenWireReplyWriter.unsupported(name, "see docs/openwire.md");
        }
    }

    /** A client ignores the responses to what it restores after a reconnect. */
    private Completion<Nothing> restoring(Command command) {
        boolean mayBeRestored = connection.isAwaitingPredecessor();
        return Completion.of(done -> replies.succeed(command), failure -> {
            replies.fail(command, failure);
            if (mayBeRestored && command.responseRequired() && !OpenWireReplyWriter.isOfConnection(failure)) {
                replies.raise(JmsExceptions.of(failure));
            }
        });
    }

    private void remove(Command.RemoveInfo remove) {
        if (remove.objectId() instanceof Id.ConsumerId id) {
            consumers.close(id, remove.lastDeliveredSequenceId());
        } else if (remove.objectId() instanceof Id.ProducerId id) {
            producers.close(id);
        } else if (remove.objectId() instanceof Id.SessionId id) {
            consumers.closeAll(each -> each.sessionId() == id.value(), remove.lastDeliveredSequenceId());
            producers.closeSession(id.value());
        }
        connection.afterCalls(() -> replies.succeed(remove));
    }

    private void changeDestination(Command.DestinationInfo info) throws JMSException {
        DestinationName name = OpenWireDestinationConverter.toGateway(info.destination());
        if (info.add() && info.destination().isTemporary()) {
            if (!name.name().startsWith(temporaryPrefix)) {
                throw new InvalidDestinationException(
                        "the name of a temporary destination must begin with its connection's ID");
            }
            Completion<Nothing> created = restoring(info);
            connection.createTemporary(name, created.after(done -> {
                announcements.onCreated(info.destination());
                created.onDone(done);
            }));
        } else if (info.add()) {
            connection.resolve(name, replies.to(info));
        } else if (info.destination().isTemporary()) {
            deleteTemporary(info, name);
        } else {
            connection.delete(name, replies.to(info));
        }
    }

    /** Deleting one's own again succeeds, as on Classic. */
    private void deleteTemporary(Command.DestinationInfo info, DestinationName name) {
        Runnable deleted = () -> {
            announcements.onDeleted(info.destination());
            replies.succeed(info);
        };
        connection.deleteTemporary(name, Completion.of(done -> deleted.run(), failure -> {
            if (failure.code() == ErrorCode.DESTINATION_UNKNOWN && name.name().startsWith(temporaryPrefix)) {
                deleted.run();
            } else {
                replies.fail(info, failure);
            }
        }));
    }

    void onHeartbeat() {
        announcements.echoes.onHeartbeat();
    }

    void closeConsumers(long lastDelivered) {
        consumers.closeAll(each -> true, lastDelivered);
    }

    void onEnded() {
        announcements.onEnded();
        consumers.cancelPulls();
        transactions.close();
    }
}
