package io.corduroy.model;

import io.corduroy.model.History.Mode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XASession;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** A session and its unit of work, with the same calls for every acknowledgment mode. */
final class Work {
    private record Branch(UUID id) implements Xid {
        @Override
        public int getFormatId() {
            return 1;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return id.toString().getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }
    }

    final Connection connection;
    final Session session;
    private final Mode mode;
    private @Nullable Xid branch;
    private boolean prepared;

    /** From the call that prepares a branch until its decision has returned. */
    private @Nullable Xid inDoubt;

    private volatile @Nullable Message lastReceived;

    Work(Connection connection, Mode mode, int individualMode) throws JMSException {
        this.connection = connection;
        this.mode = mode;
        session = switch (mode) {
            case AUTO -> connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            case DUPS_OK -> connection.createSession(false, Session.DUPS_OK_ACKNOWLEDGE);
            case CLIENT -> connection.createSession(false, Session.CLIENT_ACKNOWLEDGE);
            case INDIVIDUAL -> connection.createSession(false, individualMode);
            case TRANSACTED -> connection.createSession(true, Session.SESSION_TRANSACTED);
            case XA -> ((XAConnection) connection).createXASession();
        };
    }

    /** Starts an XA branch if one is needed. */
    void begin() throws XAException {
        if (mode == Mode.XA && branch == null) {
            branch = new Branch(UUID.randomUUID());
            resource().start(branch, XAResource.TMNOFLAGS);
        }
    }

    void received(Message message) {
        lastReceived = message;
    }

    boolean isPrepared() {
        return prepared;
    }

    void prepare() throws XAException {
        if (branch != null && !prepared) {
            resource().end(branch, XAResource.TMSUCCESS);
            inDoubt = branch;
            prepared = resource().prepare(branch) == XAResource.XA_OK;
            branch = prepared ? branch : null;
        }
    }

    void commit() throws JMSException, XAException {
        Message last = lastReceived;
        lastReceived = null;
        if (mode == Mode.TRANSACTED) {
            session.commit();
        } else if (mode == Mode.CLIENT && last != null) {
            last.acknowledge();
        } else if (branch != null) {
            boolean onePhase = !prepared;
            resource().commit(end(branch), onePhase);
            inDoubt = null;
        }
    }

    void rollBack() throws JMSException, XAException {
        lastReceived = null;
        if (mode == Mode.TRANSACTED) {
            session.rollback();
        } else if (mode != Mode.XA) {
            session.recover();
        } else if (branch != null) {
            resource().rollback(end(branch));
            inDoubt = null;
        }
    }

    boolean isInDoubt() {
        return inDoubt != null;
    }

    /** The branch may never have been prepared, or be decided already. */
    void rollBackThrough(XAConnection other) throws JMSException, XAException {
        XAResource resource = other.createXASession().getXAResource();
        byte[] id = Objects.requireNonNull(inDoubt).getGlobalTransactionId();
        for (Xid listed : resource.recover(XAResource.TMSTARTRSCAN)) {
            if (Arrays.equals(listed.getGlobalTransactionId(), id)) {
                resource.rollback(listed);
            }
        }
    }

    static boolean isRollback(XAException e) {
        return e.errorCode >= XAException.XA_RBBASE && e.errorCode <= XAException.XA_RBEND;
    }

    /** Drops a branch that the provider has rolled back. */
    void forget() {
        branch = null;
        prepared = false;
    }

    private Xid end(Xid ended) throws XAException {
        if (!prepared) {
            resource().end(ended, XAResource.TMSUCCESS);
        }
        forget();
        return ended;
    }

    private XAResource resource() {
        return ((XASession) session).getXAResource();
    }
}
