package io.corduroy.faults.failover;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.apache.activemq.ActiveMQConnection;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.transport.DefaultTransportListener;
import org.jspecify.annotations.Nullable;

/** Another broker's client, with the URL that makes it reconnect. */
enum FailoverClient {
    CLASSIC("openwire.address", false) {
        @Override
        Connection connect(
                List<String> addresses, @Nullable String clientId, Runnable onInterrupted, Consumer<Exception> onFailed)
                throws JMSException {
            String url = "failover:(" + String.join(",", addresses) + ")?randomize=false&maxReconnectDelay=1000";
            ActiveMQConnection connection = (ActiveMQConnection) new ActiveMQConnectionFactory(url).createConnection();
            connection.addTransportListener(new DefaultTransportListener() {
                @Override
                public void transportInterupted() {
                    onInterrupted.run();
                }

                @Override
                public void onException(IOException failure) {
                    onFailed.accept(failure);
                }
            });
            if (clientId != null) {
                connection.setClientID(clientId);
            }
            return connection;
        }
    },

    ARTEMIS("artemis.address", true) {
        @Override
        Connection connect(
                List<String> addresses, @Nullable String clientId, Runnable onInterrupted, Consumer<Exception> onFailed)
                throws JMSException {
            String url = "(" + String.join(",", addresses) + ")?ha=true&reconnectAttempts=-1&retryInterval=200"
                    + "&useTopologyForLoadBalancing=false&connectionLoadBalancingPolicyClassName="
                    + "org.apache.activemq.artemis.api.core.client.loadbalance.FirstElementConnectionLoadBalancingPolicy";
            Connection connection =
                    new org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory(url).createConnection();
            if (clientId != null) {
                connection.setClientID(clientId);
            }
            connection.setExceptionListener(failure -> {
                if ("FAILOVER".equals(failure.getErrorCode())) {
                    onInterrupted.run();
                } else {
                    onFailed.accept(failure);
                }
            });
            return connection;
        }
    };

    /** The server's setting with the listener's address. */
    final String setting;

    /** Whether a failover fails the calls that await a response, on any broker. */
    final boolean failsCalls;

    FailoverClient(String setting, boolean failsCalls) {
        this.setting = setting;
        this.failsCalls = failsCalls;
    }

    /** It begins with the first address. */
    abstract Connection connect(
            List<String> addresses, @Nullable String clientId, Runnable onInterrupted, Consumer<Exception> onFailed)
            throws JMSException;
}
