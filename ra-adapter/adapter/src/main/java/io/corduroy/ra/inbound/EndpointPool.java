package io.corduroy.ra.inbound;

import io.corduroy.ra.JtsResource;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ServerSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The session pool of one message-driven bean (Jakarta Messaging 3.1, 11.2.3). Each session delivers one message at a
 * time, and the pool grows with demand up to a limit. Thread-safe.
 */
final class EndpointPool implements ServerSessionPool {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointPool.class);

    /** The listener method, whose transaction attribute the server looks up. */
    static final Method ON_MESSAGE = onMessage();

    private final XAConnection connection;
    private final Supplier<XAConnectionFactory> broker;
    private final BeanSettings settings;
    private final TransactionTimeout transactionTimeout;
    private final MessageEndpointFactory endpoints;
    private final ServerThreads threads;
    private final DeliveryCounters deliveries;
    private final boolean transacted;

    // Guarded by this
    private final ArrayDeque<Idle> free = new ArrayDeque<>(); // most recently used first
    private int busyCount;
    private int endpointCount;
    /** Whether the server has refused a further endpoint since the last {@link #closeIdle}. */
    private boolean serverIsFull;

    private boolean draining;
    private boolean closed;
    private final CircuitBreaker breaker;

    private record Idle(EndpointSession session, long sinceNs) {}

    EndpointPool(
            XAConnection connection,
            Supplier<XAConnectionFactory> broker,
            BeanSettings settings,
            TransactionTimeout transactionTimeout,
            MessageEndpointFactory endpoints,
            ServerThreads threads,
            DeliveryCounters deliveries)
            throws ResourceException {
        this.connection = connection;
        this.broker = broker;
        this.settings = settings;
        this.transactionTimeout = transactionTimeout;
        this.endpoints = endpoints;
        this.threads = threads;
        this.deliveries = deliveries;
        this.breaker = new CircuitBreaker(settings.spec.getLongestPauseMs());
        try {
            this.transacted = endpoints.isDeliveryTransacted(ON_MESSAGE);
        } catch (NoSuchMethodException e) {
            throw new ResourceException(
                    "the message-driven bean does not implement " + MessageListener.class.getName(), e);
        }
    }

    private static Method onMessage() {
        try {
            return MessageListener.class.getMethod("onMessage", Message.class);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("MessageListener.onMessage is missing from the JMS API", e);
        }
    }

    /** Blocks while all sessions are busy. The client then holds its prefetched messages and requests no more. */
    @Override
    public ServerSession getServerSession() throws JMSException {
        synchronized (this) {
            awaitRoom();
            busyCount++;
            Idle idle = free.poll();
            if (idle != null) {
                return idle.session();
            }
        }
        try {
            return open();
        } catch (JMSException | RuntimeException | Error e) {
            onFailure(System.nanoTime(), null);
            onDone(null);
            throw e;
        }
    }

    private void awaitRoom() throws JMSException {
        while (!closed) {
            long pauseMs = breaker.pauseMs(System.nanoTime());
            if (!draining
                    && pauseMs == 0
                    && busyCount < breaker.room(serverIsFull ? Math.max(1, endpointCount) : settings.maxSessions)) {
                return;
            }
            try {
                wait(pauseMs);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new JMSException("interrupted while all sessions of " + settings + " were busy");
            }
        }
        throw new jakarta.jms.IllegalStateException("the message-driven bean is deactivated: " + settings);
    }

    private EndpointSession open() throws JMSException {
        if (!transacted) {
            Session session = connection.createSession(false, settings.sessionMode);
            return new EndpointSession(this, session, null, endpoints, threads, deliveries);
        }
        XASession session = connection.createXASession();
        BeanResource resource = new BeanResource(new JtsResource(session.getXAResource(), broker), deliveries);
        return new EndpointSession(this, session, resource, endpoints, threads, deliveries);
    }

    boolean marksRedelivered() {
        return settings.spec.getMarkRedelivered();
    }

    TransactionTimeout transactionTimeout() {
        return transactionTimeout;
    }

    synchronized void onEndpoints(int added) {
        endpointCount += added;
    }

    /** Returns whether the server merely has a lower limit than {@code maxSessions}, as TomEE's {@code InstanceLimit} is. */
    boolean onEndpointRefused() {
        int count;
        boolean first;
        synchronized (this) {
            count = endpointCount;
            first = !serverIsFull;
            serverIsFull = count > 0;
        }
        if (count > 0 && first) {
            LOG.info("the server limits a message-driven bean to {} deliveries at a time: {}", count, settings);
        }
        return count > 0;
    }

    /** Records a successful delivery. */
    void onSuccess(long begunNs) {
        boolean first;
        synchronized (this) {
            boolean before = breaker.isFailing();
            breaker.succeeded(begunNs);
            first = before && !breaker.isFailing();
        }
        if (first) {
            LOG.info("message-driven bean recovered; delivery is no longer throttled: {}", settings);
        }
    }

    /**
     * Records a failed delivery.
     *
     * @param begunNs start of the delivery, by {@link System#nanoTime()}
     * @param message its JMSMessageID, or null if the bean never got it
     */
    void onFailure(long begunNs, @Nullable String message) {
        boolean first;
        synchronized (this) {
            boolean before = breaker.isFailing();
            breaker.failed(begunNs, System.nanoTime(), message);
            first = !before && breaker.isFailing();
        }
        if (first) {
            LOG.warn(
                    "message-driven bean keeps failing; until a delivery succeeds it gets one message at a time, with growing pauses: {}: {}",
                    settings,
                    deliveries.lastFailure);
        }
    }

    synchronized boolean isFailing() {
        return breaker.isFailing();
    }

    /** Returns a session to the pool; null if it was closed. */
    void onDone(@Nullable EndpointSession reusable) {
        boolean late;
        synchronized (this) {
            busyCount--;
            late = closed;
            if (reusable != null && !late) {
                free.push(new Idle(reusable, System.nanoTime()));
            }
            notifyAll();
        }
        if (reusable != null && late) {
            reusable.close();
        }
    }

    synchronized int busyCount() {
        return busyCount;
    }

    synchronized int openCount() {
        return busyCount + free.size();
    }

    /** Closes the sessions that have been idle for at least this long. */
    void closeIdle(int idleMs) {
        List<Idle> unused = new ArrayList<>();
        synchronized (this) {
            serverIsFull = false;
            notifyAll();
            long nowNs = System.nanoTime();
            while (!free.isEmpty() && nowNs - free.getLast().sinceNs() >= TimeUnit.MILLISECONDS.toNanos(idleMs)) {
                unused.add(free.removeLast());
            }
        }
        unused.forEach(each -> each.session().close());
    }

    /** Wakes the closed consumer's thread, if that waits for a session. Idle sessions stay until {@link #closeIdle}. */
    synchronized void close() {
        closed = true;
        notifyAll();
    }

    /** Starts no further delivery, and waits for those in progress. */
    void drain(int timeoutMs) {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        synchronized (this) {
            draining = true;
            for (long leftMs = timeoutMs;
                    busyCount > 0 && leftMs > 0;
                    leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime())) {
                try {
                    wait(leftMs);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    break;
                }
            }
        }
    }
}
