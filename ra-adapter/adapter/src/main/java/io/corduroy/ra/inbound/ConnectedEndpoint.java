package io.corduroy.ra.inbound;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.url.UrlOption;
import io.corduroy.ra.BrokerAccess;
import io.corduroy.ra.outbound.PooledConnectionFactory;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connection, session pool and connection consumer of a connected message-driven bean. */
record ConnectedEndpoint(XAConnection connection, EndpointPool pool, ConnectionConsumer consumer) {

    private static final Logger LOG = LoggerFactory.getLogger(ConnectedEndpoint.class);
    private static final Set<String> IDENTITY = Set.of("user", "password", "clientID");

    /**
     * Connects and starts delivery.
     *
     * @param access the connection properties, unless a connection factory is looked up
     * @param onLost receives the connection and the cause when the client gives up on it
     */
    static ConnectedEndpoint begin(
            CorduroyActivationSpec spec,
            BrokerAccess access,
            MessageEndpointFactory endpoints,
            ServerThreads threads,
            DeliveryCounters deliveries,
            BiConsumer<XAConnection, JMSException> onLost)
            throws JMSException, NamingException, ResourceException {
        CorduroyDestination source = destination(spec);
        XAConnection connection = spec.applyOptions(factory(spec, access)).createXAConnection();
        try {
            EndpointPool pool = new EndpointPool(connection, spec, endpoints, threads, deliveries);
            ConnectionConsumer consumer = consume(spec, connection, source, pool);
            connection.setExceptionListener(why -> {
                if (!JmsExceptions.isGap(why)) { // the client logs a gap; reconnecting would make another
                    onLost.accept(connection, why);
                }
            });
            connection.start();
            return new ConnectedEndpoint(connection, pool, consumer);
        } catch (JMSException | ResourceException | RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    private static CorduroyDestination destination(CorduroyActivationSpec spec) throws JMSException, NamingException {
        String name = spec.getDestination();
        if (name != null) {
            return spec.isTopic() ? new CorduroyTopic(name) : new CorduroyQueue(name);
        }
        String jndiName = String.valueOf(spec.getDestinationLookup()); // validation requires one of the two
        Object found = lookUp(jndiName);
        if (found instanceof Destination destination) {
            return CorduroyDestination.ofOurs(destination);
        }
        throw new NamingException("destinationLookup: " + jndiName + " is not a queue or topic: " + found);
    }

    @SuppressWarnings("BanJNDI") // the deployer configures the name
    private static Object lookUp(String jndiName) throws NamingException {
        return InitialContext.doLookup(jndiName);
    }

    private static CorduroyXAConnectionFactory factory(CorduroyActivationSpec spec, BrokerAccess access)
            throws NamingException {
        String jndiName = spec.getConnectionFactoryLookup();
        if (jndiName == null) {
            return access.factory();
        }
        Object found = lookUp(jndiName);
        if (found instanceof PooledConnectionFactory pooled) {
            return spec.access().or(pooled.access()).factory();
        }
        if (found instanceof CorduroyConnectionFactory plain) {
            return factoryLike(plain, spec.access());
        }
        throw new NamingException(
                "connectionFactoryLookup: " + jndiName + " is not a Corduroy connection factory: " + found);
    }

    /** Takes the factory's options, except for a client identifier from a setter, which would rename the subscription. */
    static CorduroyXAConnectionFactory factoryLike(CorduroyConnectionFactory plain, BrokerAccess own) {
        CorduroyXAConnectionFactory factory = own.or(
                        new BrokerAccess(plain.getUrl(), optionOf(plain, "user"), optionOf(plain, "password"), null))
                .factory();
        if (own.url() == null) {
            UrlOption.all().stream()
                    .map(UrlOption::name)
                    .filter(name -> plain.hasOption(name) && !IDENTITY.contains(name))
                    .forEach(name -> factory.setOption(name, plain.getOption(name)));
        }
        return factory;
    }

    private static @Nullable String optionOf(CorduroyConnectionFactory factory, String name) {
        return factory.hasOption(name) ? factory.getOption(name) : null;
    }

    private static ConnectionConsumer consume(
            CorduroyActivationSpec spec, XAConnection connection, CorduroyDestination source, EndpointPool pool)
            throws JMSException {
        String selector = spec.getMessageSelector();
        String name = spec.getSubscriptionName();
        if (!(source instanceof Topic topic) || name == null) {
            return connection.createConnectionConsumer(source, selector, pool, 1);
        }
        if (spec.isDurable()) {
            // A bean needs no client identifier (13.1), but only a shared subscription can do without one.
            return spec.getShareSubscriptions() || connection.getClientID() == null
                    ? connection.createSharedDurableConnectionConsumer(topic, name, selector, pool, 1)
                    : connection.createDurableConnectionConsumer(topic, name, selector, pool, 1);
        }
        return spec.getShareSubscriptions()
                ? connection.createSharedConnectionConsumer(topic, name, selector, pool, 1)
                : connection.createConnectionConsumer(topic, selector, pool, 1);
    }

    /** Stops delivery, waits for the messages in progress and releases the prefetched ones. */
    void end(int timeoutMs) {
        try {
            consumer.close();
        } catch (JMSException e) {
            LOG.debug("could not close the consumer of a message-driven bean", e);
        }
        pool.close(timeoutMs);
        try {
            connection.close();
        } catch (JMSException e) {
            LOG.debug("could not close the connection of a message-driven bean", e);
        } finally {
            pool.closeIdle(0); // last: the connection has closed their sessions within one deadline
        }
    }
}
