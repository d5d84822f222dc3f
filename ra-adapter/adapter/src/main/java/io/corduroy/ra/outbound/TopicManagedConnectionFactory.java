package io.corduroy.ra.outbound;

import jakarta.jms.TopicConnection;
import jakarta.jms.TopicConnectionFactory;
import jakarta.resource.spi.ConnectionDefinition;

/** One pool of connections that is looked up as a {@link TopicConnectionFactory}. */
@ConnectionDefinition(
        connectionFactory = TopicConnectionFactory.class,
        connectionFactoryImpl = PooledConnectionFactory.class,
        connection = TopicConnection.class,
        connectionImpl = PooledConnection.class)
public final class TopicManagedConnectionFactory extends CorduroyManagedConnectionFactory {
    private static final long serialVersionUID = 1L;

    /** Called by the application server. */
    public TopicManagedConnectionFactory() {}
}
