package io.corduroy.spring;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyConnectionListener;
import io.corduroy.client.CorduroyTokenProvider;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.embedded.EmbeddedNodes;
import io.corduroy.server.EmbeddedBroker;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.jms.Connection;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextAware;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.Environment;

/** The broker of an application context. It keeps an embedded one running until the context closes. */
final class ConfiguredBroker
        implements AutoCloseable, MeterBinder, ApplicationContextAware, ApplicationListener<ContextClosedEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredBroker.class);

    private final CorduroyProperties properties;
    private final String url;
    private final @Nullable CorduroyTokenProvider tokens;
    private final @Nullable CorduroyConnectionListener listener;
    /** Present if no URL is configured. */
    private final Optional<EmbeddedBroker> own;
    /** Present if the configured URL names an embedded broker. */
    private final Optional<EmbeddedNodes.Handle> shared;

    /** Weak, because each health check makes a factory. */
    private final Set<CorduroyConnectionFactory> factories =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private @Nullable ApplicationContext context;

    private ConfiguredBroker(
            BootKeys configuration,
            Environment environment,
            @Nullable CorduroyTokenProvider tokens,
            @Nullable CorduroyConnectionListener listener)
            throws IOException, JMSException {
        this.properties = configuration.properties();
        this.tokens = tokens;
        this.listener = listener;
        CorduroyProperties.Embedded embedded = properties.embedded();
        String configured = properties.url();
        if (configured == null) {
            own = Optional.of(startEmbedded(configuration, environment));
            shared = Optional.empty();
            url = own.get().url();
        } else {
            if (embedded.dataDirectory() != null || !embedded.settings().isEmpty()) {
                LOG.warn("corduroy.embedded.* is ignored because corduroy.url is set");
            }
            url = nonBlank("corduroy.url", configured);
            own = Optional.empty();
            shared = new CorduroyXAConnectionFactory(url).shareEmbedded();
        }
    }

    /** Starts the embedded broker, if any, and creates the declared destinations. */
    static ConfiguredBroker start(
            BootKeys configuration,
            Environment environment,
            @Nullable CorduroyTokenProvider tokens,
            @Nullable CorduroyConnectionListener listener)
            throws IOException, JMSException {
        ConfiguredBroker broker = new ConfiguredBroker(configuration, environment, tokens, listener);
        try {
            broker.configure(new CorduroyConnectionFactory()); // rejects an invalid option
            broker.create(configuration.queues(), AdminVerb.QUEUE_CREATE, AdminVerb.QUEUE_STAT);
            broker.create(configuration.topics(), AdminVerb.TOPIC_CREATE, AdminVerb.TOPIC_STAT);
            return broker;
        } catch (JMSException | RuntimeException e) {
            broker.close();
            throw e;
        }
    }

    private void create(List<String> names, AdminVerb create, AdminVerb stat) throws JMSException {
        if (names.isEmpty()) {
            return;
        }
        try (AdminConnection admin = (AdminConnection) connectSeparately()) {
            for (String name : names) {
                try {
                    admin.administer(stat, Map.of("name", name));
                } catch (InvalidDestinationException missing) {
                    admin.administer(create, Map.of("name", name));
                }
            }
        }
    }

    private static EmbeddedBroker startEmbedded(BootKeys configuration, Environment environment) throws IOException {
        CorduroyProperties.Embedded embedded = configuration.properties().embedded();
        if (!embedded.enabled()) {
            throw new IllegalArgumentException("corduroy.url is required because corduroy.embedded.enabled is false");
        }
        Map<String, String> settings = RelaxedNames.settings(embedded.settings());
        String directory = embedded.dataDirectory();
        if (directory != null) {
            return EmbeddedBroker.onDirectory(
                    Path.of(nonBlank("corduroy.embedded.data-directory", directory)), settings);
        }
        // Only a broker in memory has a name.
        Optional<Path> standard = configuration.asksForMemory() || settings.containsKey("name")
                ? Optional.empty()
                : DefaultStorage.directory(environment);
        if (standard.isEmpty()) {
            return EmbeddedBroker.inMemory(settings);
        }
        LOG.warn(
                "corduroy.url is not set, so messages stay in an embedded broker in {}, where no other process gets them;"
                        + " set corduroy.url, or corduroy.embedded.data-directory if that is meant",
                standard.get());
        return EmbeddedBroker.onDirectory(standard.get(), settings);
    }

    static String nonBlank(String property, String value) {
        if (value.isBlank()) {
            throw new IllegalArgumentException(property + " is empty; give it a value or remove it");
        }
        return value.strip();
    }

    CorduroyProperties.Pool pool() {
        return properties.pool();
    }

    /** Applies the URL, the options and the credentials. */
    <F extends CorduroyConnectionFactory> F configure(F factory) {
        factory.setUrl(url);
        RelaxedNames.options(properties.options()).forEach(factory::setOption);
        Optional.ofNullable(properties.user()).ifPresent(factory::setUser);
        Optional.ofNullable(properties.password()).ifPresent(factory::setPassword);
        factory.setTokenProvider(tokens);
        factory.setConnectionListener(listener);
        factories.add(factory);
        return factory;
    }

    @Override
    public void setApplicationContext(ApplicationContext owner) {
        context = owner;
    }

    /** Spring waits for its listener threads before it closes their connections, so they must not wait out a whole reconnect. */
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        if (event.getApplicationContext().equals(context)) { // the events of child contexts arrive here too
            factories.forEach(CorduroyConnectionFactory::beginShutdown);
        }
    }

    /** Connects and authenticates on a new link: a cached connection looks healthy while it is reconnecting. */
    void probe() throws JMSException {
        try (Connection connection = connectSeparately()) {
            connection.start();
        }
    }

    private Connection connectSeparately() throws JMSException {
        CorduroyConnectionFactory factory = configure(new CorduroyConnectionFactory());
        factory.setClientID("");
        factory.setSharedLink(false);
        factory.setConnectionListener(null);
        factory.setReconnectTimeoutMs(0);
        factory.setOption("connectAttempts", "1");
        return factory.createConnection();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        own.ifPresent(broker -> broker.metrics().meters().bindTo(registry));
    }

    @Override
    public void close() {
        own.ifPresent(EmbeddedBroker::close);
        shared.ifPresent(EmbeddedNodes.Handle::close);
    }
}
