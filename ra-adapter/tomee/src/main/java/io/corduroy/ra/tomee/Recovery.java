package io.corduroy.ra.tomee;

import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.ResourceAdapter;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import java.sql.SQLException;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import org.apache.geronimo.connector.outbound.AbstractConnectionManager;
import org.apache.geronimo.transaction.manager.NamedXAResource;
import org.apache.geronimo.transaction.manager.NamedXAResourceFactory;
import org.apache.geronimo.transaction.manager.RecoverableTransactionManager;
import org.apache.geronimo.transaction.manager.WrapperNamedXAResource;
import org.apache.openejb.assembler.classic.event.ResourceCreated;
import org.apache.openejb.core.ConnectorReference;
import org.apache.openejb.core.mdb.InboundRecovery;
import org.apache.openejb.loader.SystemInstance;
import org.apache.openejb.observer.Observes;

/**
 * Enables XA recovery in TomEE, as a {@code Service} in {@code tomee.xml}. TomEE writes a transaction log and its
 * transaction manager can recover, but TomEE never registers the resources with it.
 */
public final class Recovery implements InboundRecovery {

    /** Called by TomEE before it creates any resource. */
    public Recovery() {
        SystemInstance.get().setComponent(InboundRecovery.class, this);
    }

    /**
     * Recovers a connection factory, which the log names by its id, or a database, whose pool needs its id as JdbcUrl.
     */
    public void onResource(@Observes ResourceCreated event) {
        Object resource = event.getResource();
        if (resource instanceof ConnectorReference connector
                && connector.getConnectionManager() instanceof AbstractConnectionManager pool) {
            pool.doRecovery();
        } else if (resource instanceof XADataSource database) {
            ask(new Database(event.getName(), database));
        }
    }

    /** Recovers the broker of a message-driven bean, which the log names by the bean's container. */
    @Override
    public void recover(ResourceAdapter adapter, ActivationSpec spec, String container) {
        ask(new Inbound(container, adapter, spec));
    }

    /** Recovers now, and retries on failure. Transactions of the current run are not touched. */
    private static void ask(NamedXAResourceFactory resource) {
        TransactionManager transactions = SystemInstance.get().getComponent(TransactionManager.class);
        ((RecoverableTransactionManager) transactions).registerNamedXAResourceFactory(resource);
    }

    private static SystemException cannotAsk(String name, Exception why) {
        SystemException failure =
                new SystemException("cannot list the prepared transactions of " + name + ": " + why.getMessage());
        failure.initCause(why);
        return failure;
    }

    private record Inbound(String name, ResourceAdapter adapter, ActivationSpec spec)
            implements NamedXAResourceFactory {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public NamedXAResource getNamedXAResource() throws SystemException {
            try {
                return new WrapperNamedXAResource(adapter.getXAResources(new ActivationSpec[] {spec})[0], name);
            } catch (ResourceException e) {
                throw cannotAsk(name, e);
            }
        }

        @Override
        public void returnNamedXAResource(NamedXAResource resource) {} // the adapter owns it
    }

    private record Database(String name, XADataSource source) implements NamedXAResourceFactory {
        @Override
        public String getName() {
            return name;
        }

        @Override
        public NamedXAResource getNamedXAResource() throws SystemException {
            try {
                return new Connected(source.getXAConnection(), name);
            } catch (SQLException e) {
                throw cannotAsk(name, e);
            }
        }

        @Override
        public void returnNamedXAResource(NamedXAResource resource) {
            try {
                ((Connected) resource).connection.close();
            } catch (SQLException e) {
                // recovery is already done
            }
        }
    }

    private static final class Connected extends WrapperNamedXAResource {
        private final XAConnection connection;

        Connected(XAConnection connection, String name) throws SQLException {
            super(connection.getXAResource(), name);
            this.connection = connection;
        }
    }
}
