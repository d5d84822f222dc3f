package io.corduroy.ra.outbound;

import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.resource.spi.ConnectionDefinition;

/** One pool of connections that is looked up as a {@link QueueConnectionFactory}. */
@ConnectionDefinition(
        connectionFactory = QueueConnectionFactory.class,
        connectionFactoryImpl = PooledConnectionFactory.class,
        connection = QueueConnection.class,
        connectionImpl = PooledConnection.class)
public final class QueueManagedConnectionFactory extends CorduroyManagedConnectionFactory {
    private static final long serialVersionUID = 1L;

    /** Called by the application server. */
    public QueueManagedConnectionFactory() {}
}
