package io.corduroy.ra;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** The XA resource that the server enlists for a session. It tracks whether the session is in a transaction. */
public class SessionResource extends ForwardingResource {

    private final XAResource session;
    private volatile boolean inTransaction;

    /** Wraps the client session's resource. */
    public SessionResource(XAResource session) {
        this.session = session;
    }

    /** Whether the session is currently enlisted in a transaction. */
    public final boolean isInTransaction() {
        return inTransaction;
    }

    @Override
    protected final <T> T ask(Question<T> question) throws XAException {
        return question.ask(session);
    }

    /** TomEE sets the timeout after the start, when it would limit the next transaction of this pooled session instead. */
    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return !inTransaction && super.setTransactionTimeout(seconds);
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        super.start(xid, flags);
        inTransaction = true;
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        inTransaction = false;
        super.end(xid, flags);
    }
}
