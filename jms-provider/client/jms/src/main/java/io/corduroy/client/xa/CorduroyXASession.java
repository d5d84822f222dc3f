package io.corduroy.client.xa;

import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.link.CloseDeadline;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.session.CorduroyConsumer;
import io.corduroy.client.session.CorduroySession;
import io.corduroy.client.session.SessionTransactions;
import io.corduroy.client.spi.ContainerSession;
import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.TopicSession;
import jakarta.jms.TransactionInProgressException;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XATopicSession;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.transaction.xa.XAResource;

/**
 * A session whose transactions a transaction manager begins and ends through its {@link XAResource}. Outside a
 * transaction it behaves like an AUTO_ACKNOWLEDGE session.
 */
public final class CorduroyXASession extends CorduroySession
        implements ContainerSession, XAQueueSession, XATopicSession {

    private final CorduroyXAConnection connection;
    private final SessionXAResource resource;
    private final AtomicBoolean inLocalTransaction = new AtomicBoolean();
    private final AtomicLong localCount = new AtomicLong();
    private final Object workLock = new Object();
    private int lastWork; // guarded by the lock
    private int undecided; // guarded by the lock
    private List<CorduroyConsumer> closing = List.of(); // guarded by the lock
    private boolean left; // guarded by the lock

    CorduroyXASession(
            CorduroyXAConnection connection,
            ConnectionCore core,
            ClientOptions options,
            ObjectAllowList allowList,
            MessagingDomain domain,
            int id) {
        super(connection, core, options, allowList, domain, id, Session.AUTO_ACKNOWLEDGE);
        this.connection = connection;
        this.resource = new SessionXAResource(this);
    }

    @Override
    public XAResource getXAResource() {
        return resource;
    }

    @Override
    public Session getSession() throws JMSException {
        requireOpen();
        return this;
    }

    @Override
    public QueueSession getQueueSession() throws JMSException {
        requireOpen();
        return this;
    }

    @Override
    public TopicSession getTopicSession() throws JMSException {
        requireOpen();
        return this;
    }

    @Override
    public boolean getTransacted() throws JMSException {
        requireOpen();
        return true;
    }

    @Override
    public int getAcknowledgeMode() throws JMSException {
        requireOpen();
        return Session.SESSION_TRANSACTED;
    }

    @Override
    public void commit() throws JMSException {
        throw notHere("commit");
    }

    @Override
    public void rollback() throws JMSException {
        throw notHere("rollback");
    }

    private TransactionInProgressException notHere(String what) throws JMSException {
        requireOpen();
        return new TransactionInProgressException(
                what + " is not allowed on an XA session; use the transaction manager");
    }

    @Override
    public void recover() throws JMSException {
        requireOpen();
        throw new IllegalStateException("an XA session cannot recover; roll back the transaction instead");
    }

    // For resource adapters; the resource's lock orders these calls with start and end

    @Override
    public void beginLocal() throws JMSException {
        requireOpen();
        synchronized (resource) {
            if (resource.isInBranch() || !inLocalTransaction.compareAndSet(false, true)) {
                throw new TransactionInProgressException("the session is already in a transaction; end that one first");
            }
            core().post(ClientEngine::onTurnEnd); // earlier acknowledgments must not be merged into the transaction's
            transactions().enter(connection.clientName() + "-" + id() + "-" + localCount.incrementAndGet());
        }
    }

    @Override
    public void commitLocal() throws JMSException {
        synchronized (resource) {
            transactions().commit(leaveLocal(SessionTransactions.Exit.SUCCESS));
            liftFence();
        }
    }

    @Override
    public void rollbackLocal() throws JMSException {
        synchronized (resource) {
            transactions().rollback(leaveLocal(SessionTransactions.Exit.FAILURE));
        }
    }

    private Map<Integer, List<LaneRange>> leaveLocal(SessionTransactions.Exit exit) throws JMSException {
        requireNotClosed(); // the transaction also ends on a failed connection
        if (!inLocalTransaction.compareAndSet(true, false)) {
            throw new IllegalStateException("no local transaction has begun");
        }
        return transactions().leave(exit);
    }

    @Override
    public boolean isInLocalTransaction() {
        return inLocalTransaction.get();
    }

    @Override
    public boolean isFenced() {
        return fence().isUp();
    }

    @Override
    public void liftFence() {
        fence().lift();
    }

    // Work in branches

    /** Enters a branch; returns the number of the new unit of work. */
    int beginWork(BranchId branch) {
        int number;
        synchronized (workLock) {
            lastWork++;
            number = lastWork;
            undecided++;
        }
        connection.onWorkBegun(this);
        core().post(engine -> engine.enterBranch(id()));
        transactions().enter(branch.toString());
        return number;
    }

    /** Leaves the branch. */
    BranchWork endWork(int number, SessionTransactions.Exit exit) {
        Map<Integer, List<LaneRange>> seen = transactions().leave(exit);
        core().post(engine -> engine.leaveBranch(id(), number, seen));
        return new BranchWork(this, number, seen);
    }

    /** A unit of work has been committed or rolled back. */
    void onWorkDecided(Map<Integer, List<LaneRange>> seen) {
        loaded().onSettled(seen);
        List<CorduroyConsumer> toUnregister = List.of();
        boolean last;
        synchronized (workLock) {
            undecided--;
            last = undecided == 0 && left;
            if (last) {
                toUnregister = closing;
            }
        }
        if (last) {
            abandon();
            toUnregister.forEach(CorduroyConsumer::unregister);
        }
        connection.onWorkDecided(this);
    }

    /** Closes the session at the broker, which rolls back its unprepared work. */
    void abandon() {
        core().post(engine -> engine.closeSession(id(), Completion.ignored()));
    }

    @Override
    public void leaveBranchIfAny() {
        resource.onSessionClosed();
    }

    /** Defers the close at the broker until the transaction manager has completed the session's branches. */
    @Override
    public void leave(List<CorduroyConsumer> consumers, CloseDeadline deadline) throws JMSException {
        synchronized (workLock) {
            left = true;
            closing = consumers;
            if (undecided > 0) {
                return;
            }
        }
        super.leave(consumers, deadline);
    }
}
