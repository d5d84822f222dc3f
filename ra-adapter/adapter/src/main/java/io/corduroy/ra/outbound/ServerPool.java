package io.corduroy.ra.outbound;

import jakarta.jms.JMSException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ConnectionManager;
import jakarta.resource.spi.LazyAssociatableConnectionManager;
import jakarta.resource.spi.LazyEnlistableConnectionManager;
import jakarta.resource.spi.TransactionSupport.TransactionSupportLevel;
import java.util.List;

/** The server's pool as sessions of one user come from it, and what some servers do only when a session is used. */
record ServerPool(ConnectionManager manager, CorduroyManagedConnectionFactory configuration, SessionRequest request) {

    /** Servers that offer to wait, and lose messages by it (WildFly) or sight of what nobody closes (TomEE): see decisions/0003. */
    private static final List<String> UNFIT =
            List.of("org.jboss.jca.", "org.apache.geronimo.connector.", "org.apache.openejb.");

    private static final String NO_SESSION = "cannot allocate a connection from the server's pool";

    /** Whether the server of this one is given {@link LazySession}s. */
    static boolean takesLazySessions(ConnectionManager manager) {
        boolean offered = manager instanceof LazyEnlistableConnectionManager
                || manager instanceof LazyAssociatableConnectionManager;
        return offered && UNFIT.stream().noneMatch(manager.getClass().getName()::startsWith);
    }

    /** The server's handle for a use of a session. */
    Object allocate() throws JMSException {
        try {
            return manager.allocateConnection(configuration, request);
        } catch (ResourceException e) {
            throw Failures.of(NO_SESSION, e);
        }
    }

    /** Fails if the broker refuses the login. Borrows a session for that, unless the pool has one with the same login. */
    void logIn() throws JMSException {
        if (!configuration.isLoggedIn(request)) {
            SessionUse.of(allocate()).close();
        }
    }

    /** Asks for another session for a use that has lost its own. */
    void associate(Object handle) throws JMSException {
        if (manager instanceof LazyAssociatableConnectionManager lazy) {
            try {
                lazy.associateConnection(handle, configuration, request);
            } catch (ResourceException e) {
                throw Failures.of(NO_SESSION, e);
            }
        }
    }

    /** A use has ended that had no session. */
    void onClosedWithoutSession(Object handle) {
        if (manager instanceof LazyAssociatableConnectionManager lazy) {
            lazy.inactiveConnectionClosed(handle, configuration);
        }
    }

    /** Something is going to be sent or received: if there is a transaction, the session has to be in it. */
    void enlist(ManagedSession session) throws JMSException {
        if (session instanceof LazySession
                && !session.isInTransaction()
                && configuration.getTransactionSupport() != TransactionSupportLevel.NoTransaction
                && manager instanceof LazyEnlistableConnectionManager lazy) {
            try {
                lazy.lazyEnlist(session);
            } catch (ResourceException e) {
                throw Failures.of("cannot enlist the session in the transaction", e);
            }
        }
    }
}
