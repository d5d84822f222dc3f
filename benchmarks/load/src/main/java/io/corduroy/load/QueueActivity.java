package io.corduroy.load;

import jakarta.jms.BytesMessage;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A neighbour with a plain queue, which commits the messages of each step together. */
final class QueueActivity implements Neighbour.Activity {

    private static final int FILL_TRANSACTION = 500;

    private final ConnectionFactory factory;
    private final JMSContext context;
    private final Queue queue;
    private final byte[] body;

    QueueActivity(ConnectionFactory factory, String name, int bodyBytes) {
        this.factory = factory;
        this.context = factory.createContext(JMSContext.SESSION_TRANSACTED);
        this.queue = context.createQueue(name);
        this.body = new byte[bodyBytes];
        new Random(1).nextBytes(body);
        context.start();
    }

    @Override
    public void step(int messages) throws JMSException {
        for (int i = 0; i < messages; i++) {
            BytesMessage message = context.createBytesMessage();
            message.writeBytes(body);
            context.createProducer().send(queue, message);
        }
        context.commit();
    }

    /** Fills the queue, and returns an activity that searches it instead of sending. */
    Neighbour.Activity browsing(int backlog) throws JMSException {
        for (int sent = 0; sent < backlog; sent += FILL_TRANSACTION) {
            step(FILL_TRANSACTION);
        }
        return messages -> {
            try (QueueBrowser browser = context.createBrowser(queue, "customer LIKE '%x'")) {
                if (browser.getEnumeration().hasMoreElements()) {
                    throw new IllegalStateException(queue + " has messages of another application");
                }
            }
        };
    }

    /** Adds a consumer that commits after so many messages, which must be those of one step. */
    Neighbour.Activity consuming(int perStep) {
        Semaphore consumedSteps = new Semaphore(0);
        CompletableFuture<Void> consumer = CompletableFuture.runAsync(
                () -> consume(perStep, consumedSteps), task -> new Thread(task, "consumer").start());
        return new Neighbour.Activity() {
            @Override
            public void step(int messages) throws JMSException {
                QueueActivity.this.step(messages);
            }

            @Override
            public void catchUp(int steps) throws InterruptedException, ExecutionException {
                while (!consumedSteps.tryAcquire(steps, 1, TimeUnit.SECONDS)) {
                    if (consumer.isDone()) {
                        consumer.get();
                    }
                }
            }
        };
    }

    private void consume(int perStep, Semaphore consumedSteps) {
        try (JMSContext own = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            JMSConsumer consumer = own.createConsumer(queue);
            byte[] read = new byte[body.length];
            while (true) {
                for (int i = 0; i < perStep; i++) {
                    ((BytesMessage) consumer.receive()).readBytes(read);
                }
                own.commit();
                consumedSteps.release();
            }
        } catch (JMSException e) {
            throw new IllegalStateException("cannot read a message of " + queue, e);
        }
    }
}
