package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.protocol.AdminVerb;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Queue;
import jakarta.jms.ResourceAllocationRuntimeException;
import java.util.Map;
import java.util.Random;

/** Leaves delayed messages that fill most of a queue's {@code max-bytes}. From cluster level 7, a checkpoint stores their total. */
final class DelayedBytesWorkload {
    private static final long TIMEOUT_MS = 60_000;
    private static final long DELAY_MS = 24 * 3_600_000;

    /** Above 32,768 a schedule is paged with any heap, and only then does a checkpoint have the total. */
    private static final int MESSAGES = 33_000;

    private static final int LIMIT_BYTES = 3 << 20;

    private final String queue;
    private long bytes;

    DelayedBytesWorkload(String queue) {
        this.queue = queue;
    }

    void write(Build client, String url) throws Exception {
        try (Admin admin = new Admin(client, url);
                JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED)) {
            admin.ask(AdminVerb.QUEUE_CREATE, Map.of("name", queue, "max-bytes", LIMIT_BYTES + "B"));
            JMSProducer producer = context.createProducer().setDeliveryDelay(DELAY_MS);
            Queue destination = context.createQueue(queue);
            for (int number = 0; number < MESSAGES; number++) {
                producer.send(destination, text(number));
            }
            context.commit();
            bytes = admin.metric(AdminVerb.QUEUE_STAT, queue, "bytes");
        }
        assertThat(bytes).isBetween(LIMIT_BYTES / 2L, (long) LIMIT_BYTES);
    }

    /** The total is the one that the writer has reported. */
    void assertCounted(Admin admin) throws JMSException {
        assertThat(admin.stat(AdminVerb.QUEUE_STAT, queue))
                .containsEntry("delayed", Integer.toString(MESSAGES))
                .containsEntry("bytes", Long.toString(bytes));
    }

    /** The total counts toward the limit, and returns to 0 when the messages have left. */
    void check(Build client, String url) throws Exception {
        byte[] halfTheLimit = new byte[LIMIT_BYTES / 2];
        new Random(1).nextBytes(halfTheLimit);
        try (Admin admin = new Admin(client, url);
                JMSContext context = client.client(url).createContext(JMSContext.SESSION_TRANSACTED);
                JMSContext sender = context.createContext(JMSContext.AUTO_ACKNOWLEDGE)) {
            assertCounted(admin);
            assertThatThrownBy(() -> sender.createProducer().send(sender.createQueue(queue), halfTheLimit))
                    .isInstanceOf(ResourceAllocationRuntimeException.class)
                    .hasMessageContaining("max-bytes");

            admin.ask(AdminVerb.MESSAGE_DELIVER, Map.of("name", queue, "limit", "1"));
            assertThat(context.createConsumer(context.createQueue(queue)).receiveBody(String.class, TIMEOUT_MS))
                    .isEqualTo(text(0));
            context.commit();
            assertThat(admin.ask(AdminVerb.MESSAGE_PURGE, Map.of("name", queue, "delayed", "true")))
                    .containsExactly(Map.of("affected", Integer.toString(MESSAGES - 1)));

            assertThat(admin.stat(AdminVerb.QUEUE_STAT, queue)).containsEntry("bytes", "0");
        }
    }

    private static String text(int number) {
        return "reminder %040d".formatted(number);
    }
}
