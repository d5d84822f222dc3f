package io.corduroy.conformance.provider;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnectionFactory;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAQueueConnectionFactory;
import jakarta.jms.XATopicConnectionFactory;
import java.nio.file.Path;

/**
 * A Jakarta Messaging provider with a running broker, and the administered objects that tests cannot create through the
 * JMS API. One instance serves all tests of a run, which use unique names.
 *
 * <p>An implementation has a public no-argument constructor that starts the broker. The system property {@code
 * conformance.providers} selects implementations; see {@link ProvidersUnderTest}.
 */
public interface ProviderUnderTest extends AutoCloseable {

    /** A factory whose connections need no user, have no client identifier, and may receive objects of the tests' own classes. */
    ConnectionFactory connectionFactory() throws Exception;

    /** The same for the legacy interface of queues. */
    QueueConnectionFactory queueConnectionFactory() throws Exception;

    /** The same for the legacy interface of topics. */
    TopicConnectionFactory topicConnectionFactory() throws Exception;

    /** A factory of connections that take part in global transactions; they need no user. */
    XAConnectionFactory xaConnectionFactory() throws Exception;

    /** The same for the legacy interface of queues. */
    XAQueueConnectionFactory xaQueueConnectionFactory() throws Exception;

    /** The same for the legacy interface of topics. */
    XATopicConnectionFactory xaTopicConnectionFactory() throws Exception;

    /** A factory with a preconfigured client identifier. */
    ConnectionFactory connectionFactoryWithClientId(String clientId) throws Exception;

    /** An administered queue that exists or is created on first use. */
    Queue queue(String name) throws Exception;

    /** An administered topic that exists or is created on first use. */
    Topic topic(String name) throws Exception;

    /** A user who may log in. */
    String userName();

    /** That user's password. Every other one is wrong. */
    String password();

    /** Starts a separate broker that a test may stop, with its data in the given empty directory. */
    RestartableBroker startRestartable(Path directory) throws Exception;

    /** Stops the broker. */
    @Override
    void close();

    /** The short name that reports show. */
    @Override
    String toString();
}
