package io.corduroy.spring;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.ConnectionFactory;
import java.util.stream.Stream;
import org.messaginghub.pooled.jms.JmsPoolConnectionFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.jms.connection.CachingConnectionFactory;

/** The connection factory without JTA: pooled if enabled, otherwise cached unless disabled, otherwise plain. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnMissingBean(ConnectionFactory.class)
class ConnectionFactoryConfiguration {

    private static final String NAME = "jmsConnectionFactory";
    private static final String CACHED = "${spring.jms.cache.enabled:true}";

    static final class Pooled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            Binder binder = Binder.get(context.getEnvironment());
            return Stream.of("corduroy", Translation.ARTEMIS, Translation.CLASSIC)
                    .map(prefix -> binder.bind(prefix + ".pool.enabled", Boolean.class))
                    .filter(BindResult::isBound)
                    .findFirst()
                    .map(BindResult::get)
                    .orElse(false);
        }
    }

    static final class NotPooled implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !new Pooled().matches(context, metadata);
        }
    }

    @Bean(name = NAME, destroyMethod = "stop")
    @Conditional(Pooled.class)
    JmsPoolConnectionFactory pooled(ConfiguredBroker broker) {
        CorduroyProperties.Pool settings = broker.pool();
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
    @Conditional(NotPooled.class)
    @ConditionalOnExpression(CACHED)
    CachingConnectionFactory cached(ConfiguredBroker broker, Environment environment) {
        CachingConnectionFactory cache =
                new CachingConnectionFactory(broker.configure(new CorduroyConnectionFactory()));
        cache.setCacheConsumers(environment.getProperty("spring.jms.cache.consumers", Boolean.class, false));
        cache.setCacheProducers(environment.getProperty("spring.jms.cache.producers", Boolean.class, true));
        cache.setSessionCacheSize(environment.getProperty("spring.jms.cache.session-cache-size", Integer.class, 1));
        return cache;
    }

    @Bean(NAME)
    @Conditional(NotPooled.class)
    @ConditionalOnExpression("!" + CACHED)
    CorduroyConnectionFactory plain(ConfiguredBroker broker) {
        return broker.configure(new CorduroyConnectionFactory());
    }
}
