package io.corduroy.ra;

import jakarta.jms.XAConnectionFactory;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** A session's XA resource that passes failed completions to {@link JtsRecovery}. On other servers it changes nothing. */
public final class JtsResource extends ForwardingResource {

    private final XAResource session;
    private final Supplier<XAConnectionFactory> broker;

    /**
     * Wraps the client session's resource.
     *
     * @param broker makes connections that complete a branch after the session has lost its own
     */
    public JtsResource(XAResource session, Supplier<XAConnectionFactory> broker) {
        this.session = session;
        this.broker = broker;
    }

    @Override
    protected <T> T ask(Question<T> question) throws XAException {
        return question.ask(session);
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        try {
            return super.prepare(xid);
        } catch (XAException e) {
            JtsRecovery.onAbortFailed(broker, xid, e);
            throw e;
        }
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        try {
            super.commit(xid, onePhase);
        } catch (XAException e) {
            if (onePhase) {
                throw JtsRecovery.onOnePhaseFailed(broker, xid, e);
            }
            JtsRecovery.onCommitFailed(broker, xid, e);
        }
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        try {
            super.rollback(xid);
        } catch (XAException e) {
            JtsRecovery.onAbortFailed(broker, xid, e);
            throw e;
        }
    }
}
