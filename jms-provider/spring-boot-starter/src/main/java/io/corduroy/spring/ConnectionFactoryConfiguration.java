package io.corduroy.spring;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.ConnectionFactory;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jms.connection.CachingConnectionFactory;

/** The connection factory without JTA: pooled if enabled, otherwise cached unless disabled, otherwise plain. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(ConnectionFactory.class)
class ConnectionFactoryConfiguration {

    private static final String NAME = "jmsConnectionFactory";
    private static final String POOLED = "${corduroy.pool.enabled:false}";
    private static final String CACHED = "${spring.jms.cache.enabled:true}";

    @Bean(name = NAME, destroyMethod = "stop")
    @ConditionalOnExpression(POOLED)
    JmsPoolConnectionFactory pooled(ConfiguredBroker broker, CorduroyProperties properties) {
        CorduroyProperties.Pool settings = properties.pool();
        JmsPoolConnectionFactory pool = new JmsPoolConnectionFactory();
        pool.setConnectionFactory(broker.configure(new CorduroyConnectionFactory()));
        pool.setMaxConnections(settings.maxConnections());
        pool.setMaxSessionsPerConnection(settings.maxSessionsPerConnection());
        pool.setBlockIfSessionPoolIsFull(settings.blockIfFull());
        pool.setBlockIfSessionPoolIsFullTimeout(settings.blockIfFullTimeout().toMillis());
        pool.setConnectionIdleTimeout(Math.toIntExact(settings.idleTimeout().toMillis()));
        pool.setConnectionCheckInterval(settings.timeBetweenExpirationCheck().toMillis());
        pool.setUseAnonymousProducers(settings.useAnonymousProducers());
        return pool;
    }

    @Bean(NAME)
    @ConditionalOnExpression("!" + POOLED + " and " + CACHED)
    CachingConnectionFactory cached(ConfiguredBroker broker, Environment environment) {
        CachingConnectionFactory cache =
                new CachingConnectionFactory(broker.configure(new CorduroyConnectionFactory()));
        cache.setCacheConsumers(environment.getProperty("spring.jms.cache.consumers", Boolean.class, false));
        cache.setCacheProducers(environment.getProperty("spring.jms.cache.producers", Boolean.class, true));
        cache.setSessionCacheSize(environment.getProperty("spring.jms.cache.session-cache-size", Integer.class, 1));
        return cache;
    }

    @Bean(NAME)
    @ConditionalOnExpression("!" + POOLED + " and !" + CACHED)
    CorduroyConnectionFactory plain(ConfiguredBroker broker) {
        return broker.configure(new CorduroyConnectionFactory());
    }
}
