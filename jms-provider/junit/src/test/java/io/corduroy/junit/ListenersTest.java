package io.corduroy.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
class ListenersTest {
    private static final List<String> ALL = List.of("artemis", "openwire", "amqp", "stomp", "websocket", "kafka");

    @RegisterExtension
    final CorduroyExtension broker = new CorduroyExtension().withListeners(ALL.toArray(String[]::new));

    @Test
    void aServiceWithArtemisClientGetsItsDelayedMessageAfterARestart() {
        try (ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(
                        "tcp://" + broker.address("artemis") + "?reconnectAttempts=-1&retryInterval=50");
                JMSContext jms = factory.createContext()) {
            Queue reminders = jms.createQueue("reminders");
            jms.createProducer().setDeliveryDelay(Duration.ofDays(7).toMillis()).send(reminders, "pay");
            JMSConsumer consumer = jms.createConsumer(reminders);
            assertThat(consumer.receiveNoWait()).isNull();

            broker.restart();
            broker.advanceClock(Duration.ofDays(7));

            assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo("pay");
        }
    }

    @Test
    void everyListenerKeepsAPortOfItsOwn() throws IOException {
        List<String> before = ALL.stream().map(broker::address).toList();

        broker.restart();

        assertThat(ALL.stream().map(broker::address)).isEqualTo(before).doesNotHaveDuplicates();
        for (String address : before) {
            URI uri = URI.create("tcp://" + address);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), uri.getPort())) {
                assertThat(socket.isConnected()).isTrue();
            }
        }
        assertThatThrownBy(() -> broker.address("core")).hasMessageContaining("withListeners");
        assertThatThrownBy(() -> new CorduroyExtension().withListeners("core")).hasMessageContaining("artemis");
    }
}
