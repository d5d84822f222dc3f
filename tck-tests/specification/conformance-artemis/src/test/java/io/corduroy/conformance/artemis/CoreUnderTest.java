package io.corduroy.conformance.artemis;

import io.corduroy.conformance.provider.ProviderUnderTest;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import org.apache.activemq.artemis.jms.client.ActiveMQJMSConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.apache.activemq.artemis.jms.client.ActiveMQXAConnectionFactory;

/** Artemis' client, with default settings, on some broker. */
abstract class CoreUnderTest implements ProviderUnderTest {

    private final CoreBroker broker;

    CoreUnderTest(CoreBroker broker) {
        this.broker = broker;
    }

    @Override
    public ActiveMQJMSConnectionFactory connectionFactory() throws JMSException {
        return broker.connectionFactory();
    }

    @Override
    public ActiveMQJMSConnectionFactory queueConnectionFactory() throws JMSException {
        return broker.connectionFactory();
    }

    @Override
    public ActiveMQJMSConnectionFactory topicConnectionFactory() throws JMSException {
        return broker.connectionFactory();
    }

    @Override
    public ActiveMQXAConnectionFactory xaConnectionFactory() {
        return new ActiveMQXAConnectionFactory(broker.url());
    }

    @Override
    public ActiveMQXAConnectionFactory xaQueueConnectionFactory() {
        return xaConnectionFactory();
    }

    @Override
    public ActiveMQXAConnectionFactory xaTopicConnectionFactory() {
        return xaConnectionFactory();
    }

    @Override
    public ActiveMQJMSConnectionFactory connectionFactoryWithClientId(String clientId) throws JMSException {
        ActiveMQJMSConnectionFactory factory = broker.connectionFactory();
        factory.setClientID(clientId);
        return factory;
    }

    @Override
    public Queue queue(String name) {
        return new ActiveMQQueue(name);
    }

    @Override
    public Topic topic(String name) {
        return new ActiveMQTopic(name);
    }

    @Override
    public String userName() {
        return CoreBroker.USER;
    }

    @Override
    public String password() {
        return CoreBroker.PASSWORD;
    }

    @Override
    public void close() {
        broker.close();
    }
}
