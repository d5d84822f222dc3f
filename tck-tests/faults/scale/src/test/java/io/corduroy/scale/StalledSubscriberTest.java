package io.corduroy.scale;

import static io.corduroy.scale.Stage.say;
import static io.corduroy.scale.Stage.size;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationRuntimeException;
import jakarta.jms.Topic;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A non-durable subscriber never reads while its topic gets messages until the memory limit refuses them. Other destinations
 * keep working throughout, also while the subscriber closes. Prints the backlog and a bystander's longest round trip.
 */
@Tag("full")
class StalledSubscriberTest {
    private static final int HEAP_MIB = size("stalled.heap", 64);
    private static final int AT_LEAST = size("stalled.messages", 500_000);
    private static final int OTHER_BACKLOG = 10_000;

    @Test
    void otherDestinationsAreUnaffected() throws Exception {
        try (Stage stage = startedStage();
                JMSContext screen = stage.factory().createContext();
                JMSContext feed = stage.factory().createContext()) {
            Topic prices = screen.createTopic("prices");
            JMSConsumer stalled = screen.createConsumer(prices);
            AtomicBoolean over = new AtomicBoolean();
            FutureTask<Long> bystander = new FutureTask<>(() -> longestRoundTripMs(stage, over));
            new Thread(bystander).start();

            JMSProducer ticker = feed.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
            long sent = 0;
            try {
                for (; sent < 10L * AT_LEAST; sent++) {
                    ticker.send(prices, "tick");
                }
            } catch (ResourceAllocationRuntimeException e) {
                assertThat(e).hasMessageContaining("prices").hasMessageContaining("non-durable subscription");
            }
            long heapBytes = stage.heapBytes();
            fillAndDrain(feed, DeliveryMode.PERSISTENT);
            fillAndDrain(feed, DeliveryMode.NON_PERSISTENT);
            stalled.close();
            fillAndDrain(feed, DeliveryMode.PERSISTENT);
            over.set(true);

            say(
                    "stalled behind %d messages, heap %d MiB; the bystander's longest round trip %d ms",
                    sent, Stage.mib(heapBytes), bystander.get());
            assertThat(sent).isBetween((long) AT_LEAST, 10L * AT_LEAST - 1);
            stage.passed();
        }
    }

    private static Stage startedStage() throws Exception {
        Stage stage = new Stage("stalled", List.of("-Xmx" + HEAP_MIB + "m"));
        stage.server.start();
        return stage;
    }

    private static void fillAndDrain(JMSContext connection, int deliveryMode) {
        try (JMSContext context = connection.createContext(JMSContext.SESSION_TRANSACTED)) {
            Queue orders = context.createQueue("orders");
            JMSProducer producer = context.createProducer().setDeliveryMode(deliveryMode);
            for (int i = 1; i <= OTHER_BACKLOG; i++) {
                producer.send(orders, String.valueOf(i));
                if (i % 100 == 0) {
                    context.commit();
                }
            }
            JMSConsumer consumer = context.createConsumer(orders);
            for (int i = 1; i <= OTHER_BACKLOG; i++) {
                assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo(String.valueOf(i));
                if (i % 1_000 == 0) {
                    context.commit();
                }
            }
        }
    }

    private static long longestRoundTripMs(Stage stage, AtomicBoolean over) {
        long longestNs = 0;
        try (JMSContext context = stage.factory().createContext()) {
            Queue queue = context.createQueue("bystander");
            JMSConsumer consumer = context.createConsumer(queue);
            for (int i = 0; !over.get(); i++) {
                long startNs = System.nanoTime();
                context.createProducer().send(queue, String.valueOf(i));
                assertThat(consumer.receiveBody(String.class, 60_000)).isEqualTo(String.valueOf(i));
                longestNs = Math.max(longestNs, i == 0 ? 0 : System.nanoTime() - startNs);
            }
        }
        return TimeUnit.NANOSECONDS.toMillis(longestNs);
    }
}
