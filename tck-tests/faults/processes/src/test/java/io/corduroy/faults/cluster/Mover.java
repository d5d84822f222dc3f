package io.corduroy.faults.cluster;

import io.corduroy.faults.diary.EventLog;
import io.corduroy.harness.Delay;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves messages from one queue to another, each in a global transaction. It is its own transaction manager, and its diary is the other resource's log, which decides: once DONE is written there the
 * broker has to commit, whatever happens; until then nothing may take effect.
 */
final class Mover {
    private static final Logger log = LoggerFactory.getLogger(Mover.class);

    private final String who;
    private final XAConnectionFactory factory;
    private final EventLog diary;
    private long number;
    private Optional<Branch> open = Optional.empty();

    /** A branch that the broker has not been told the end of. */
    private record Branch(Xid xid, boolean commit) {}

    private record Name(String who, long number) implements Xid {
        @Override
        public int getFormatId() {
            return 4711;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return (who + "/" + number).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    Mover(String who, XAConnectionFactory factory, EventLog diary) {
        this.who = who;
        this.factory = factory;
        this.diary = diary;
    }

    void run() {
        while (true) {
            try (XAConnection connection = factory.createXAConnection();
                    XASession session = connection.createXASession()) {
                diary.began(true);
                connection.start();
                finish(session.getXAResource());
                MessageConsumer from = session.createConsumer(session.createQueue("movable"));
                MessageProducer to = session.createProducer(session.createQueue("moved"));
                while (true) {
                    moveOne(session, from, to);
                }
            } catch (JMSException | XAException e) {
                log.info("{} begins again: {}", who, e.toString());
                if (open.isPresent() && !open.get().commit) {
                    diary.undone();
                }
            }
            Delay.forMs(Receiver.TIMEOUT_MS);
        }
    }

    private void moveOne(XASession session, MessageConsumer from, MessageProducer to) throws JMSException, XAException {
        XAResource resource = session.getXAResource();
        Xid xid = new Name(who, ++number);
        open = Optional.of(new Branch(xid, false));
        resource.start(xid, XAResource.TMNOFLAGS);
        Message message = from.receive(Receiver.TIMEOUT_MS);
        if (message != null) {
            Receiver.note(message, diary);
            String name = who + "/" + number;
            diary.sending(name);
            Message moved = session.createMessage();
            moved.setStringProperty(Sender.NAME, name);
            to.send(moved);
        }
        resource.end(xid, XAResource.TMSUCCESS);
        if (message != null) {
            diary.asked();
            resource.prepare(xid);
            diary.done();
            open = Optional.of(new Branch(xid, true));
        }
        finish(resource);
    }

    /** Tells the broker what was decided, until it has heard. */
    private void finish(XAResource resource) throws XAException {
        if (open.isEmpty()) {
            return;
        }
        Branch branch = open.get();
        try {
            if (branch.commit) {
                resource.commit(branch.xid, false);
            } else {
                resource.rollback(branch.xid);
            }
        } catch (XAException e) {
            if (e.errorCode == XAException.XAER_RMFAIL) {
                throw e; // it has not heard, or we not what it says
            }
            if (branch.commit) { // not retried; the final check shows the effect
                log.error("{} cannot commit {}: code {}", who, branch.xid, e.errorCode, e);
            }
        }
        open = Optional.empty();
    }
}
