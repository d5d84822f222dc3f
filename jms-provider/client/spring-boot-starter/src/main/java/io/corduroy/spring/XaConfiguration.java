package io.corduroy.spring;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyXAConnectionFactory;
import jakarta.jms.ConnectionFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.jms.XAConnectionFactoryWrapper;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

/** With a JTA starter such as Narayana's or Atomikos', its wrapper enlists sessions, pools them and registers recovery. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(XAConnectionFactoryWrapper.class)
@ConditionalOnBean(XAConnectionFactoryWrapper.class)
class XaConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(XaConfiguration.class);

    @Primary
    @Bean({"jmsConnectionFactory", "xaJmsConnectionFactory"})
    ConnectionFactory jmsConnectionFactory(ConfiguredBroker broker, XAConnectionFactoryWrapper wrapper)
            throws Exception {
        if (broker.pool().enabled()) {
            LOG.warn("corduroy.pool.* is ignored with JTA; configure the pool of the transaction manager's starter");
        }
        return wrapper.wrapConnectionFactory(broker.configure(new CorduroyXAConnectionFactory()));
    }

    @Bean
    CorduroyConnectionFactory nonXaJmsConnectionFactory(ConfiguredBroker broker) {
        return broker.configure(new CorduroyConnectionFactory());
    }
}
