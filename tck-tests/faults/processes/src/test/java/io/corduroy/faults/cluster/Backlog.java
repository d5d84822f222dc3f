package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Messages that wait in a queue: sent as fast as the cluster takes them, and looked at one by one in the end. */
final class Backlog {
    private static final String QUEUE = "backlog";
    private static final int BODY_BYTES = 16 << 10;
    private static final int STANDSTILL_MS = 60_000;

    private final String url;
    private final long count;
    private final byte[] rest = new byte[BODY_BYTES - Long.BYTES];

    Backlog(String url, int mib) {
        this.url = url;
        count = ((long) mib << 20) / BODY_BYTES;
        new Random(mib).nextBytes(rest); // nothing that a disk could make smaller
    }

    void fill() throws JMSException {
        AtomicLong confirmed = new AtomicLong();
        AtomicReference<@Nullable Exception> refused = new AtomicReference<>();
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            Queue queue = context.createQueue(QUEUE);
            JMSProducer producer = context.createProducer().setAsync(new CompletionListener() {
                @Override
                public void onCompletion(Message message) {
                    confirmed.incrementAndGet();
                }

                @Override
                public void onException(Message message, Exception exception) {
                    refused.compareAndSet(null, exception);
                }
            });
            for (long number = 0; number < count && refused.get() == null; number++) {
                BytesMessage message = context.createBytesMessage();
                message.writeLong(number);
                message.writeBytes(rest);
                producer.send(queue, message); // waits when too many are under way
            }
        } // and for all of them
        assertThat(refused.get()).as("a send was refused").isNull();
        assertThat(confirmed.get()).as("sent").isEqualTo(count);
    }

    /** Receives all, each once, whole and in order, and nothing else. */
    void consume() throws JMSException {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext(JMSContext.DUPS_OK_ACKNOWLEDGE)) {
            JMSConsumer consumer = context.createConsumer(context.createQueue(QUEUE));
            byte[] found = new byte[rest.length];
            for (long number = 0; number < count; number++) {
                Message message = consumer.receive(STANDSTILL_MS);
                assertThat(message).as("message %d of %d", number, count).isInstanceOf(BytesMessage.class);
                BytesMessage bytes = (BytesMessage) message;
                assertThat(bytes.readLong()).as("number of the next message").isEqualTo(number);
                assertThat(bytes.readBytes(found)).isEqualTo(rest.length);
                assertThat(found).as("body of message %d", number).isEqualTo(rest);
            }
            assertThat(consumer.receiveNoWait()).as("one more than were sent").isNull();
        }
    }
}
