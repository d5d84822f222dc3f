package io.corduroy.ra;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.embedded.EmbeddedNodes;
import io.corduroy.ra.operation.ResourceAdapterMXBean;
import io.corduroy.ra.operation.Shown;
import jakarta.jms.JMSException;
import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.AuthenticationMechanism;
import jakarta.resource.spi.BootstrapContext;
import jakarta.resource.spi.Connector;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterInternalException;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.resource.spi.work.WorkManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The resource adapter, which holds the defaults for all connection factories and message-driven beans. The annotations
 * on the adapter's beans duplicate {@code ra.xml} for servers that read them; WildFly needs the file.
 */
@Connector(
        description = "Corduroy connection factories and message delivery to message-driven beans",
        displayName = "Corduroy",
        vendorName = "Corduroy",
        eisType = "Jakarta Messaging 3.1 provider",
        authMechanisms = @AuthenticationMechanism,
        transactionSupport = TransactionSupportLevel.XATransaction)
public final class CorduroyResourceAdapter extends BrokerProperties implements ResourceAdapter {
    private static final long serialVersionUID = 1L;

    private static final Logger LOG = LoggerFactory.getLogger(CorduroyResourceAdapter.class);

    private transient volatile @Nullable Server server;
    private transient Optional<EmbeddedNodes.Handle> embedded = Optional.empty();
    private final transient Map<Key, EndpointSpec.Endpoint> activations = new LinkedHashMap<>(); // guarded by itself
    private final transient Map<BrokerAccess, RecoveryResource> recovering = new LinkedHashMap<>(); // guarded by itself
    private final transient List<Shown> shown = new ArrayList<>(); // guarded by itself

    /** The server's services, available between start and stop. */
    private record Server(BootstrapContext context, WorkManager threads) {}

    /** Identifies an activation by identity, because servers need not implement {@code equals} on their factories. */
    private record Key(MessageEndpointFactory endpoints, ActivationSpec spec) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && key.endpoints == endpoints && key.spec == spec;
        }

        @Override
        public int hashCode() {
            return System.identityHashCode(endpoints) + 31 * System.identityHashCode(spec);
        }
    }

    /** Called by the application server. */
    public CorduroyResourceAdapter() {}

    // Configuration

    /** The connection properties set on the adapter. */
    public BrokerAccess access() {
        return said(null);
    }

    // Lifecycle

    /** Starts the adapter. An embedded broker runs until {@link #stop()}, even without connections. */
    @Override
    public void start(BootstrapContext context) throws ResourceAdapterInternalException {
        try {
            server = new Server(context, context.getWorkManager());
            embedded = access().factory().shareEmbedded();
        } catch (IllegalArgumentException | JMSException e) {
            stop();
            throw new ResourceAdapterInternalException("the resource adapter cannot start: " + e.getMessage(), e);
        }
        show("ResourceAdapter", access().broker(), new Metrics());
        LOG.info("resource adapter started: {}", access());
    }

    @Override
    public void stop() {
        List<EndpointSpec.Endpoint> left;
        synchronized (activations) {
            left = new ArrayList<>(activations.values());
            activations.clear();
        }
        left.forEach(EndpointSpec.Endpoint::stop);
        List<RecoveryResource> open;
        synchronized (recovering) {
            open = new ArrayList<>(recovering.values());
            recovering.clear();
        }
        open.forEach(RecoveryResource::close);
        JtsRecovery.onAdapterStopped();
        embedded.ifPresent(EmbeddedNodes.Handle::close);
        embedded = Optional.empty();
        synchronized (shown) {
            server = null;
            shown.forEach(Shown::close);
            shown.clear();
        }
        LOG.info("resource adapter stopped");
    }

    /** The server's transaction registry, if it has one and the adapter is started. */
    public Optional<TransactionSynchronizationRegistry> transactions() {
        return Optional.ofNullable(server).map(present -> present.context().getTransactionSynchronizationRegistry());
    }

    // JMX

    /** Registers an MXBean until the adapter stops. Does nothing unless it is started. */
    public void show(String type, String name, Object bean) {
        synchronized (shown) {
            if (server != null) {
                shown.add(Shown.as(type, name, bean));
            }
        }
    }

    private final class Metrics implements ResourceAdapterMXBean {
        @Override
        public String getBroker() {
            return access().broker();
        }

        @Override
        public String getVersion() {
            try {
                return CorduroyXAConnectionFactory.metaData().getProviderVersion();
            } catch (JMSException e) {
                throw new IllegalStateException("cannot read the provider version", e);
            }
        }

        @Override
        public int getBeansActive() {
            synchronized (activations) {
                return activations.size();
            }
        }
    }

    // Message-driven beans

    @Override
    public void endpointActivation(MessageEndpointFactory endpoints, ActivationSpec spec) throws ResourceException {
        Server present = server;
        if (present == null) {
            throw new jakarta.resource.spi.IllegalStateException("the resource adapter is not started");
        }
        if (!(spec instanceof EndpointSpec ours)) {
            throw new NotSupportedException("the activation spec belongs to another resource adapter: " + spec);
        }
        ours.validate(endpoints);
        EndpointSpec.Endpoint activation = ours.createEndpoint(access(), endpoints, present.threads());
        synchronized (activations) {
            activations.put(new Key(endpoints, spec), activation);
        }
        activation.start();
    }

    @Override
    public void endpointDeactivation(MessageEndpointFactory endpoints, ActivationSpec spec) {
        EndpointSpec.Endpoint activation;
        synchronized (activations) {
            activation = activations.remove(new Key(endpoints, spec));
        }
        if (activation != null) {
            activation.stop();
        }
    }

    // Recovery

    /** One resource per broker and user, with which the transaction manager recovers prepared branches. */
    @Override
    public XAResource[] getXAResources(ActivationSpec[] specs) {
        Set<BrokerAccess> brokers = new LinkedHashSet<>();
        for (ActivationSpec spec : specs) {
            if (spec instanceof EndpointSpec ours) {
                BrokerAccess access = ours.access().or(access());
                brokers.add(new BrokerAccess(access.url(), access.user(), access.password(), null));
            }
        }
        synchronized (recovering) {
            return brokers.stream()
                    .map(access -> recovering.computeIfAbsent(access, its -> new RecoveryResource(its::factory)))
                    .toArray(XAResource[]::new);
        }
    }

    // Equality and serialization

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CorduroyResourceAdapter adapter && access().equals(adapter.access());
    }

    @Override
    public int hashCode() {
        return access().hashCode();
    }

    private Object readResolve() {
        CorduroyResourceAdapter fresh = new CorduroyResourceAdapter();
        fresh.setUrl(getUrl());
        fresh.setUser(getUser());
        fresh.setPassword(getPassword());
        return fresh;
    }
}
