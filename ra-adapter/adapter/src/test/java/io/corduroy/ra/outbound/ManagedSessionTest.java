package io.corduroy.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionListener;
import io.corduroy.client.CorduroyTopic;
import io.corduroy.client.CorduroyXAConnectionFactory;
import io.corduroy.ra.BrokerAccess;
import io.corduroy.server.Node;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.transport.LocalPorts;
import jakarta.jms.Connection;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ManagedSessionTest {

    @Test
    void aGapLeavesThePooledConnectionUsable() throws Exception {
        NodeConfig config = NodeConfig.defaults().withAssignment("listen.address=127.0.0.1:" + LocalPorts.reserve());
        CompletableFuture<Connection> resumed = new CompletableFuture<>();
        ManagedSession pooled;
        JMSConsumer subscriber;
        try (Node first = Node.start(config)) {
            BrokerAccess access = new BrokerAccess(first.listen(), null, null, null);
            CorduroyXAConnectionFactory factory = access.factory();
            factory.setConnectionListener(new CorduroyConnectionListener() {
                @Override
                public void onResumed(Connection connection) {
                    resumed.complete(connection); // after the ExceptionListener
                }
            });
            pooled = new ManagedSession(access, factory, new PoolMetrics("broker", new LeakDetector(System::nanoTime)));
            subscriber = pooled.context().createConsumer(new CorduroyTopic("prices"));
        }

        try (Node second = Node.start(config)) {
            second.listen();
            resumed.get();
            try {
                assertThat(pooled.isUsable()).isTrue();
                pooled.context().createProducer().send(new CorduroyTopic("prices"), "after");
                assertThat(subscriber.receiveBody(String.class)).isEqualTo("after");
            } finally {
                pooled.destroy();
            }
        }
    }

    @Test
    void aFailedConnectionIsUnusableBeforeThePoolIsTold() throws Exception {
        CompletableFuture<ManagedSession> pooled = new CompletableFuture<>();
        CompletableFuture<Boolean> usable = new CompletableFuture<>();
        try (Node node = Node.start(NodeConfig.defaults().withAssignment("listen.address=127.0.0.1:0"))) {
            BrokerAccess access = new BrokerAccess(node.listen() + "?reconnectTimeoutMs=0", null, null, null);
            CorduroyXAConnectionFactory factory = access.factory();
            factory.setConnectionListener(new CorduroyConnectionListener() {
                @Override
                public void onFailed(Connection connection, JMSException cause) {
                    usable.complete(pooled.join().isUsable()); // before the ExceptionListener
                }
            });
            pooled.complete(
                    new ManagedSession(access, factory, new PoolMetrics("broker", new LeakDetector(System::nanoTime))));
        }

        try {
            assertThat(usable.get()).isFalse();
        } finally {
            pooled.get().destroy();
        }
    }
}
