package io.corduroy.spring;

import io.corduroy.client.CorduroyConnectionListener;
import io.corduroy.client.CorduroyTokenProvider;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.util.ClassUtils;

/**
 * Configures Corduroy unless the application defines a {@link ConnectionFactory}. Other auto-configurations are referred to by name,
 * because Boot 3 and 4 keep them in different packages.
 */
@AutoConfiguration(
        beforeName = {
            CorduroyAutoConfiguration.BOOT3_JMS,
            CorduroyAutoConfiguration.BOOT4_JMS,
            "org.springframework.boot.autoconfigure.jms.activemq.ActiveMQAutoConfiguration",
            "org.springframework.boot.autoconfigure.jms.artemis.ArtemisAutoConfiguration",
            "org.springframework.boot.activemq.autoconfigure.ActiveMQAutoConfiguration",
            "org.springframework.boot.artemis.autoconfigure.ArtemisAutoConfiguration"
        },
        afterName = {
            "org.springframework.boot.autoconfigure.jms.JndiConnectionFactoryAutoConfiguration",
            "org.springframework.boot.autoconfigure.transaction.jta.JtaAutoConfiguration",
            "org.springframework.boot.jms.autoconfigure.JndiConnectionFactoryAutoConfiguration",
            "org.springframework.boot.transaction.jta.autoconfigure.JtaAutoConfiguration"
        })
@ConditionalOnMissingBean(ConnectionFactory.class)
@EnableConfigurationProperties(CorduroyProperties.class)
@Import({
    XaConfiguration.class,
    ConnectionFactoryConfiguration.class,
    Boot3HealthConfiguration.class,
    Boot4HealthConfiguration.class
})
public class CorduroyAutoConfiguration {

    static final String BOOT3_JMS = "org.springframework.boot.autoconfigure.jms.JmsAutoConfiguration";
    static final String BOOT4_JMS = "org.springframework.boot.jms.autoconfigure.JmsAutoConfiguration";

    /** Never lazy, so that a refused configuration fails the start and not the first send. */
    @Bean
    @Lazy(false)
    ConfiguredBroker corduroyBroker(CorduroyProperties properties, ApplicationContext context)
            throws IOException, JMSException {
        if (Stream.of(BOOT3_JMS, BOOT4_JMS).noneMatch(name -> ClassUtils.isPresent(name, context.getClassLoader()))) {
            throw new IllegalStateException(
                    "Spring Boot's JMS support is missing, so @JmsListener methods would never be called;"
                            + " on Boot 4, add the dependency org.springframework.boot:spring-boot-starter-jms");
        }
        BootBeans.requireNone(context);
        return ConfiguredBroker.start(
                BootKeys.apply(properties, context.getEnvironment()),
                context.getEnvironment(),
                context.getBeanProvider(CorduroyTokenProvider.class).getIfAvailable(),
                context.getBeanProvider(CorduroyConnectionListener.class).getIfAvailable());
    }
}
