package io.corduroy.load;

import io.corduroy.load.FlowCell.Rates;
import io.corduroy.load.FlowCell.Sharing;
import io.corduroy.load.FlowCell.Speed;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * The client process of the flow control matrix. It runs the {@link FlowCell} on each line of its input. Its argument is the class of a
 * connection factory or {@link JmsProvider}.
 */
public final class FlowDriver implements CompletionListener {
    private static final byte[] BODY = new byte[1_024];
    private static final long SLOW_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private final FlowCell cell;
    private final LongAdder sent = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private final CountDownLatch started;
    private volatile boolean over;

    private FlowDriver(FlowCell cell) {
        this.cell = cell;
        started = new CountDownLatch(cell.producers());
    }

    /** Runs until its input ends or a cell fails. */
    public static void main(String[] args) throws Exception {
        Driver.exitOnFailure();
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            System.out.println(
                    new FlowDriver(FlowCell.ofLine(line)).run(args[0]).asLine());
        }
        System.exit(0);
    }

    private Rates run(String factory) throws Exception {
        JmsProvider sending = (JmsProvider) Driver.provider(factory, cell.url());
        // Equal factories of Corduroy share sockets.
        String apart =
                cell.url().startsWith("corduroy") ? (cell.url().contains("?") ? "&" : "?") + "multiplex=false" : "";
        JmsProvider receiving = cell.sharing() == Sharing.NOTHING
                ? (JmsProvider) Driver.provider(factory, cell.url() + apart)
                : sending;
        List<Thread> producers = new ArrayList<>();
        Rates rates;
        try (Connection connection = receiving.factory().createConnection()) {
            listen(connection);
            for (int number = 0; number < cell.producers(); number++) {
                producers.add(new Thread(() -> produce(sending, connection), "producer-" + number));
            }
            producers.forEach(Thread::start);
            started.await();
            rates = measure();
            over = true;
            for (Thread producer : producers) {
                producer.join();
            }
        }
        Exception why = failure.get();
        if (why != null) {
            throw why;
        }
        return rates;
    }

    private void listen(Connection connection) throws JMSException {
        connection.setExceptionListener(failure::set);
        Session session = connection.createSession(cell.acknowledgeMode());
        session.createConsumer(session.createQueue(cell.consumer() == Speed.IDLE ? "quiet" : FlowCell.QUEUE))
                .setMessageListener(message -> {
                    if (cell.consumer() == Speed.SLOW) {
                        SendSchedule.awaitNs(System.nanoTime() + SLOW_NS);
                    }
                    received.increment();
                });
        connection.start();
    }

    private Rates measure() throws InterruptedException {
        Thread.sleep(cell.warmupMs());
        long startNs = System.nanoTime();
        long sentBefore = sent.sum();
        long receivedBefore = received.sum();
        Thread.sleep(cell.measureMs());
        double seconds = (System.nanoTime() - startNs) / 1e9;
        return new Rates((sent.sum() - sentBefore) / seconds, (received.sum() - receivedBefore) / seconds);
    }

    private void produce(JmsProvider provider, Connection ofConsumer) {
        try (Connection own =
                cell.sharing() == Sharing.CONNECTION ? null : provider.factory().createConnection()) {
            Session session = (own == null ? ofConsumer : own).createSession();
            Queue queue = session.createQueue(FlowCell.QUEUE);
            MessageProducer producer = session.createProducer(null);
            producer.setDeliveryMode(cell.persistent() ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT);
            started.countDown();
            long startNs = System.nanoTime();
            double perNs = cell.ratePerSecond() / 1e9 / cell.producers();
            for (long count = 0; !over; count++) {
                while (perNs > 0 && count > (System.nanoTime() - startNs) * perNs && !over) {
                    Thread.sleep(cell.producers()); // spinning would take the consumer's processor
                }
                BytesMessage message = session.createBytesMessage();
                message.writeBytes(BODY);
                if (cell.persistent()) {
                    provider.sendWithoutWaiting(producer, queue, message, this);
                } else {
                    producer.send(queue, message);
                }
                sent.increment();
            }
        } catch (JMSException | InterruptedException | RuntimeException e) {
            failure.set(e);
            started.countDown();
        }
    }

    @Override
    public void onCompletion(Message message) {}

    /** Some clients fail the unconfirmed sends when they close. */
    @Override
    public void onException(Message message, Exception why) {
        if (!over) {
            failure.set(why);
        }
    }
}
