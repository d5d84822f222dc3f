package io.corduroy.spring;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.protocol.EmbeddedNodes;
import io.corduroy.server.EmbeddedBroker;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The broker of an application context. It keeps an embedded one running until the context closes. */
final class ConfiguredBroker implements AutoCloseable, MeterBinder {

    private static final Logger LOG = LoggerFactory.getLogger(ConfiguredBroker.class);

    private final CorduroyProperties properties;
    private final String url;
    /** Present if no URL is configured. */
    private final Optional<EmbeddedBroker> own;
    /** Present if the configured URL names an embedded broker. */
    private final Optional<EmbeddedNodes.Share> shared;

    ConfiguredBroker(CorduroyProperties properties) throws IOException, JMSException {
        this.properties = properties;
        CorduroyProperties.Embedded embedded = properties.embedded();
        String configured = properties.url();
        if (configured == null) {
            own = Optional.of(start(embedded));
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

    private static EmbeddedBroker start(CorduroyProperties.Embedded embedded) throws IOException {
        if (!embedded.enabled()) {
            throw new IllegalArgumentException("corduroy.url is required because corduroy.embedded.enabled is false");
        }
        String directory = embedded.dataDirectory();
        if (directory != null) {
            return EmbeddedBroker.onDirectory(
                    Path.of(nonBlank("corduroy.embedded.data-directory", directory)), embedded.settings());
        }
        LOG.warn("starting an in-memory broker whose messages are lost at shutdown; to keep them, set corduroy.url"
                + " or corduroy.embedded.data-directory");
        return EmbeddedBroker.inMemory(embedded.settings());
    }

    private static String nonBlank(String property, String value) {
        if (value.isBlank()) {
            throw new IllegalArgumentException(property + " is empty; give it a value or remove it");
        }
        return value.strip();
    }

    /** Applies the URL, the options and the credentials. */
    <F extends CorduroyConnectionFactory> F configure(F factory) {
        factory.setUrl(url);
        properties.options().forEach(factory::setOption);
        if (!factory.hasOption("routing")) {
            factory.setOption("routing", "true");
        }
        Optional.ofNullable(properties.user()).ifPresent(factory::setUser);
        Optional.ofNullable(properties.password()).ifPresent(factory::setPassword);
        return factory;
    }

    /** Connects and authenticates on a new link: a cached connection looks healthy while it is reconnecting. */
    void probe() throws JMSException {
        CorduroyConnectionFactory factory = configure(new CorduroyConnectionFactory());
        factory.setClientID("");
        factory.setSharedLink(false);
        factory.setReconnectTimeoutMs(0);
        factory.setOption("connectAttempts", "1");
        try (Connection connection = factory.createConnection()) {
            connection.start();
        }
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        own.ifPresent(broker -> broker.metrics().meters().bindTo(registry));
    }

    @Override
    public void close() {
        own.ifPresent(EmbeddedBroker::close);
        shared.ifPresent(EmbeddedNodes.Share::close);
    }
}
