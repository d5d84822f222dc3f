package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.corduroy.junit.CorduroyExtension;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ReminderTest {

    @RegisterExtension
    final CorduroyExtension broker = new CorduroyExtension();

    @Test
    void aDelayedReminderSurvivesARestart(ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            Queue reminders = jms.createQueue("reminders");
            jms.createProducer().setDeliveryDelay(Duration.ofDays(7).toMillis()).send(reminders, "pay");

            broker.restart();
            broker.advanceClock(Duration.ofDays(7));

            assertEquals("pay", jms.createConsumer(reminders).receiveBody(String.class, 30_000));
        }
    }
}
