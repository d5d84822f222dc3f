package io.corduroy.openwire;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.OpenWireClient;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.activemq.command.ActiveMQMessage;
import org.apache.activemq.command.ActiveMQQueue;
import org.apache.activemq.command.ConsumerId;
import org.apache.activemq.command.MessageDispatch;
import org.junit.jupiter.api.Test;

/** Which consumer gets a message, and when. */
class DispatchTest extends ListenerFixture {
    @Test
    void aGroupStaysWithOneConsumer() throws Exception {
        try (OpenWireClient client = raw().logIn()) {
            client.must(client.consumer(wireQueue(), 100));
            client.must(client.consumer(wireQueue(), 100));
            Map<String, ConsumerId> owners = new HashMap<>();
            for (int i = 0; i < 15; i++) {
                ActiveMQMessage message = client.message(wireQueue(), 1);
                message.setGroupID("g" + i % 5);
                client.must(message);
                MessageDispatch got = client.next(MessageDispatch.class);

                assertThat(owners.computeIfAbsent(got.getMessage().getGroupID(), group -> got.getConsumerId()))
                        .isEqualTo(got.getConsumerId());
            }
            assertThat(Set.copyOf(owners.values())).hasSize(2);
        }
    }

    @Test
    void anExclusiveConsumerGetsAllUntilItCloses() throws Exception {
        Queue exclusive = new ActiveMQQueue(queue.getQueueName() + "?consumer.exclusive=true");
        MessageConsumer active = session().createConsumer(exclusive);
        MessageConsumer standby = session().createConsumer(exclusive);
        send("a", "b", "c");

        assertThat(List.of(show(next(active)), show(next(active)))).containsExactly("a", "b");
        active.close();
        assertThat(show(next(standby))).isEqualTo("c");
    }

    @Test
    void aScheduledMessageWaitsForItsDelay() throws Exception {
        Session session = session();
        MessageConsumer consumer = session.createConsumer(queue);
        for (long delayMs : new long[] {3_600_000, 200}) {
            Message message = session.createTextMessage("after " + delayMs);
            message.setLongProperty("AMQ_SCHEDULED_DELAY", delayMs);
            session.createProducer(queue).send(message);
        }

        Message due = next(consumer);
        assertThat(show(due)).isEqualTo("after 200");
        assertThat(gateway.nowMs() - due.getJMSTimestamp()).isGreaterThanOrEqualTo(200);
    }
}
