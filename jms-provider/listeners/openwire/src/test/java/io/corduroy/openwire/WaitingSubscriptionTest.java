package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.OpenWireClient;
import io.corduroy.server.EmbeddedBroker;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQTopic;
import org.apache.activemq.command.LocalTransactionId;
import org.apache.activemq.command.TransactionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A wildcard subscription that waits for a transaction must not keep a connection whose client is gone. */
@Tag("slow")
class WaitingSubscriptionTest {
    @Test
    void aReconnectDoesNotWaitForTheSubscriptionOfItsStaleConnection() throws Exception {
        try (EmbeddedBroker broker = EmbeddedBroker.inMemory(Map.of(
                        "openwire.address", "127.0.0.1:0", "node.partitions", "4", "delivery.grace-period", "5m"));
                OpenWireClient stale = connect(broker).logIn();
                OpenWireClient fresh = connect(broker)) {
            LocalTransactionId transaction = new LocalTransactionId(stale.id(), 1);
            stale.must(stale.step(transaction, TransactionInfo.BEGIN));
            for (int i = 0; i < 8; i++) {
                ActiveMQMessage message = stale.message(new ActiveMQTopic("prices." + i), 1);
                message.setTransactionId(transaction);
                stale.must(message);
            }
            stale.send(stale.consumer(new ActiveMQTopic("prices.>"), 1));
            stale.must(stale.producer(0));

            fresh.send(stale.login());
            FutureTask<String> subscribed =
                    new FutureTask<>(() -> fresh.ask(stale.consumer(new ActiveMQTopic("prices.>"), 1)));
            new Thread(subscribed).start();

            assertThat(subscribed.get(ListenerFixture.WAIT_MS, TimeUnit.MILLISECONDS))
                    .isEmpty();
        }
    }

    private static OpenWireClient connect(EmbeddedBroker broker) throws IOException {
        int port = URI.create("tcp://" + broker.openWireAddress().orElseThrow()).getPort();
        return new OpenWireClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
    }
}
