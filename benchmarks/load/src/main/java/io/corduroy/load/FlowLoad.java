package io.corduroy.load;

import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/**
 * Producers that do not wait for confirmations, beside one listener. If the workload has no consumers, the listener waits on another
 * queue. The backlog is deleted with its queue, so a message counts as lost only if a later one has arrived.
 */
final class FlowLoad implements CompletionListener {
    private final JmsProvider sending;
    private final JmsProvider receiving;
    private final Workload workload;
    private final BenchCallbacks bench;
    private final String name = "flow" + StandingLoad.LAST_NAME.incrementAndGet();
    private final LongAdder sent = new LongAdder();
    private final KeyedReceipts receipts;
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private final CountDownLatch started;
    private volatile boolean over;

    FlowLoad(JmsProvider sending, JmsProvider receiving, Workload workload, BenchCallbacks bench) {
        this.sending = sending;
        this.receiving = receiving;
        this.workload = workload;
        this.bench = bench;
        receipts = new KeyedReceipts(workload.producers());
        started = new CountDownLatch(workload.producers());
    }

    Result run() throws Exception {
        bench.administer("queue/create", "\"name\": \"" + name + "\"");
        Result result;
        try (Connection connection = receiving.factory().createConnection()) {
            listen(connection);
            List<Thread> producers = IntStream.range(0, workload.producers())
                    .mapToObj(number -> new Thread(() -> produce(number, connection), "producer-" + number))
                    .toList();
            producers.forEach(Thread::start);
            started.await();
            result = measure();
            over = true;
            for (Thread producer : producers) {
                producer.join();
            }
        }
        Exception why = failure.get();
        if (why != null) {
            throw why;
        }
        bench.administer("queue/delete", "\"name\": \"" + name + "\", \"force\": true");
        return result;
    }

    private void listen(Connection connection) throws JMSException {
        connection.setExceptionListener(failure::set);
        Session session = connection.createSession();
        session.createConsumer(session.createQueue(workload.consumers() == 0 ? "quiet" : name))
                .setMessageListener(this::onMessage);
        connection.start();
    }

    private void onMessage(Message message) {
        if (workload.workMs() > 0) {
            SendSchedule.awaitNs(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(workload.workMs()));
        }
        try {
            receipts.add(((BytesMessage) message).readLong(), 0);
        } catch (JMSException e) {
            failure.set(e);
        }
    }

    private Result measure() throws InterruptedException, IOException {
        Thread.sleep(workload.warmupMs());
        bench.ask(BenchCallbacks.Request.BEGIN);
        long startNs = System.nanoTime();
        long sentBefore = sent.sum();
        receipts.begin();
        Thread.sleep(workload.measureMs());
        Result result = receipts.result((System.nanoTime() - startNs) / 1e9, 0).withSent(sent.sum() - sentBefore);
        bench.ask(BenchCallbacks.Request.END);
        return result;
    }

    private void produce(int number, Connection ofConsumer) {
        byte[] padding = new byte[workload.bodyBytes() - Long.BYTES];
        try (Connection own = workload.sharing() == Workload.Sharing.CONNECTION
                ? null
                : sending.factory().createConnection()) {
            Session session = (own == null ? ofConsumer : own).createSession();
            Queue queue = session.createQueue(name);
            MessageProducer producer = session.createProducer(null);
            producer.setDeliveryMode(workload.deliveryMode());
            started.countDown();
            long startNs = System.nanoTime();
            double perNs = workload.ratePerSecond() / 1e9 / workload.producers();
            for (long count = 0; !over; count++) {
                while (perNs > 0 && count > (System.nanoTime() - startNs) * perNs && !over) {
                    Thread.sleep(workload.producers()); // spinning would take the consumer's processor
                }
                BytesMessage message = session.createBytesMessage();
                message.writeLong(count * workload.producers() + number);
                message.writeBytes(padding);
                if (workload.persistent()) {
                    sending.sendWithoutWaiting(producer, queue, message, this);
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
