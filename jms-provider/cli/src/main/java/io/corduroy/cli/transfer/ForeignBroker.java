package io.corduroy.cli.transfer;

import io.corduroy.client.url.UrlText;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;

/**
 * How to reach Artemis or Classic.
 *
 * @param user empty to leave the credentials to the URL
 */
record ForeignBroker(BrokerKind kind, ClientLibrary library, String url, String user, String password) {
    /** Opens something on a new connection. */
    interface Opener<T> {
        T open(Connection connection) throws JMSException;
    }

    /**
     * Opens a connection, and closes it again if the opener fails. Otherwise the result has to close it.
     *
     * @param clientId empty for none
     */
    <T> T connect(String clientId, Opener<T> opener) throws JMSException {
        ConnectionFactory factory = (ConnectionFactory) library.create(kind.factoryClass, url);
        if (kind == BrokerKind.ARTEMIS) {
            // After a hidden reconnect, an acknowledgment seems to succeed, and its messages come again.
            JmsBridge.call(factory, "setReconnectAttempts", 0);
        } else {
            // By default the client dead-letters a message that it has received seven times.
            JmsBridge.call(JmsBridge.get(factory, "getRedeliveryPolicy"), "setMaximumRedeliveries", -1);
        }
        return closingOnFailure(
                user.isEmpty() ? factory.createConnection() : factory.createConnection(user, password), connection -> {
                    if (!clientId.isEmpty()) {
                        connection.setClientID(clientId);
                    }
                    connection.start();
                    return opener.open(connection);
                });
    }

    static <T> T closingOnFailure(Connection connection, Opener<T> opener) throws JMSException {
        try {
            return opener.open(connection);
        } catch (JMSException | RuntimeException e) {
            try (connection) {
                throw e;
            }
        }
    }

    Destination destination(boolean queue, String name) throws JMSException {
        return (Destination) library.create(queue ? kind.queueClass : kind.topicClass, name);
    }

    /** The URL without options and passwords, which tells whether two runs use the same broker. */
    String address() {
        return UrlText.withoutPasswords(url.replaceAll("\\?[^,)]*", ""));
    }

    @Override
    public String toString() {
        return address();
    }
}
