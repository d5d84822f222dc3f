package io.corduroy.ra.inbound;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.client.config.BrokerUrl;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.url.UrlOption;
import io.corduroy.ra.BrokerAccess;
import io.corduroy.ra.outbound.PooledConnectionFactory;
import jakarta.jms.ConnectionConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Topic;
import jakarta.jms.XAConnection;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import javax.naming.NamingException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens the connections of one message-driven bean. Create it on the thread that activates the bean: see {@link BeanNames}. */
final class EndpointConnector {

    private static final Logger LOG = LoggerFactory.getLogger(EndpointConnector.class);
    private static final Set<String> IDENTITY = Set.of("user", "password", "clientID");
    private static final String ALLOW_LIST = "deserialization";

    private final BeanSettings bean;
    private final BrokerAccess access;
    private final BeanNames names;
    private final DestinationChoice destination;
    private final TransactionTimeout timeout;

    /** @param access the connection properties, unless a connection factory is looked up */
    EndpointConnector(BeanSettings bean, BrokerAccess access) {
        this.bean = bean;
        this.access = access;
        this.names = new BeanNames(bean);
        this.destination = new DestinationChoice(bean, names);
        this.timeout = TransactionTimeout.of(bean, names);
    }

    /**
     * Connects and subscribes. The caller starts the connection.
     *
     * @param onLost receives the connection and the cause when the client gives up on it
     */
    ConnectedEndpoint connect(
            MessageEndpointFactory endpoints,
            ServerThreads threads,
            DeliveryCounters deliveries,
            BiConsumer<XAConnection, JMSException> onLost)
            throws JMSException, NamingException, ResourceException {
        names.lookUpMissing(endpoints);
        CorduroyXAConnectionFactory factory = withOptions(factory());
        requireTlsIfAsked(factory);
        CorduroyDestination source;
        try (BrokerCatalog broker = new BrokerCatalog(shared(factory))) {
            source = destination.get(broker);
            applyPeerClientId(factory, source, broker);
        }
        XAConnection connection = shared(factory).createXAConnection();
        try {
            EndpointPool pool = new EndpointPool(
                    connection,
                    () -> factoryLike(factory, BrokerAccess.UNSAID),
                    bean,
                    timeout,
                    endpoints,
                    threads,
                    deliveries);
            ConnectionConsumer consumer = consume(connection, source, pool);
            connection.setExceptionListener(why -> {
                if (JmsExceptions.isStorageFailure(why)) { // the client logs it and tries again
                    deliveries.lastFailure.set(why);
                } else if (!JmsExceptions.isGap(why)) { // the client logs a gap; reconnecting would make another
                    onLost.accept(connection, why);
                }
            });
            warnIfSharedUnasked(factory, source);
            LOG.info("message-driven bean connected: {}: {}", bean, source.destinationName());
            return new ConnectedEndpoint(connection, pool, consumer);
        } catch (JMSException | ResourceException | RuntimeException | Error e) {
            connection.close();
            throw e;
        }
    }

    private void requireTlsIfAsked(CorduroyConnectionFactory factory) throws ResourceException {
        Optional<String> property = bean.spec.peerTlsProperty();
        BrokerUrl url = BrokerUrl.parse(factory.getUrl());
        if (property.isPresent() && url.scheme() == BrokerUrl.Scheme.TCP) {
            throw new ResourceException("the activation property " + property.get() + " asks for TLS, but corduroy://"
                    + String.join(",", url.addresses()) + " is plaintext; use corduroy+ssl:// or remove the property");
        }
    }

    private CorduroyXAConnectionFactory factory() throws NamingException {
        String jndiName = BeanSettings.unlessBlank(bean.spec.getConnectionFactoryLookup());
        if (jndiName == null) {
            return access.factory();
        }
        Object found = names.resource(jndiName).orElse("it is not bound");
        if (found instanceof PooledConnectionFactory pooled) {
            return bean.spec.access().or(pooled.access()).factory();
        }
        if (found instanceof CorduroyConnectionFactory plain) {
            return factoryLike(plain, bean.spec.access());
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
            if (own.user() == null && factory.getOption("password").isEmpty()) {
                factory.setTokenProvider(plain.getTokenProvider());
            }
        }
        return factory;
    }

