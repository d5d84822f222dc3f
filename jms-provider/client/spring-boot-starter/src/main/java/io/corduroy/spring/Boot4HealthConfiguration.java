package io.corduroy.spring;

import jakarta.jms.JMSException;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The health indicator {@code corduroy} for the API of Spring Boot 4. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
class Boot4HealthConfiguration {

    @Bean
    @ConditionalOnEnabledHealthIndicator("corduroy")
    @ConditionalOnMissingBean(name = "corduroyHealthIndicator")
    HealthIndicator corduroyHealthIndicator(ConfiguredBroker broker) {
        return () -> {
            try {
                broker.probe();
                return Health.up().build();
            } catch (JMSException e) {
                return Health.down(e).build();
            }
        };
    }
}
