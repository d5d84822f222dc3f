package io.corduroy.ra.inbound;

import io.corduroy.ra.BrokerAccess;
import io.corduroy.ra.EndpointSpec;
import io.corduroy.ra.operation.LastFailure;
import io.corduroy.ra.operation.MessageDrivenBeanMXBean;
import io.corduroy.ra.operation.Shown;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnection;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkException;
import jakarta.resource.spi.work.WorkManager;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers messages to one message-driven bean between activation and deactivation. When the client gives up on a
 * connection, it opens another, so the bean need not be redeployed. Thread-safe.
 */
public final class EndpointActivation implements MessageDrivenBeanMXBean, EndpointSpec.Endpoint {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointActivation.class);

    private final CorduroyActivationSpec spec;
    private final BeanSettings bean;
    private final EndpointConnector connector;
    private final BrokerAccess access;
    private final MessageEndpointFactory endpoints;
    private final ServerThreads threads;
    /** The activating thread's class loader, for JNDI lookups. */
    private final ClassLoader application = Thread.currentThread().getContextClassLoader();

    /** Only hands tasks to the server's threads. The server's own timer would stall when the wall clock is set back. */
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "corduroy-bean-timer");
        thread.setDaemon(true);
        return thread;
    });

    private final DeliveryCounters deliveries = new DeliveryCounters();

    // Guarded by this
    private boolean stopped;
    private boolean paused;
    private boolean connecting;
    private @Nullable ConnectedEndpoint service;
    /** A connection that was lost before its service was installed. */
    private @Nullable XAConnection lostEarly;

    private String disconnectedSince = LastFailure.now();
    private int failures;
    /** Why the last attempt failed, without numbers, which may differ each time. */
    private String lastCause = "";

    private @Nullable Future<?> nextAttempt;
    private @Nullable Shown shown;

    /**
     * Creates the activation of one bean.
     *
     * @param defaults the connection properties that apply unless the bean sets them
     */
    public EndpointActivation(
            CorduroyActivationSpec spec, BrokerAccess defaults, MessageEndpointFactory endpoints, WorkManager threads) {
        this.spec = spec;
        this.access = spec.access().or(defaults);
        this.bean = new BeanSettings(spec, endpoints);
        this.connector = new EndpointConnector(bean, access);
        this.endpoints = endpoints;
        this.threads = new ServerThreads(threads);
    }

    // Connecting

    /** Starts connecting and returns at once, because the broker may start later than the bean. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the task logs its failures, and ends with the timer
    public void start() {
        bean.warnings.forEach(warning -> LOG.warn("activation property {}: {}", warning, bean));
        synchronized (this) {
            shown = Shown.as("MessageDrivenBean", BeanIdentity.name(endpoints).orElseGet(bean::toString), this);
        }
        connectSoon();
        int idleMs = spec.getSessionIdleMs();
        timer.scheduleWithFixedDelay(this::closeIdle, idleMs, idleMs, TimeUnit.MILLISECONDS);
    }

    private void connectSoon() {
        synchronized (this) {
            if (stopped || paused || connecting || service != null) {
                return;
            }
            connecting = true;
        }
        try {
            threads.run(this::connect);
        } catch (WorkException | RuntimeException | Error e) {
            onFailed(e);
        }
    }

    private void connect() {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try {
            connectOrFail();
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    private void connectOrFail() {
        try {
            ConnectedEndpoint begun = connector.connect(endpoints, threads, deliveries, this::onLost);
            boolean served;
            synchronized (this) {
                connecting = false;
                served = !stopped && !paused && begun.connection() != lostEarly;
                lostEarly = null;
                if (served) {
                    service = begun;
                    failures = 0;
                }
            }
            if (served) {
                startDelivery(begun.connection());
            } else {
                begun.end(spec.getStopTimeoutMs());
                connectLater(); // unless it is stopped or paused
            }
        } catch (JMSException | NamingException | ResourceException | RuntimeException | Error e) {
            onFailed(e);
        }
    }

    /** Last, so that a bean which was deactivated while it connected gets no message. */
    private void startDelivery(XAConnection connection) {
        try {
            connection.start();
        } catch (JMSException e) {
            onLost(connection, e);
        }
    }

    // Connection loss

    private void onLost(XAConnection which, JMSException why) {
        ConnectedEndpoint lost;
        synchronized (this) {
            lost = service;
            if (lost == null || lost.connection() != which) {
                lostEarly = which;
                return;
            }
            leave();
        }
        deliveries.lastFailure.set(why);
        LOG.warn("message-driven bean lost its connection; reconnecting: {}: {}", bean, why.getMessage());
        try {
            lost.end(spec.getStopTimeoutMs());
        } finally {
            connectLater();
        }
    }

    private void onFailed(Throwable why) {
        boolean first;
        deliveries.lastFailure.set(why);
        synchronized (this) {
            connecting = false;
            if (stopped || paused) {
                return;
            }
            failures++;
            String cause = why.toString().replaceAll("\\d", "");
            first = failures == 1 || !cause.equals(lastCause);
            lastCause = cause;
            if (spec.getReconnectAttempts() >= 0 && failures > spec.getReconnectAttempts()) {
                LOG.error(
                        "message-driven bean has used up its reconnectAttempts; fix the cause and call resume() on its MBean: {}",
                        bean,
                        why);
                return;
            }
        }
        if (first) {
            LOG.warn(
                    "message-driven bean cannot connect; retrying every {} ms: {}: {}",
                    spec.getReconnectIntervalMs(),
                    bean,
                    why.toString());
        } else {
            LOG.debug("message-driven bean still cannot connect: {}", bean, why);
        }
        connectLater();
    }

    private synchronized void connectLater() {
        if (!stopped) {
            if (nextAttempt != null) {
                nextAttempt.cancel(false);
            }
            nextAttempt = timer.schedule(this::connectSoon, spec.getReconnectIntervalMs(), TimeUnit.MILLISECONDS);
        }
    }

    // Idle sessions

    private void closeIdle() {
        ConnectedEndpoint present;
        synchronized (this) {
            present = service;
        }
        if (present == null) {
            return;
        }
        try {
            threads.run(() -> present.pool().closeIdle(spec.getSessionIdleMs()));
        } catch (WorkException | RuntimeException | Error e) { // an exception would end the repetition
            LOG.debug("could not schedule the closing of idle sessions; retrying later: {}", bean, e);
        }
    }

    // Stopping

    /** Stops delivery, waits for the messages in progress and releases the prefetched ones. */
    @Override
    public void stop() {
        ConnectedEndpoint last;
        synchronized (this) {
            stopped = true;
            last = leave();
            timer.shutdownNow();
            if (shown != null) {
                shown.close();
            }
        }
        if (last != null) {
            Undeployment.deactivating(() -> last.end(spec.getStopTimeoutMs()));
            LOG.info("message-driven bean deactivated: {}", bean);
        }
    }

    private synchronized @Nullable ConnectedEndpoint leave() {
        ConnectedEndpoint last = service;
        if (last != null) {
            service = null;
            disconnectedSince = LastFailure.now();
        }
        return last;
    }

    // JMX operations

    @Override
    public void pause() {
        ConnectedEndpoint last;
        synchronized (this) {
            paused = true;
            last = leave();
        }
        LOG.info("message-driven bean paused: {}", bean);
        if (last != null) {
            last.end(spec.getStopTimeoutMs());
        }
    }

    @Override
    public void resume() {
        synchronized (this) {
            paused = false;
            failures = 0;
        }
        LOG.info("message-driven bean resumed: {}", bean);
        connectSoon();
    }

    @Override
    public synchronized boolean isPaused() {
        return paused;
    }

    @Override
    public synchronized boolean isConnected() {
        return service != null;
    }

    @Override
    public synchronized String getDisconnectedSince() {
        return service == null ? disconnectedSince : "";
    }

    @Override
    public String getBroker() {
        return access.broker();
    }

    @Override
    public String getDestination() {
        return bean.toString();
    }

    @Override
    public synchronized boolean isFailing() {
        return service != null && service.pool().isFailing();
    }

    @Override
    public synchronized int getSessionsOpen() {
        return service == null ? 0 : service.pool().openCount();
    }

    @Override
    public synchronized int getSessionsBusy() {
        return service == null ? 0 : service.pool().busyCount();
    }

    @Override
    public int getSessionsLimit() {
        return bean.maxSessions;
    }

    @Override
    public long getMessagesDelivered() {
        return deliveries.delivered.get();
    }

    @Override
    public long getMessagesFailed() {
        return deliveries.failed.get();
    }

    @Override
    public long getMessagesGivenBack() {
        return deliveries.released.get();
    }

    @Override
    public String getLastFailure() {
        return deliveries.lastFailure.toString();
    }
}