    private static @Nullable String optionOf(CorduroyConnectionFactory factory, String name) {
        return factory.hasOption(name) ? factory.getOption(name) : null;
    }

    private CorduroyXAConnectionFactory withOptions(CorduroyXAConnectionFactory factory) {
        bean.options.forEach((name, value) -> factory.setOption(
                name,
                name.equals(ALLOW_LIST) && factory.hasOption(name) ? value + "," + factory.getOption(name) : value));
        return factory;
    }

    /** Artemis lets several beans have one client identifier, so those of a server are one client to the broker. */
    private static CorduroyXAConnectionFactory shared(CorduroyXAConnectionFactory factory) {
        if (!factory.getClientID().isEmpty() && !factory.hasOption("sharedLink")) {
            factory.setSharedLink(true);
        }
        return factory;
    }

    /**
     * Applies the spelling {@code clientID} where it names a subscription. Releases up to 0.5.0 did not know it, and a subscription
     * that they created without an identifier must keep its messages.
     */
    private void applyPeerClientId(
            CorduroyXAConnectionFactory factory, CorduroyDestination source, BrokerCatalog broker) throws JMSException {
        String clientId = bean.spec.peerValue("clientID").orElse(null);
        String name = bean.subscriptionName;
        if (clientId == null
                || name == null
                || !(source instanceof Topic topic)
                || !bean.isDurable
                || !factory.getClientID().isEmpty()) {
            return;
        }
        List<BrokerCatalog.Subscription> existing = broker.subscriptionsNamed(name);
        if (existing.contains(new BrokerCatalog.Subscription(topic.getTopicName(), ""))
                && !existing.contains(new BrokerCatalog.Subscription(topic.getTopicName(), clientId))) {
            LOG.warn(
                    "activation property clientID has no effect, because the subscription exists without a client identifier;"
                            + " write clientId to get a new subscription: {}",
                    bean);
        } else {
            factory.setClientID(clientId);
        }
    }

    /** OpenMQ gives each durable bean without a client identifier its own subscription, whatever its name. */
    private void warnIfSharedUnasked(CorduroyXAConnectionFactory factory, CorduroyDestination source) {
        String name = bean.subscriptionName;
        if (!(source instanceof Topic topic)
                || name == null
                || !bean.isDurable
                || bean.isShared
                || !factory.getClientID().isEmpty()) {
            return;
        }
        try (BrokerCatalog broker = new BrokerCatalog(factory)) {
            if (broker.isSharedWithOthers(topic.getTopicName(), name)) {
                LOG.warn(
                        "message-driven bean shares its subscription with another consumer, so each gets a part of the messages;"
                                + " give it its own subscriptionName or clientId, or confirm this with shareSubscriptions=true: {}",
                        bean);
            }
        } catch (JMSException e) {
            LOG.debug("cannot count the consumers of the subscription: {}", bean, e);
        }
    }

    private ConnectionConsumer consume(XAConnection connection, CorduroyDestination source, EndpointPool pool)
            throws JMSException {
        String selector = bean.spec.getMessageSelector();
        String name = bean.subscriptionName;
        if (source instanceof Topic && bean.isDurable && name == null) {
            throw new JMSException("subscriptionName is required, because " + source + " is a topic");
        }
        if (!(source instanceof Topic topic) || name == null) {
            return connection.createConnectionConsumer(source, selector, pool, 1);
        }
        if (bean.isDurable) {
            // A bean needs no client identifier (13.1), but only a shared subscription can do without one.
            return bean.isShared || connection.getClientID() == null
                    ? connection.createSharedDurableConnectionConsumer(topic, name, selector, pool, 1)
                    : connection.createDurableConnectionConsumer(topic, name, selector, pool, 1);
        }
        return bean.isShared
                ? connection.createSharedConnectionConsumer(topic, name, selector, pool, 1)
                : connection.createConnectionConsumer(topic, selector, pool, 1);
    }
}
