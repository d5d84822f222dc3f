package io.corduroy.ra.outbound;

import io.corduroy.ra.BrokerAccess;
import jakarta.jms.JMSException;
import jakarta.jms.XAConnectionFactory;
import jakarta.resource.spi.DissociatableManagedConnection;
import jakarta.resource.spi.LazyEnlistableManagedConnection;

/**
 * A pooled session that the server takes into a transaction when an application does something with it, and may take away from an
 * application that does nothing (Jakarta Connectors 2.1, 7.16). To have its interfaces is a promise to ask the {@link ServerPool}.
 */
final class LazySession extends ManagedSession
        implements LazyEnlistableManagedConnection, DissociatableManagedConnection {

    LazySession(BrokerAccess access, XAConnectionFactory factory, PoolFigures figures) throws JMSException {
        super(access, factory, figures);
    }
}
