package io.corduroy.ra;

import io.corduroy.client.spi.BrokerResource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** An XA resource that delegates every call to another resource of the broker. */
public abstract class ForwardingResource implements BrokerResource {

    /** One call on an XA resource. */
    protected interface Question<T> {
        /** Makes the call. */
        T ask(XAResource resource) throws XAException;
    }

    /** For subclasses. */
    protected ForwardingResource() {}

    /** Makes the call on the delegate. */
    protected abstract <T> T ask(Question<T> question) throws XAException;

    @Override
    public long brokerIdentity() throws XAException {
        return ask(broker -> ((BrokerResource) broker).brokerIdentity());
    }

    // Association

    @Override
    public void start(Xid xid, int flags) throws XAException {
        ask(broker -> {
            broker.start(xid, flags);
            return xid;
        });
    }

    @Override
    public void end(Xid xid, int flags) throws XAException {
        ask(broker -> {
            broker.end(xid, flags);
            return xid;
        });
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return ask(XAResource::getTransactionTimeout);
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        if (seconds < 0) {
            // TomEE passes the remaining time of an expired transaction after it has started the branch. On an
            // exception it never ends that branch, which would then swallow the work of the session's next users.
            return false;
        }
        return ask(broker -> broker.setTransactionTimeout(seconds));
    }

    // Completion

    @Override
    public int prepare(Xid xid) throws XAException {
        return ask(broker -> broker.prepare(xid));
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        ask(broker -> {
            broker.commit(xid, onePhase);
            return xid;
        });
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        ask(broker -> {
            broker.rollback(xid);
            return xid;
        });
    }

    @Override
    public Xid[] recover(int flag) throws XAException {
        return ask(broker -> broker.recover(flag));
    }

    @Override
    public void forget(Xid xid) throws XAException {
        ask(broker -> {
            broker.forget(xid);
            return xid;
        });
    }
}
