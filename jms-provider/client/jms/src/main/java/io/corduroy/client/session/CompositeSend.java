package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.MessageIdentity;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TransactionRolledBackException;
import java.util.List;
import java.util.Map;

/**
 * Sends all copies of a message or none: in the session's transaction, or in one of its own. Each member of a composite
 * destination gets the message and its scheduled repeats.
 */
record CompositeSend(CorduroySession session, List<CorduroyDestination> members, int repeats, Sender sender) {
    /** Sends a repeat, or with 0 the message itself, to one member, transacted, and returns the JMSMessageID. */
    interface Sender {
        MessageIdentity sendTo(CorduroyDestination member, int repeat, Origin origin) throws JMSException;
    }

    /** With repeats, the message must be Corduroy's own: a foreign one may lack JMSDeliveryTime. */
    void run(Message message, boolean inTransaction) throws JMSException {
        if (message instanceof CorduroyBytesMessage bytes && bytes.hasInputStream()) {
            throw new JMSException(
                    "message not sent: an input stream can be read only once, so it cannot go to a composite destination or be repeated",
                    ErrorCode.INVALID_ARGUMENT.name());
        }
        if (inTransaction) {
            sendInSessionTransaction(message);
            return;
        }
        try {
            sendAndCommit(message);
        } catch (InvalidDestinationException e) { // a member was deleted since it was resolved
            for (CorduroyDestination member : members) {
                session.core().post(engine -> engine.invalidateDestination(member.destinationName()));
            }
            sendAndCommit(message);
        }
    }

    private void sendInSessionTransaction(Message message) throws JMSException {
        MessageIdentity first = sender.sendTo(members.get(0), 0, Origin.HERE);
        try {
            sendRest(message, first);
        } catch (JMSException | RuntimeException e) {
            Failure partial = Failure.refused(
                    ErrorCode.TRANSACTION_ROLLED_BACK,
                    (repeats == 0
                                    ? "a send reached only some members of a composite destination: "
                                    : "a send stored only some of its repeats: ")
                            + e.getMessage());
            session.core().post(engine -> engine.setRollbackOnly(session.id(), partial));
            throw e;
        }
    }

    private void sendAndCommit(Message message) throws JMSException {
        try {
            sendRest(message, sender.sendTo(members.get(0), 0, Origin.HERE));
        } catch (JMSException | RuntimeException e) {
            session.core().post(engine -> engine.rollback(session.id(), Completion.ignored()));
            throw e;
        }
        try {
            if (!session.sends.commits.commit(Map.of())) {
                throw session.sends.commits.unknownOutcome();
            }
        } catch (
                TransactionRolledBackException
                        e) { // the application has no transaction: report why the send was rejected
            throw e.getCause() instanceof JMSException cause ? cause : e;
        }
    }

    /** The application's message keeps the headers of the first delivery. */
    private void sendRest(Message message, MessageIdentity first) throws JMSException {
        sendCopiesOf(first, 0);
        if (repeats == 0) {
            return;
        }
        String id = message.getJMSMessageID();
        long timestampMs = message.getJMSTimestamp();
        long deliveryTimeMs = message.getJMSDeliveryTime();
        long expirationMs = message.getJMSExpiration();
        for (int repeat = 1; repeat <= repeats; repeat++) {
            sendCopiesOf(sender.sendTo(members.get(0), repeat, Origin.HERE), repeat);
        }
        message.setJMSMessageID(id);
        message.setJMSTimestamp(timestampMs);
        message.setJMSDeliveryTime(deliveryTimeMs);
        message.setJMSExpiration(expirationMs);
    }

    /** All copies have the ID that the sender sees, so that a reply to any of them correlates. */
    private void sendCopiesOf(MessageIdentity first, int repeat) throws JMSException {
        for (CorduroyDestination member : members.subList(1, members.size())) {
            sender.sendTo(member, repeat, Origin.copyOf(first));
        }
    }
}
