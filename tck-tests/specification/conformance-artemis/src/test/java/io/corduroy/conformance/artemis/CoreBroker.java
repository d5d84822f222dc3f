package io.corduroy.conformance.artemis;

import io.corduroy.conformance.provider.RestartableBroker;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;

/** A broker for Artemis' client, which accepts one user and anonymous clients. */
interface CoreBroker extends RestartableBroker {
    String USER = "alice";
    String PASSWORD = "wonder";

    String url();

    @Override
    default ActiveMQJMSConnectionFactory connectionFactory() {
        return new ActiveMQJMSConnectionFactory(url());
    }
}
