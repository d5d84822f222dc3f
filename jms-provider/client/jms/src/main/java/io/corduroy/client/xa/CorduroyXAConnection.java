package io.corduroy.client.xa;

import io.corduroy.client.session.ConnectionSetup;
import io.corduroy.client.session.CorduroyConnection;
import io.corduroy.client.spi.MessagingDomain;
import io.corduroy.transport.loop.Log;
import jakarta.jms.JMSException;
import jakarta.jms.XAQueueConnection;
import jakarta.jms.XAQueueSession;
import jakarta.jms.XASession;
import jakarta.jms.XATopicConnection;
import jakarta.jms.XATopicSession;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * An XA connection. The application may close it while branches have work of its sessions. The links then stay open
 * until the transaction manager completes those branches (Jakarta Messaging 3.1, 6.1.8).
 */
public final class CorduroyXAConnection extends CorduroyConnection implements XAQueueConnection, XATopicConnection {

    private static final Log LOG = Log.of(CorduroyXAConnection.class);

    /** How long a closed connection stays open for its incomplete branches, at most. */
    private static final int KEPT_SECONDS = 300;

    private final Object workLock = new Object();
    private final List<CorduroyXASession> undecided = new ArrayList<>(); // per unit of work; guarded by the lock
    private boolean left; // guarded by the lock
    private boolean ended; // guarded by the lock
    private @Nullable Future<?> limit; // guarded by the lock

    public CorduroyXAConnection(ConnectionSetup setup) {
        super(setup);
    }

    @Override
    public XASession createXASession() throws JMSException {
        return newXASession(domain());
    }

    @Override
    public XAQueueSession createXAQueueSession() throws JMSException {
        return newXASession(MessagingDomain.QUEUES);
    }

    @Override
    public XATopicSession createXATopicSession() throws JMSException {
        return newXASession(MessagingDomain.TOPICS);
    }

    CorduroyXASession createXAContextSession() throws JMSException {
        return createContextSession(() -> newXASession(MessagingDomain.ANY));
    }

    private CorduroyXASession newXASession(MessagingDomain sessionDomain) throws JMSException {
        return addSession((core, options, allowList, id) ->
                new CorduroyXASession(this, core, options, allowList, sessionDomain, id));
    }

    // Undecided work

    /** A session of it has begun work in a branch. */
    void onWorkBegun(CorduroyXASession session) {
        synchronized (workLock) {
            undecided.add(session);
        }
    }

    /** A unit of work has been committed or rolled back. */
    void onWorkDecided(CorduroyXASession session) {
        synchronized (workLock) {
            undecided.remove(session);
            if (!undecided.isEmpty() || !left) {
                return;
            }
        }
        endOnce(Long.MAX_VALUE);
    }

    @Override
    public void leave(boolean reachable, long timeoutMs) {
        synchronized (workLock) {
            left = true;
            if (reachable && !undecided.isEmpty()) {
                LOG.debug(
                        "connection closed; its link stays open for {} incomplete units of XA work", undecided.size());
                limit = BranchTimer.after(KEPT_SECONDS, this::giveUp);
                return;
            }
        }
        endOnce(timeoutMs);
    }

    private void giveUp() {
        LOG.warn(
                "a closed connection had incomplete XA branches for {} seconds; unprepared work is rolled back",
                KEPT_SECONDS);
        Set<CorduroyXASession> abandoned;
        synchronized (workLock) {
            abandoned = Set.copyOf(undecided);
        }
        abandoned.forEach(CorduroyXASession::abandon); // other connections may still use the same links
        endOnce(Long.MAX_VALUE);
    }

    private void endOnce(long timeoutMs) {
        synchronized (workLock) {
            if (ended) {
                return;
            }
            ended = true;
            if (limit != null) {
                limit.cancel(false);
            }
        }
        end(timeoutMs);
    }
}
