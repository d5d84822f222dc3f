package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.Await;
import io.corduroy.harness.Delay;
import io.corduroy.harness.OpenWireClient;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.Command;
import org.apache.activemq.command.ConnectionControl;
import org.apache.activemq.command.KeepAliveInfo;
import org.apache.activemq.command.MessageAck;
import org.apache.activemq.command.MessageDispatch;
import org.apache.activemq.command.ProducerAck;
import org.apache.activemq.command.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The overflow policies, for each way of sending. */
class FullQueueTest extends ListenerFixture {
    private void fill(String policy) throws JMSException {
        createQueue(Map.of("max-messages", "1", "overflow", policy));
        send("first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "jms.useAsyncSend=true", "jms.useAsyncSend=true&jms.producerWindowSize=1"})
    void everyRejectedSendIsReported(String options) throws Exception {
        fill("reject");
        List<JMSException> errors = new CopyOnWriteArrayList<>();
        Connection connection = classic(options);
        connection.setExceptionListener(errors::add);
        Session session = connection.createSession();
        MessageProducer producer = session.createProducer(queue);
        for (int i = 0; i < 3; i++) {
            try {
                producer.send(session.createMessage());
            } catch (JMSException e) {
                errors.add(e);
            }
        }

        Await.until("three errors are reported", () -> errors.size() == 3);
        assertThat(errors).hasOnlyElementsOfType(ResourceAllocationException.class);
        assertThat(rest()).containsExactly("first");
    }

    @ParameterizedTest
    @ValueSource(strings = {"blocking", "large", "window", "composite"})
    void aConsumerOnTheSameConnectionUnblocksASend(String kind) throws Exception {
        fill("block");
        boolean windowed = kind.equals("window");
        try (OpenWireClient client = raw().logIn()) {
            client.must(client.producer(windowed ? 1 : 0));
            client.must(client.consumer(wireQueue(), 10));
            MessageDispatch first = client.next(MessageDispatch.class);
            ActiveMQMessage message = client.message(
                    new ActiveMQQueue(queue.getQueueName() + (kind.equals("composite") ? ",other" : "")),
                    kind.equals("large") ? 5 << 20 : 1);
            message.setResponseRequired(!windowed);
            client.send(message);
            Delay.forMs(100); // time for a confirmation that must not come
            client.must(new ConnectionControl());
            assertThat(client.take(Command.class)).isEmpty();

            client.send(new MessageAck(first, MessageAck.STANDARD_ACK_TYPE, 1));

            Class<? extends Command> confirmation = windowed ? ProducerAck.class : Response.class;
            assertThat(client.next(confirmation)).isExactlyInstanceOf(confirmation);
            assertThat(client.next(MessageDispatch.class).getMessage().getMessageId())
                    .isEqualTo(message.getMessageId());
        }
    }

    @Test
    void oneWaySendsPauseTheReadingButNotTheHeartbeats() throws Exception {
        createQueue(Map.of("max-messages", "100", "overflow", "block"));
        try (OpenWireClient client = new OpenWireClient(address(), 150).logIn()) {
            List<ActiveMQMessage> messages = Stream.generate(() -> client.message(wireQueue(), 1))
                    .limit(1_110)
                    .toList();
            ConnectionControl last = new ConnectionControl();
            last.setResponseRequired(true);
            client.send(messages.toArray(Command[]::new));
            client.send(last);
            client.take(KeepAliveInfo.class);
            for (int i = 0; i < 6; i++) {
                assertThat(client.next(Command.class)).isInstanceOf(KeepAliveInfo.class);
            }

            MessageConsumer consumer = session().createConsumer(queue);
            for (ActiveMQMessage sent : messages) {
                assertThat(next(consumer).getJMSMessageID()).isEqualTo(sent.getJMSMessageID());
            }
            assertThat(client.next(Response.class).isException()).isFalse();
        }
    }
}
