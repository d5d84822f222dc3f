package io.corduroy.load;

import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Workers on one deep queue. Either each selects its own key, or they share message groups, commit each message and roll one in a
 * hundred back once. A latency is the time that a worker waits for a message.
 *
 * <p>The consumers stay open between passes, but a worker needs a permit for each message.
 */
final class SharedBacklog implements StandingLoad {

    private static final int CONNECTIONS = 10;
    private static final int FILL_TRANSACTION = 1_000;
    private static final int ROLLBACK_EVERY = 100;
    private static final String FAILS = "fails";
    private static final long NO_PROGRESS_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private final Workload workload;
    private final boolean grouped;
    private final KeyedReceipts receipts;
    private final List<Connection> connections = new ArrayList<>();
    private final List<Thread> workers = new ArrayList<>();
    private final Session filling;
    private final MessageProducer producer;
    private final SplittableRandom random = new SplittableRandom(1);
    private final Semaphore permits = new Semaphore(0);
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private long sent;

    SharedBacklog(ConnectionFactory factory, Workload workload) throws JMSException {
        this.workload = workload;
        this.grouped = workload.shape() == Workload.Shape.GROUPS;
        this.receipts = new KeyedReceipts(grouped ? workload.shares() : workload.consumers());
        for (int i = 0; i <= CONNECTIONS; i++) {
            connections.add(factory.createConnection());
        }
        this.filling = connections.get(CONNECTIONS).createSession(true, Session.SESSION_TRANSACTED);
        Queue queue = filling.createQueue(StandingLoad.newName(grouped ? "groups" : "selectors"));
        this.producer = filling.createProducer(queue);
        producer.setDeliveryMode(workload.deliveryMode());

        for (Connection connection : connections) {
            connection.start();
        }
        // Filling is faster without consumers, but then the first of them might get all groups.
        if (!grouped) {
            topUp();
        }
        for (int i = 0; i < workload.consumers(); i++) {
            int number = i;
            Session session = connections.get(i % CONNECTIONS).createSession(grouped, Session.AUTO_ACKNOWLEDGE);
            MessageConsumer consumer = session.createConsumer(queue, grouped ? null : KEY + " = " + number);
            workers.add(new Thread(() -> work(session, consumer, number), "worker-" + number));
        }
        workers.forEach(Thread::start);
    }

    @Override
    public void topUp() throws JMSException {
        for (long end = receipts.count() + workload.messages(); sent < end; ) {
            BytesMessage message = filling.createBytesMessage();
            message.writeBytes(workload.body(new Letter(0, sent, 0)));
            if (grouped) {
                message.setStringProperty("JMSXGroupID", "account-" + receipts.keyOf(sent));
                message.setBooleanProperty(FAILS, random.nextInt(ROLLBACK_EVERY) == 0);
            } else {
                message.setIntProperty(KEY, receipts.keyOf(sent));
            }
            producer.send(message);
            if (++sent % FILL_TRANSACTION == 0 || sent == end) {
                filling.commit();
            }
        }
    }

    private void work(Session session, MessageConsumer consumer, int worker) {
        try {
            while (true) {
                permits.acquire();
                long fromNs = System.nanoTime();
                if (!(consumer.receive() instanceof BytesMessage message)) {
                    return; // closed
                }
                long number = JmsProvider.letter(message).number();
                if (!grouped) {
                    receipts.addSelected(worker, number, System.nanoTime() - fromNs);
                } else if (message.getBooleanProperty(FAILS) && !message.getJMSRedelivered()) {
                    session.rollback();
                } else {
                    receipts.add(number, System.nanoTime() - fromNs); // after the commit its group may move
                    session.commit();
                }
            }
        } catch (JMSException | InterruptedException | RuntimeException e) {
            failure.compareAndSet(null, e); // also from closing, after the last pass
        }
    }

    @Override
    public Result pass(long limitMs, int limitMessages) throws Exception {
        receipts.begin();
        long fromNs = System.nanoTime();
        long progressNs = fromNs;
        permits.release(limitMessages);
        int left = limitMessages;
        do {
            LockSupport.parkNanos(POLL_NS);
            if (permits.availablePermits() < left) {
                left = permits.availablePermits();
                progressNs = System.nanoTime();
            }
        } while (left > 0
                && System.nanoTime() - fromNs < TimeUnit.MILLISECONDS.toNanos(limitMs)
                && System.nanoTime() - progressNs < NO_PROGRESS_NS);
        permits.drainPermits();
        Exception why = failure.get();
        if (why != null) {
            throw why;
        }
        return receipts.result((System.nanoTime() - fromNs) / 1e9, 0);
    }

    @Override
    public void close() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
        workers.forEach(Thread::interrupt);
    }
}
