package io.corduroy.ra.outbound;

import io.corduroy.ra.CorduroyResourceAdapter;
import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.LazyAssociatableConnectionManager;
import jakarta.resource.spi.LazyEnlistableConnectionManager;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The server's connection manager for one user, including lazy enlistment and association. */
record ServerPool(ConnectionManager manager, CorduroyManagedConnectionFactory configuration, SessionRequest request) {

    /** Servers whose lazy mode loses messages (WildFly) or hides leaks (TomEE); see decisions/0003. */
    private static final List<String> EAGER_SERVERS =
            List.of("org.jboss.jca.", "org.apache.geronimo.connector.", "org.apache.openejb.");

    private static final Set<Integer> COMPLETED = Set.of(Status.STATUS_COMMITTED, Status.STATUS_ROLLEDBACK);
    private static final String NO_SESSION = "cannot allocate a connection from the server's pool";

    /** Whether this manager's server gets {@link LazySession}s. */
    static boolean takesLazySessions(ConnectionManager manager) {
        boolean offered = manager instanceof LazyEnlistableConnectionManager
                || manager instanceof LazyAssociatableConnectionManager;
        return offered && !isEager(manager);
    }

    private static boolean isEager(ConnectionManager manager) {
        return EAGER_SERVERS.stream().anyMatch(manager.getClass().getName()::startsWith);
    }

    /** Present if the adapter, not the server, carries handles from one transaction to the next. */
    Optional<TransactionFollower> followerFor(SessionLease lease) {
        return registry().map(registry -> new TransactionFollower(registry, lease));
    }

    /** TomEE's is also its transaction manager. */
    private Optional<TransactionSynchronizationRegistry> registry() {
        return isEager(manager) && configuration.getResourceAdapter() instanceof CorduroyResourceAdapter adapter
                ? adapter.transactions()
                : Optional.empty();
    }

    /** Allocates a session and returns the server's handle. */
    Object allocate() throws JMSException {
        TransactionSynchronizationRegistry registry = registry().orElse(null);
        Suspension completed = registry instanceof TransactionManager transactions
                        && COMPLETED.contains(registry.getTransactionStatus())
                ? Suspension.by(transactions)
                : null;
        try (completed) {
            return manager.allocateConnection(configuration, request);
        } catch (ResourceException e) {
            throw ExceptionMapper.of(NO_SESSION, e);
        }
    }

    /** Fails if the broker refuses the login. Borrows a session for that, unless the pool has one with the same login. */
    void logIn() throws JMSException {
        if (!configuration.isLoggedIn(request)) {
            SessionLease.of(allocate()).close();
        }
    }

    /** Requests a session for a dissociated handle. */
    void associate(Object handle) throws JMSException {
        if (manager instanceof LazyAssociatableConnectionManager lazy) {
            try {
                lazy.associateConnection(handle, configuration, request);
            } catch (ResourceException e) {
                throw ExceptionMapper.of(NO_SESSION, e);
            }
        }
    }

    /** Notifies the server that a dissociated handle was closed. */
    void onClosedWithoutSession(Object handle) {
        if (manager instanceof LazyAssociatableConnectionManager lazy) {
            lazy.inactiveConnectionClosed(handle, configuration);
        }
    }

    /** Enlists a lazy session in the caller's transaction, if any, before a send or receive. */
    void enlist(ManagedSession session) throws JMSException {
        if (session instanceof LazySession
                && !session.isInTransaction()
                && configuration.getTransactionSupport() != TransactionSupportLevel.NoTransaction
                && manager instanceof LazyEnlistableConnectionManager lazy) {
            try {
                lazy.lazyEnlist(session);
            } catch (ResourceException e) {
                throw ExceptionMapper.of("cannot enlist the session in the transaction", e);
            }
        }
    }
}
