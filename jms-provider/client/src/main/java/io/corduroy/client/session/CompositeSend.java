package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.message.CorduroyBytesMessage;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.MessageIdentity;
import io.corduroy.protocol.Origin;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.TransactionRolledBackException;
import java.util.List;
import java.util.Map;

/** Sends a message to all members of a composite destination or to none: in the session's transaction, or in one of its own. */
record CompositeSend(CorduroySession session, List<CorduroyDestination> members, Sender sender) {
    /** Sends to one member, transacted, and returns the JMSMessageID. */
    interface Sender {
        MessageIdentity sendTo(CorduroyDestination member, Origin origin) throws JMSException;
    }

    void run(Message message, boolean inTransaction) throws JMSException {
        if (message instanceof CorduroyBytesMessage bytes && bytes.hasInputStream()) {
            throw new JMSException(
                    "message not sent: an input stream can be read only once, so it cannot go to a composite destination",
                    ErrorCode.INVALID_ARGUMENT.name());
        }
        if (inTransaction) {
            sendInSessionTransaction();
            return;
        }
        try {
            sendAndCommit();
        } catch (InvalidDestinationException e) { // a member was deleted since it was resolved
            for (CorduroyDestination member : members) {
                session.core().post(engine -> engine.invalidateDestination(member.destinationName()));
            }
            sendAndCommit();
        }
    }

    private void sendInSessionTransaction() throws JMSException {
        MessageIdentity first = sender.sendTo(members.get(0), Origin.HERE);
        try {
            sendCopiesOf(first);
        } catch (JMSException | RuntimeException e) {
            Failure partial = Failure.refused(
                    ErrorCode.TRANSACTION_ROLLED_BACK,
                    "a send reached only some members of a composite destination: " + e.getMessage());
            session.core().post(engine -> engine.setRollbackOnly(session.id(), partial));
            throw e;
        }
    }

    private void sendAndCommit() throws JMSException {
        try {
            sendCopiesOf(sender.sendTo(members.get(0), Origin.HERE));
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

    /** All copies have the ID that the sender sees, so that a reply to any of them correlates. */
    private void sendCopiesOf(MessageIdentity first) throws JMSException {
        for (CorduroyDestination member : members.subList(1, members.size())) {
            sender.sendTo(member, Origin.copyOf(first));
        }
    }
}
