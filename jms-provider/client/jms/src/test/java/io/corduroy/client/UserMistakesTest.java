package io.corduroy.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.config.BrokerUrl;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import java.io.IOException;
import java.io.Serializable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Common setup mistakes name their cause and lose no message. */
class UserMistakesTest {
    private static final String EMBEDDED = "corduroy:embedded:?node.name=mistakes";
    private final Queue queue = new CorduroyQueue("orders");

    record Order(int number) implements Serializable {}

    record Unlinkable() implements Serializable {
        private Object readResolve() {
            throw new NoClassDefFoundError("com/acme/Missing");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {JMSContext.AUTO_ACKNOWLEDGE, JMSContext.CLIENT_ACKNOWLEDGE})
    void receiveBodyNamesTheClassToAllow(int mode) {
        try (JMSContext context = new CorduroyConnectionFactory(EMBEDDED).createContext(mode)) {
            context.createProducer().send(queue, new Order(1));
            JMSConsumer consumer = context.createConsumer(queue);

            assertThatThrownBy(() -> consumer.receiveBody(Order.class))
                    .isInstanceOf(MessageFormatRuntimeException.class)
                    .hasMessageContaining("deserialization=" + Order.class.getName());
            if (mode == JMSContext.CLIENT_ACKNOWLEDGE) {
                context.recover();
            }
            assertThat(consumer.receive()).isInstanceOf(ObjectMessage.class);
        }
    }

    @Test
    void receiveBodyKeepsAMessageWhoseClassCannotBeLinked() {
        try (JMSContext context = new CorduroyConnectionFactory(EMBEDDED + "&deserialization=*").createContext()) {
            context.createProducer().send(queue, new Unlinkable()).send(queue, "later");
            JMSConsumer consumer = context.createConsumer(queue);

            assertThatThrownBy(() -> consumer.receiveBody(Unlinkable.class)).isInstanceOf(NoClassDefFoundError.class);
            assertThat(consumer.receive()).isInstanceOf(ObjectMessage.class);
        }
    }

    @Test
    void aFailedFirstConnectIsNotReportedAsALostConnection() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "127.0.0.1:" + notListening.getLocalPort();

            assertThatThrownBy(new CorduroyConnectionFactory("corduroy://" + address)::createConnection)
                    .hasMessageStartingWith("cannot connect to " + address)
                    .message()
                    .containsOnlyOnce("cannot connect")
                    .doesNotContain("lost");
        }
    }

    @Test
    void anArtemisOptionInACorduroyUrlPointsToTheMigrationGuide() {
        assertThatThrownBy(() -> BrokerUrl.parse("corduroy://a?consumerWindowSize=0"))
                .hasMessageContaining("docs/migration.md");
        assertThatThrownBy(() -> BrokerUrl.parse("corduroy://a?clientId=x"))
                .hasMessageNotContaining("docs/migration.md");
    }

    @Test
    void aNestedVmUrlNamesTheSupportedForm() {
        assertThatThrownBy(() -> BrokerUrl.parse("vm:(broker:(tcp://a:1)?persistent=false)"))
                .hasMessageContaining("expected vm://name");
    }

    @Test
    void harmlessBrokerOptionsInAnArtemisUrlAreAccepted() {
        assertThat(BrokerUrl.parse("tcp://a:1?protocols=CORE;failoverOnServerShutdown=true"))
                .isEqualTo(BrokerUrl.parse("tcp://a:1"));
        assertThatThrownBy(() -> BrokerUrl.parse("tcp://a:1?protocols=AMQP")).hasMessageContaining("expected CORE");
    }
}
