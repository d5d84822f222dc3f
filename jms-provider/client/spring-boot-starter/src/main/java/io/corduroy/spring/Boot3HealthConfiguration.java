package io.corduroy.spring;

import jakarta.jms.JMSException;
import org.springframework.boot.actuate.autoconfigure.health.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The health indicator {@code corduroy} for the API of Spring Boot 3. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
class Boot3HealthConfiguration {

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
