package io.corduroy.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class CorduroyExtensionTest {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<Path> DIRECTORIES = new ArrayList<>();

    @RegisterExtension
    final CorduroyExtension broker = new CorduroyExtension().withSetting("node.partitions", "2");

    @BeforeEach
    void rememberTheDirectory() {
        DIRECTORIES.add(Path.of(broker.url().substring("corduroy:embedded:".length())));
    }

    @AfterAll
    static void everyDirectoryIsDeleted() {
        assertThat(DIRECTORIES)
                .isNotEmpty()
                .allSatisfy(directory -> assertThat(directory).doesNotExist());
    }

    private static String next(JMSConsumer consumer) {
        return consumer.receiveBody(String.class, 20_000);
    }

    @RepeatedTest(2)
    void eachTestStartsEmptyAndKeepsMessagesBetweenConnections(ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            jms.createProducer().send(jms.createQueue("orders"), "first").send(jms.createQueue("orders"), "left over");
        }

        try (JMSContext jms = factory.createContext()) {
            assertThat(next(jms.createConsumer(jms.createQueue("orders")))).isEqualTo("first");
        }
    }

    @Test
    void aRestartKeepsPersistentMessagesAndOpenConnections(ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            Queue queue = jms.createQueue("orders");
            jms.createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT).send(queue, "lost");
            jms.createProducer().send(queue, "kept");

            broker.restart();
            JMSConsumer consumer = jms.createConsumer(queue);
            assertThat(next(consumer)).isEqualTo("kept");

            broker.restart();
            jms.createProducer().send(queue, "afterwards");
            assertThat(next(consumer)).isEqualTo("afterwards");
        }
    }

    @Test
    void delaysCountFromTheAdvancedClockAlsoAfterARestart(ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            Queue queue = jms.createQueue("orders");
            JMSConsumer consumer = jms.createConsumer(queue);
            for (int round = 0; round < 2; round++) {
                jms.createProducer().setDeliveryDelay(HOUR.toMillis()).send(queue, "round " + round);

                broker.advanceClock(Duration.ofMinutes(55));
                assertThat(consumer.receive(50)).isNull();
                broker.advanceClock(Duration.ofMinutes(5));
                assertThat(next(consumer)).isEqualTo("round " + round);
                broker.restart();
            }
        }
    }

    @Test
    void messagesExpireOnTheBrokerAndInThePrefetchBuffer(ConnectionFactory factory) {
        try (JMSContext jms = factory.createContext()) {
            List<Queue> queues = List.of(jms.createQueue("prefetched"), jms.createQueue("stored"));
            JMSConsumer prefetching = jms.createConsumer(queues.get(0));
            queues.forEach(
                    queue -> jms.createProducer().setTimeToLive(HOUR.toMillis()).send(queue, "stale"));

            broker.advanceClock(Duration.ofDays(400));
            queues.forEach(
                    queue -> jms.createProducer().setTimeToLive(HOUR.toMillis()).send(queue, "fresh"));

            assertThat(next(prefetching)).isEqualTo("fresh");
            assertThat(next(jms.createConsumer(queues.get(1)))).isEqualTo("fresh");
            assertThat(broker.now()).isAfter(Instant.now().plus(Duration.ofDays(399)));
        }
    }

    @Test
    void theClockEndsARedeliveryDelay() {
        CorduroyConnectionFactory factory = broker.connectionFactory();
        factory.setOption("redeliveryDelayMs", "60000");
        try (JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = jms.createConsumer(jms.createQueue("orders"));
            jms.createProducer().send(jms.createQueue("orders"), "retried");
            jms.commit();
            assertThat(next(consumer)).isEqualTo("retried");
            jms.rollback();
            assertThat(consumer.receive(50)).isNull();

            broker.advanceClock(HOUR);

            assertThat(next(consumer)).isEqualTo("retried");
        }
    }

    @Test
    void misuseIsExplained() {
        assertThatThrownBy(() -> broker.advanceClock(HOUR.negated())).hasMessageContaining("cannot advance");
        assertThatThrownBy(() -> broker.withSetting("node.partitions", "3")).hasMessageContaining("running broker");
        assertThatThrownBy(new CorduroyExtension()::url).hasMessageContaining("@RegisterExtension");
    }
}
