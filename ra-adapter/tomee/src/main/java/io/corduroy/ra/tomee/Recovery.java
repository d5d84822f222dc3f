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
 * Lets TomEE end what a crash of it has left prepared, as a {@code Service} of its {@code tomee.xml}. TomEE writes the log that is needed for
 * that, and its transaction manager knows how; but nothing in TomEE tells it of the resources that it has to ask.
 */
public final class Recovery implements InboundRecovery {

    /** As TomEE makes it, before everything else. */
    public Recovery() {
        SystemInstance.get().setComponent(InboundRecovery.class, this);
    }

    /** Asks the broker of a connection factory, which the log knows by its id, or a database, whose pool must have its id as JdbcUrl. */
    public void onResource(@Observes ResourceCreated event) {
        Object resource = event.getResource();
        if (resource instanceof ConnectorReference connector
                && connector.getConnectionManager() instanceof AbstractConnectionManager pool) {
            pool.doRecovery();
        } else if (resource instanceof XADataSource database) {
            ask(new Database(event.getName(), database));
        }
    }

    /** Asks the broker of a message-driven bean, which the log knows by the bean's container. */
    @Override
    public void recover(ResourceAdapter adapter, ActivationSpec spec, String container) {
        ask(new Inbound(container, adapter, spec));
    }

    /** At once, and again later if that fails; transactions of this run are left alone. */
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
        public void returnNamedXAResource(NamedXAResource resource) {} // the adapter's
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
                // it has done what it had to do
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
