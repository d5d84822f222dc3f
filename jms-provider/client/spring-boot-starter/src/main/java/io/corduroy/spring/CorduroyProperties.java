package io.corduroy.spring;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The {@code corduroy.*} properties. An unknown one fails the start, since a misspelled URL would select the embedded broker.
 *
 * @param url Broker URL, such as corduroy://host:9750. Without it, an embedded broker runs as long as the application context.
 * @param user User name.
 * @param password Password.
 * @param options Client options by their names in the URL, such as prefetch, in any case and with or without hyphens. They override the URL's.
 * @param embedded The broker that runs if no URL is set.
 * @param pool Connection pooling.
 */
@ConfigurationProperties(prefix = "corduroy", ignoreUnknownFields = false)
public record CorduroyProperties(
        @Nullable String url,
        @Nullable String user,
        @Nullable String password,
        @DefaultValue Map<String, String> options,
        @DefaultValue Embedded embedded,
        @DefaultValue Pool pool) {

    /**
     * The embedded broker.
     *
     * @param enabled Whether to start an embedded broker if no URL is set. If false, a missing URL fails the start.
     * @param dataDirectory Directory for the broker's data. The default is corduroy-data in the working directory, but memory in a test. In a container it is required.
     * @param settings Broker settings by their names in the configuration file, such as node.partitions.
     */
    public record Embedded(
            @DefaultValue("true") boolean enabled,
            @Nullable String dataDirectory,
            @DefaultValue Map<String, String> settings) {}

    /**
     * The connection pool, with the property names of Spring Boot's Artemis and ActiveMQ support.
     *
     * @param enabled Whether to pool connections instead of caching a single one.
     * @param maxConnections Maximum number of connections.
     * @param maxSessionsPerConnection Maximum number of sessions on each connection.
     * @param blockIfFull Whether to wait for a session when all are in use. If false, the call throws a JMSException.
     * @param blockIfFullTimeout How long to wait for a session. A negative value is unlimited.
     * @param idleTimeout How long an unused connection stays open.
     * @param timeBetweenExpirationCheck Interval of the background check for idle connections. A negative value disables it.
     * @param useAnonymousProducers Whether each session uses one producer for all destinations.
     */
    public record Pool(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("1") int maxConnections,
            @DefaultValue("500") int maxSessionsPerConnection,
            @DefaultValue("true") boolean blockIfFull,
            @DefaultValue("-1ms") Duration blockIfFullTimeout,
            @DefaultValue("30s") Duration idleTimeout,
            @DefaultValue("-1ms") Duration timeBetweenExpirationCheck,
            @DefaultValue("true") boolean useAnonymousProducers) {}

    /** Omits everything that can contain a password. */
    @Override
    public String toString() {
        return "CorduroyProperties[user=" + user + ", pool=" + pool + "]";
    }
}
