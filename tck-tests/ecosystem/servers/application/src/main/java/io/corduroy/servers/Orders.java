package io.corduroy.servers;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Orders that go on coming while something breaks, and what has become of each in the end. */
final class Orders implements AutoCloseable {

    private static final int UNANSWERED = 200;
    private static final long TIMEOUT_MS = 180_000;

    private final String url;
    private final JMSContext sending;
    private final JMSContext receiving;
    private final Thread sender = new Thread(this::send, "orders");
    private final Semaphore free = new Semaphore(UNANSWERED);
    private volatile boolean stopping;

    private final List<String> sent = new ArrayList<>(); // the sender's until it has ended

    // Guarded by this
    private final Map<String, Set<String>> answers = new HashMap<>(); // message IDs by text
    private long lastAnswerNs = System.nanoTime();
    private long longestPauseNs;

    /** Begins to send them. */
    Orders(String url) {
        this.url = url;
        sending = Brokers.clients(url).createContext();
        receiving = Brokers.clients(url).createContext();
        JMSConsumer consumer = receiving.createConsumer(receiving.createQueue("answers"));
        consumer.setMessageListener(this::onAnswer);
        sender.start();
    }

    private void send() {
        while (!stopping) {
            free.acquireUninterruptibly();
            String text = "order " + sent.size() + (sent.size() % 10 == 0 ? ", fails once" : "");
            sending.createProducer().send(sending.createQueue("orders"), text);
            sent.add(text);
        }
    }

    /** A broker that was killed may bring the same message again, but not another one with the same text. */
    private synchronized void onAnswer(Message answer) {
        try {
            Set<String> ids = answers.computeIfAbsent(answer.getBody(String.class), text -> new HashSet<>());
            if (ids.isEmpty()) {
                free.release();
            }
            ids.add(answer.getJMSMessageID());
            long nowNs = System.nanoTime();
            longestPauseNs = Math.max(longestPauseNs, nowNs - lastAnswerNs);
            lastAnswerNs = nowNs;
            notifyAll();
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The longest time without a reply. */
    synchronized long longestPauseMs() {
        return TimeUnit.NANOSECONDS.toMillis(longestPauseNs);
    }

    synchronized void forgetPauses() {
        longestPauseNs = 0;
    }

    /** Waits for this many more replies. */
    synchronized void awaitAnswers(int more) throws InterruptedException {
        awaitAnswered(answers.size() + more);
    }

    private synchronized void awaitAnswered(int count) throws InterruptedException {
        long deadlineNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS);
        while (answers.size() < count) {
            long leftMs = TimeUnit.NANOSECONDS.toMillis(deadlineNs - System.nanoTime());
            assertThat(leftMs)
                    .as("%s orders are answered, waiting for %s", answers.size(), count)
                    .isPositive();
            wait(leftMs);
        }
    }

    /**
     * Sends no more, and checks that the replies and the database have each order once, and that nothing is in doubt.
     */
    void finish() throws Exception {
        stopping = true;
        free.release();
        sender.join();
        awaitAnswered(sent.size());

        assertThat(InDoubt.afterRecovery(url, TIMEOUT_MS)).isEmpty();
        assertThat(Database.done()).containsExactlyInAnyOrderElementsOf(sent);
        synchronized (this) {
            assertThat(answers.keySet()).hasSameSizeAs(sent);
            assertThat(answers).allSatisfy((text, ids) -> assertThat(ids).hasSize(1));
        }
    }

    @Override
    public void close() {
        stopping = true;
        free.release();
        receiving.close();
        sending.close();
    }
}
