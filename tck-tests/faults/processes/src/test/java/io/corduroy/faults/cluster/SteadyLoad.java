package io.corduroy.faults.cluster;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.harness.Delay;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * An application that sends PERSISTENT messages to a queue at a fixed rate, and one that receives them. How long a message takes is counted from when it was due, whatever held up its sender; and each has to come
 * once, in order.
 */
final class SteadyLoad implements AutoCloseable {
    private static final int BODY_BYTES = 1_024;
    private static final int RECEIVE_MS = 100;
    private static final long STANDSTILL_MS = 60_000;

    private final String url;
    private final String queue;
    private final long intervalNs;
    private final Recorder latenciesUs = new Recorder(3);
    private final List<String> faults = new CopyOnWriteArrayList<>();
    private final Thread sender = new Thread(this::send, "steady-sender");
    private final Thread receiver = new Thread(this::receive, "steady-receiver");
    /** Of the receiver: which message should come now, and which have not come though later ones have. */
    private long next;

    private final Set<Long> missed = new HashSet<>();
    private volatile boolean over;
    private volatile long sent;
    private final AtomicLong received = new AtomicLong();

    SteadyLoad(String url, String queue, int perSecond) {
        this.url = url;
        this.queue = queue;
        intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        receiver.start();
        sender.start();
    }

    private void send() {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            Queue to = context.createQueue(queue);
            JMSProducer producer = context.createProducer().setAsync(new CompletionListener() {
                @Override
                public void onCompletion(Message message) {}

                @Override
                public void onException(Message message, Exception exception) {
                    faults.add("a send failed: " + exception);
                }
            });
            byte[] rest = new byte[BODY_BYTES - 2 * Long.BYTES];
            long firstNs = System.nanoTime();
            for (long number = 0; !over; number++) {
                long dueNs = firstNs + number * intervalNs;
                Delay.forNs(dueNs - System.nanoTime());
                BytesMessage message = context.createBytesMessage();
                message.writeLong(number);
                message.writeLong(dueNs);
                message.writeBytes(rest);
                producer.send(to, message);
                sent = number + 1;
            }
        } catch (JMSException | JMSRuntimeException e) {
            faults.add("the sender failed: " + e);
        }
    }

    private void receive() {
        try (JMSContext context = new CorduroyConnectionFactory(url).createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createQueue(queue));
            while (!over || sender.isAlive() || received.get() < sent) {
                if (consumer.receive(RECEIVE_MS) instanceof BytesMessage message) {
                    long number = message.readLong();
                    latenciesUs.recordValue(
                            Math.max(0, TimeUnit.NANOSECONDS.toMicros(System.nanoTime() - message.readLong())));
                    judge(number, message.getJMSRedelivered());
                }
            }
        } catch (JMSException | JMSRuntimeException e) {
            faults.add("the receiver failed: " + e);
        }
    }

    /** Each has to come once, and in its place; one that comes again, as far as the broker knows, may come later. */
    private void judge(long number, boolean again) {
        boolean isMissed = missed.remove(number);
        if (number < next && !(isMissed && again)) {
            faults.add("message " + number + " came after " + (next - 1) + (isMissed ? "" : ", for the second time"));
        }
        for (; next < number; next++) {
            missed.add(next);
        }
        next = Math.max(next, number + 1);
        received.incrementAndGet();
    }

    /** In microseconds, of all that have come since this was asked last. */
    Histogram latencies() {
        return latenciesUs.getIntervalHistogram();
    }

    /** How many messages have been sent. */
    long sent() {
        return sent;
    }

    /** How many messages have arrived. */
    long received() {
        return received.get();
    }

    /** Sends no more, and waits for what is on its way. */
    @Override
    public void close() {
        over = true;
        try {
            sender.join(STANDSTILL_MS);
            receiver.join(STANDSTILL_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (receiver.isAlive()) {
            faults.add("of " + sent + " messages " + received + " came within a minute");
        }
    }

    /** What was lost, came twice or out of order, or threw; complete when this is closed. */
    List<String> faults() {
        return List.copyOf(faults);
    }
}
