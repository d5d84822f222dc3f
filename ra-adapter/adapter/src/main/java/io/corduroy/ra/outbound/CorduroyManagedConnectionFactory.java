package io.corduroy.ra.outbound;

import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.value.BooleanText;
import io.corduroy.ra.BrokerAccess;
import io.corduroy.ra.BrokerProperties;
import io.corduroy.ra.CorduroyResourceAdapter;
import io.corduroy.ra.JtsRecovery;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.XAConnectionFactory;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConfigProperty;
import jakarta.resource.spi.ConnectionDefinition;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.ConnectionRequestInfo;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.ManagedConnection;
import jakarta.resource.spi.ManagedConnectionFactory;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.resource.spi.ResourceAdapterAssociation;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import jakarta.resource.spi.ValidatingManagedConnectionFactory;
import jakarta.resource.spi.security.PasswordCredential;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.Subject;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one connection pool. Unset properties default to the resource adapter's. Its connection
 * factories serve both messaging domains; the subclasses only declare other interfaces to the server.
 */
@ConnectionDefinition(
        connectionFactory = ConnectionFactory.class,
        connectionFactoryImpl = PooledConnectionFactory.class,
        connection = Connection.class,
        connectionImpl = PooledConnection.class)
public class CorduroyManagedConnectionFactory extends BrokerProperties
        implements ManagedConnectionFactory, ValidatingManagedConnectionFactory, ResourceAdapterAssociation {
    private static final long serialVersionUID = 1L;

    private static final String LOCAL_TRANSACTIONS_PROPERTY = "corduroy.allow-local-transactions";

    private static final int MAX_FACTORIES = 64;

    /** WildFly recovers a pool only with a user and a password. This value of both stands for the configured login. */
    private static final String RECOVERY = "recovery";

    private @Nullable String clientId;
    private @Nullable String transactionSupportLevel;
    private @Nullable String allowLocalTransactions;
    private @Nullable CorduroyResourceAdapter adapter;
    private transient @Nullable PrintWriter logWriter;
    private transient @Nullable PoolMetrics metrics; // guarded by this
    private transient @Nullable Map<BrokerAccess, CorduroyXAConnectionFactory> factories; // guarded by this
    private transient volatile @Nullable Container container;
    private transient volatile boolean lazy;

    /** Called by the application server. */
    public CorduroyManagedConnectionFactory() {}

    // Configuration

    /** The JMS client identifier: the pool's connections share it, and no other client may have it. */
    public @Nullable String getClientId() {
        return clientId;
    }

    /** Sets the JMS client identifier. */
    @ConfigProperty
    public void setClientId(@Nullable String newClientId) {
        clientId = newClientId;
    }

    /** Alias of {@link #getUser}: GlassFish passes the user of a {@code JMSConnectionFactoryDefinition} under this name. */
    public @Nullable String getUserName() {
        return getUser();
    }

    /** Sets the user name. Null and the empty string, which servers pass for an unset alias, leave it unchanged. */
    @ConfigProperty
    public void setUserName(@Nullable String newUser) {
        if (newUser != null && !newUser.isEmpty()) {
            setUser(newUser);
        }
    }

    /** {@code NoTransaction} keeps sessions out of XA transactions; {@code XATransaction} or null leaves it to the pool. */
    public @Nullable String getTransactionSupportLevel() {
        return transactionSupportLevel;
    }

    /** Sets {@link #getTransactionSupportLevel}. */
    @ConfigProperty
    public void setTransactionSupportLevel(@Nullable String newLevel) {
        transactionSupportLevel = newLevel;
    }

    /**
     * The parsed {@link #getTransactionSupportLevel}. This class must not implement {@code
     * TransactionSupport}: servers would use the result instead of every pool's configured level.
     *
     * @throws IllegalArgumentException if the configured level is unknown
     */
    public TransactionSupportLevel getTransactionSupport() {
        String name = transactionSupportLevel;
        if (name == null || name.isBlank()) {
            return TransactionSupportLevel.XATransaction;
        }
        return Stream.of(TransactionSupportLevel.XATransaction, TransactionSupportLevel.NoTransaction)
                .filter(level -> level.name().equalsIgnoreCase(name.strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("transactionSupportLevel is \"" + name
                        + "\", expected XATransaction or NoTransaction; set LocalTransaction on the pool"));
    }

    /**
     * {@code true} lets sessions outside JTA be transacted or acknowledged by the client, and {@code false} ignores those modes. Null
     * selects the system property {@code corduroy.allow-local-transactions}; without either, such a session sends at once and cannot receive.
     */
    public @Nullable String getAllowLocalTransactions() {
        return allowLocalTransactions;
    }

    /** Sets {@link #getAllowLocalTransactions}. */
    @ConfigProperty
    public void setAllowLocalTransactions(@Nullable String allowed) {
        allowLocalTransactions = allowed;
    }

    /** The parsed {@link #getAllowLocalTransactions}; empty if it is not configured. */
    Optional<Boolean> localTransactions() {
        String own = allowLocalTransactions;
        String text = own == null || own.isBlank() ? System.getProperty(LOCAL_TRANSACTIONS_PROPERTY, "") : own;
        return text.isBlank() ? Optional.empty() : Optional.of(BooleanText.require("allowLocalTransactions", text));
    }

    /** Refuses a receive that would ignore its session's mode, unless the configuration asks for that. */
    void requireModeIgnorable() throws jakarta.jms.IllegalStateException {
        if (localTransactions().isEmpty()) {
            throw new jakarta.jms.IllegalStateException(
                    "cannot receive: the session is outside JTA and asks for a local transaction or client acknowledgment, but would"
                            + " acknowledge at once; set allowLocalTransactions=true on the connection factory, or the system property "
                            + LOCAL_TRANSACTIONS_PROPERTY
                            + "=true, or set it to false if the application never commits or acknowledges");
        }
    }

    @Override
    public @Nullable ResourceAdapter getResourceAdapter() {
        return adapter;
    }

    @Override
    public void setResourceAdapter(ResourceAdapter newAdapter) throws ResourceException {
        if (!(newAdapter instanceof CorduroyResourceAdapter ours)) {
            throw new InvalidPropertyException("expected Corduroy's resource adapter, but got " + newAdapter);
        }
        adapter = ours;
    }

    /** The default URL and credentials of this pool. */
    public BrokerAccess access() {
        BrokerAccess own = said(clientId);
        CorduroyResourceAdapter present = adapter;
        return present == null ? own : own.or(present.access());
    }

    /** The pool's MXBean. It stays registered until the adapter stops, because a pool has no shutdown callback. */
    private synchronized PoolMetrics metrics() {
        PoolMetrics present = metrics;
        if (present == null) {
            String broker = access().broker();
            present = new PoolMetrics(broker, new LeakDetector(System::nanoTime));
            metrics = present;
            if (adapter != null) {
                adapter.show("ConnectionFactory", broker, present);
            }
        }
        return present;
    }

    // Connection factories

    @Override
    public Object createConnectionFactory(ConnectionManager pool) {
        metrics();
        lazy = ServerPool.takesLazySessions(pool);
        return new PooledConnectionFactory(this, pool);
    }

    /** Outside a server, returns a plain client factory without pooling or container restrictions. */
    @Override
    public CorduroyXAConnectionFactory createConnectionFactory() {
        return access().factory();
    }

    /** A process is either an application client or a server, so the first known result is cached. */
    boolean isInApplicationClient() {
        Container known = container;
        if (known == null || known == Container.UNKNOWN) {
            known = Container.ofCaller();
            if (known != Container.UNKNOWN) {
                container = known;
            }
        }
        return known == Container.APPLICATION_CLIENT;
    }

    /**
     * One factory for each login, because the connections of a factory share sockets. Pooled connections with a client identifier also
     * share their link, since only one client may have it. Others do not: {@code noLocal} tells connections apart by their link.
     */
    synchronized CorduroyXAConnectionFactory factoryFor(BrokerAccess access) {
        Map<BrokerAccess, CorduroyXAConnectionFactory> known = factories;
        if (known == null || known.size() > MAX_FACTORIES) {
            known = new HashMap<>();
            factories = known;
        }
        return known.computeIfAbsent(access, wanted -> {
            CorduroyXAConnectionFactory factory = wanted.factory();
            if (container != Container.APPLICATION_CLIENT
                    && !factory.getClientID().isEmpty()
                    && !factory.hasOption("sharedLink")) {
                factory.setSharedLink(true);
            }
            return factory;
        });
    }

    // Connections

    boolean isLoggedIn(SessionRequest request) {
        return metrics().isLoggedIn(access(null, request));
    }

    /** Resolves the credentials: from the server's subject, else from the application, else from the configuration. */
    private BrokerAccess access(@Nullable Subject subject, @Nullable ConnectionRequestInfo request) {
        if (subject != null) {
            for (PasswordCredential each : subject.getPrivateCredentials(PasswordCredential.class)) {
                String user = each.getUserName(); // GlassFish passes "" for no user
                if (equals(each.getManagedConnectionFactory()) && user != null && !user.isEmpty()) {
                    return new BrokerAccess(null, user, new String(each.getPassword()), null).or(access());
                }
            }
        }
        return request instanceof SessionRequest wanted
                ? new BrokerAccess(null, wanted.user(), wanted.password(), null).or(access())
                : access();
    }

    @Override
    public ManagedConnection createManagedConnection(@Nullable Subject subject, @Nullable ConnectionRequestInfo request)
            throws ResourceException {
        BrokerAccess access = access(subject, request);
        return request == null ? JtsRecovery.open(access, () -> connect(access, null)) : connect(access, request);
    }

    private ManagedConnection connect(BrokerAccess access, @Nullable ConnectionRequestInfo request)
            throws ResourceException {
        try {
            if (container == Container.APPLICATION_CLIENT) {
                return new ClientSignOn(access);
            }
            if (request == null && RECOVERY.equals(access.user()) && RECOVERY.equals(access.password())) {
                try {
                    return open(access());
                } catch (JMSSecurityException e) {
                    metrics().onFailed(e); // the broker may really have that user
                }
            }
            return open(access);
        } catch (JMSException e) {
            metrics().onFailed(e);
            throw ExceptionMapper.of(e);
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException("invalid connection factory configuration: " + e.getMessage(), e);
        }
    }

    private ManagedSession open(BrokerAccess access) throws JMSException {
        XAConnectionFactory factory = factoryFor(access);
        localTransactions(); // fails for an invalid value
        boolean detached = getTransactionSupport() == TransactionSupportLevel.NoTransaction;
        ManagedSession session =
                lazy ? new LazySession(access, factory, metrics()) : new ManagedSession(access, factory, metrics());
        if (detached) {
            session.detach();
        } else if (adapter != null) {
            adapter.transactions().ifPresent(session.resource::watch);
        }
        return session;
    }

    @Override
    public @Nullable ManagedConnection matchManagedConnections(
            @SuppressWarnings("rawtypes") Set candidates,
            @Nullable Subject subject,
            @Nullable ConnectionRequestInfo request) {
        BrokerAccess wanted = access(subject, request);
        for (Object each : candidates) {
            if (each instanceof ManagedSession session
                    && session.isUsable()
                    && session.access().equals(wanted)) {
                return session;
            }
            if (each instanceof ClientSignOn signOn && signOn.access().equals(wanted)) {
                return signOn;
            }
        }
        return null;
    }

    /** The connections that the client has given up on. */
    @Override
    @SuppressWarnings({"rawtypes", "unchecked"})
    public Set getInvalidConnections(Set connections) {
        Set<Object> invalid = new HashSet<>();
        for (Object each : connections) {
            if (each instanceof ManagedSession session && !session.isUsable()) {
                invalid.add(each);
            }
        }
        return invalid;
    }

    @Override
    public void setLogWriter(@Nullable PrintWriter writer) {
        logWriter = writer;
    }

    /** The writer that the server set. It is unused, because the adapter logs through SLF4J. */
    @Override
    public @Nullable PrintWriter getLogWriter() {
        return logWriter;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof CorduroyManagedConnectionFactory factory
                && factory.getClass() == getClass()
                && Objects.equals(factory.transactionSupportLevel, transactionSupportLevel)
                && Objects.equals(factory.allowLocalTransactions, allowLocalTransactions)
                && factory.access().equals(access());
    }

    @Override
    public int hashCode() {
        return Objects.hash(getClass(), access());
    }
}
