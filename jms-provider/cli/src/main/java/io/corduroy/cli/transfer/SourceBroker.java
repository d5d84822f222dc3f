package io.corduroy.cli.transfer;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import java.util.Optional;

/** The brokers that messages can be migrated from. */
public enum SourceBroker {
    ARTEMIS("org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory"),
    CLASSIC("org.apache.activemq.ActiveMQConnectionFactory");

    private final String factoryClass;

    SourceBroker(String factoryClass) {
        this.factoryClass = factoryClass;
    }

    /** Opens a connection, which the caller closes. An empty user name leaves the credentials to the URL. */
    public Connection connect(ClientLibrary library, String url, String user, String password) throws JMSException {
        ConnectionFactory factory = library.factory(factoryClass, url);
        if (this == ARTEMIS) {
            // After a hidden reconnect, an acknowledgment seems to succeed, and its messages come again.
            JmsBridge.call(factory, "setReconnectAttempts", 0);
        }
        return user.isEmpty() ? factory.createConnection() : factory.createConnection(user, password);
    }

    /**
     * Opens a queue for as long as the connection lasts.
     *
     * @param statedAttempts Artemis's max-delivery-attempts, used if the broker does not report it
     * @param hasChosenTarget whether the user has named an existing queue for its messages
     */
    public SourceQueue open(
            Connection connection, String queue, Optional<Integer> statedAttempts, boolean hasChosenTarget)
            throws JMSException {
        connection.start();
        return this == ARTEMIS
                ? new ArtemisQueue(connection, queue, statedAttempts, hasChosenTarget)
                : new ClassicQueue(connection, queue);
    }
}
