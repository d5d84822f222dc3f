package io.corduroy.ra.inbound;

import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import jakarta.jms.ServerSession;
import jakarta.jms.Session;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpoint;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings one message at a time to a bean, on a thread of the server. Around it the server begins and ends a transaction if the bean wants
 * one, and takes the session into it, so that the message is consumed if and only if the bean's work is committed.
 */
final class EndpointSession implements ServerSession, MessageListener {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointSession.class);

    private final EndpointPool pool;
    private final Session session;
    private final @Nullable BeanResource resource;
    private final MessageEndpointFactory endpoints;
    private final ServerThreads threads;
    private final Deliveries deliveries;
    private @Nullable MessageEndpoint endpoint;

    /** When the server was told to bring the present message. */
    private long begunNs;
    /** What the bean got, if it got it. */
    private @Nullable Message message;

    private boolean failed;

    /** @param resource null if the bean's work is in no transaction */
    EndpointSession(
            EndpointPool pool,
            Session session,
            @Nullable BeanResource resource,
            MessageEndpointFactory endpoints,
            ServerThreads threads,
            Deliveries deliveries)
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
        begunNs = System.nanoTime();
        message = null;
        failed = false;
        try {
            threads.run(this::deliver);
        } catch (WorkException e) {
            LOG.warn("the server's work manager rejected a delivery; the message will be redelivered", e);
            close(); // the message goes back
            pool.onFailure(begunNs, null);
            pool.onDone(null);
        }
    }

    // On a thread of the server

    private void deliver() {
        boolean reusable = false;
        try {
            MessageEndpoint bean = endpoint;
            if (bean == null) {
                bean = endpoints.createEndpoint(resource);
                endpoint = bean;
            }
            bean.beforeDelivery(EndpointPool.ON_MESSAGE);
            try {
                session.run();
            } finally {
                bean.afterDelivery();
            }
            reusable = true;
        } catch (ResourceException | NoSuchMethodException | RuntimeException | Error e) {
            LOG.warn(
                    "could not deliver a message or complete its transaction; it will be redelivered unless the transaction committed",
                    e);
            deliveries.lastFailure.set(e);
        } finally {
            if (!reusable) {
                close(); // what is left in it goes back
            }
            judge(reusable);
            pool.onDone(reusable ? this : null);
        }
    }

    @Override
    public void onMessage(Message present) {
        if (!(endpoint instanceof MessageListener bean)) {
            throw new IllegalStateException("the server's endpoint is not a MessageListener: " + endpoint);
        }
        deliveries.delivered.incrementAndGet();
        message = present;
        try {
            bean.onMessage(present);
        } catch (RuntimeException | Error e) {
            failed = true;
            deliveries.onFailed(e);
            if (resource == null || !resource.fail()) {
                deliveries.givenBack.incrementAndGet();
                throw e; // the client gives the message back
            }
            LOG.debug("message-driven bean failed; its transaction is rolled back", e);
        }
    }

    private void judge(boolean ended) {
        Message present = message;
        message = null;
        if (ended && present == null) {
            return; // the message was taken back unseen, as what follows one that failed
        }
        if (!ended || failed || (resource != null && resource.wasRolledBack())) {
            pool.onFailure(begunNs, idOf(present));
        } else {
            pool.onSuccess();
        }
    }

    private static @Nullable String idOf(@Nullable Message message) {
        try {
            return message == null ? null : message.getJMSMessageID();
        } catch (JMSException e) {
            LOG.debug("could not read a message's ID", e);
            return null;
        }
    }

    void close() {
        MessageEndpoint last = endpoint;
        endpoint = null;
        if (last != null) {
            last.release();
        }
        try {
            session.close();
        } catch (JMSException e) {
            LOG.debug("could not close a session of a message-driven bean", e);
        }
    }
}
