package io.corduroy.ra.inbound;

import io.corduroy.client.spi.ContainerServerSession;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.UnavailableException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers one message at a time to a bean, on a server thread. For a transacted bean the server enlists the session in
 * a transaction around each delivery, so the message is consumed if and only if the bean's work commits.
 */
final class EndpointSession implements ContainerServerSession, MessageListener {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointSession.class);

    private final EndpointPool pool;
    private final Session session;
    private final @Nullable BeanResource resource;
    private final MessageEndpointFactory endpoints;
    private final ServerThreads threads;
    private final DeliveryCounters deliveries;
    private @Nullable MessageEndpoint endpoint;

    /** When the current delivery was scheduled. */
    private long begunNs;
    /** The message passed to the bean, if any. */
    private @Nullable Message message;

    private boolean failed;

    /** @param resource null if delivery is not transacted */
    EndpointSession(
            EndpointPool pool,
            Session session,
            @Nullable BeanResource resource,
            MessageEndpointFactory endpoints,
            ServerThreads threads,
            DeliveryCounters deliveries)
            throws JMSException {
        this.pool = pool;
        this.session = session;
        this.resource = resource;
        this.endpoints = endpoints;
        this.threads = threads;
        this.deliveries = deliveries;
        session.setMessageListener(this);
    }

    @Override
    public Session getSession() {
        return session;
    }

    @Override
    public void start() {
        start(() -> {});
    }

    @Override
    public void start(Runnable onEnded) {
        begunNs = System.nanoTime();
        message = null;
        failed = false;
        try {
            threads.run(() -> deliver(onEnded));
        } catch (WorkException | RuntimeException | Error e) {
            onEnded.run();
            LOG.warn("the server's work manager rejected a delivery; the message will be redelivered", e);
            close(); // releases the message
            pool.onFailure(begunNs, null);
            pool.onDone(null);
        }
    }

    // On a server thread

    private void deliver(Runnable onEnded) {
        boolean reusable = false;
        boolean surplus = false;
        try {
            MessageEndpoint bean = endpoint;
            if (bean == null) {
                bean = endpoints.createEndpoint(resource);
                endpoint = bean;
                pool.onEndpoints(1);
            }
            pool.transactionTimeout().deliver(bean, session);
            reusable = true;
        } catch (ResourceException | NoSuchMethodException | RuntimeException | Error e) {
            surplus = endpoint == null && e instanceof UnavailableException && pool.onEndpointRefused();
            if (!surplus) {
                LOG.warn(
                        "could not deliver a message or complete its transaction; it will be redelivered unless the transaction committed",
                        e);
                deliveries.lastFailure.set(e);
            }
        } finally {
            try {
                if (!reusable) {
                    close(); // releases its undelivered messages
                }
                recordOutcome(reusable || surplus);
            } finally {
                onEnded.run();
                pool.onDone(reusable ? this : null);
            }
        }
    }

    @Override
    public void onMessage(Message present) {
        if (!(endpoint instanceof MessageListener bean)) {
            throw new IllegalStateException("the server's endpoint is not a MessageListener: " + endpoint);
        }
        if (!pool.marksRedelivered()) {
            unmark(present);
        }
        deliveries.delivered.incrementAndGet();
        message = present;
        try {
            bean.onMessage(present);
        } catch (RuntimeException | Error e) {
            failed = true;
            if (Undeployment.explains(e)) {
                message = null;
            }
            deliveries.onFailed(e);
            if (resource == null || !resource.fail()) {
                deliveries.released.incrementAndGet();
                throw e; // the client releases the message
            }
            LOG.debug("message-driven bean failed; its transaction is rolled back", e);
        }
    }

    private static void unmark(Message message) {
        try {
            message.setJMSRedelivered(false);
        } catch (JMSException e) {
            throw new IllegalStateException("cannot clear JMSRedelivered", e);
        }
    }

    private void recordOutcome(boolean ended) {
        Message present = message;
        message = null;
        if (ended && !failed && present == null) {
            return; // recalled before delivery, as happens after an earlier message fails
        }
        if (!ended || failed || (resource != null && resource.wasRolledBack())) {
            pool.onFailure(begunNs, present == null || Undeployment.isUnderWay() ? null : idOf(present));
        } else {
            pool.onSuccess(begunNs);
        }
    }

    private static String idOf(Message message) {
        try {
            return String.valueOf(message.getJMSMessageID());
        } catch (JMSException e) {
            LOG.debug("could not read a message's ID", e);
            return "";
        }
    }

    void close() {
        MessageEndpoint last = endpoint;
        endpoint = null;
        try {
            if (last != null) {
                pool.onEndpoints(-1);
                last.release();
            }
        } finally {
            closeSession();
        }
    }

    private void closeSession() {
        try {
            session.close();
        } catch (JMSException e) {
            LOG.debug("could not close a session of a message-driven bean", e);
        }
    }
}
