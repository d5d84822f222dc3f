package io.corduroy.load;

import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** A topic with many durable subscriptions that have listeners, and one asynchronous publisher. Each message matches one selector. */
final class SelectiveSubscriptions implements StandingLoad, CompletionListener {

    private static final int CONNECTIONS = 10;
    private static final int PER_SESSION = 100;
    private static final long NO_PROGRESS_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(2);
    /** The window holds no more than the provider delivers in this time, so that a slow one ends its pass in time. */
    private static final double WINDOW_SECONDS = 0.25;

    private final JmsProvider provider;
    private final Workload workload;
    private final boolean like;
    private final KeyedReceipts receipts;
    private final List<Connection> connections = new ArrayList<>();
    private final Session session;
    private final Topic topic;
    private final MessageProducer producer;
    private final Semaphore room = new Semaphore(0);
    private final AtomicReference<Exception> failure = new AtomicReference<>();
    private int window = 1;
    private long sent;

    SelectiveSubscriptions(JmsProvider provider, Workload workload)
            throws JMSException, ExecutionException, InterruptedException {
        this.provider = provider;
        this.workload = workload;
        this.like = workload.shape() == Workload.Shape.LIKE_SUBSCRIPTIONS;
        this.receipts = new KeyedReceipts(workload.consumers());
        this.session = connect().createSession(false, Session.AUTO_ACKNOWLEDGE);
        this.topic = session.createTopic(StandingLoad.newName("subscriptions"));
        this.producer = session.createProducer(null);
        producer.setDeliveryMode(workload.deliveryMode());

        List<FutureTask<Boolean>> subscribers = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            Connection connection = connect();
            int firstKey = i;
            subscribers.add(new FutureTask<>(() -> {
                subscribe(connection, firstKey);
                return true;
            }));
            new Thread(subscribers.get(i), "subscriber-" + i).start();
        }
        for (FutureTask<Boolean> subscriber : subscribers) {
            subscriber.get();
        }
    }

    private Connection connect() throws JMSException {
        Connection connection = provider.factory().createConnection();
        connections.add(connection);
        return connection;
    }

    private void subscribe(Connection connection, int firstKey) throws JMSException {
        connection.setClientID(topic.getTopicName() + "-" + firstKey);
        Session listening = null;
        for (int key = firstKey; key < workload.consumers(); key += CONNECTIONS) {
            if (listening == null || key / CONNECTIONS % PER_SESSION == 0) {
                listening = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            }
            int selected = key;
            String selector = like ? KEY + " LIKE '" + key + "/%'" : KEY + " = '" + valueOf(key) + "'";
            provider.subscribe(listening, topic, "subscription-" + key, selector)
                    .setMessageListener(message -> arrived(selected, message));
        }
        connection.start();
    }

    private static String valueOf(int key) {
        return key + "/orders";
    }

    private void arrived(int key, Message message) {
        try {
            Letter letter = JmsProvider.letter((BytesMessage) message);
            receipts.addSelected(key, letter.number(), System.nanoTime() - letter.dueNs());
        } catch (JMSException | RuntimeException e) {
            failure.compareAndSet(null, e);
        }
    }

    /** A burst, which waits for no confirmation. */
    @Override
    public Result step(int messages) throws Exception {
        window = messages;
        return StandingLoad.super.step(messages);
    }

    @Override
    public Result pass(long limitMs, int limitMessages) throws Exception {
        receipts.begin();
        long fromNs = System.nanoTime();
        room.release(window);
        int left = limitMessages;
        do {
            awaitRoom();
            send();
        } while (--left > 0 && System.nanoTime() - fromNs < TimeUnit.MILLISECONDS.toNanos(limitMs));
        for (int i = 0; i < window; i++) {
            awaitRoom();
        }
        awaitArrivals();
        Result result = receipts.result((System.nanoTime() - fromNs) / 1e9, sent);
        Exception why = failure.get();
        if (why != null) {
            throw why;
        }
        window = (int) Math.max(1, Math.min(workload.window(), result.perSecond() * WINDOW_SECONDS));
        return result;
    }

    private void awaitRoom() throws InterruptedException {
        if (!room.tryAcquire(NO_PROGRESS_NS, TimeUnit.NANOSECONDS)) {
            throw new IllegalStateException("the provider has stopped confirming sends");
        }
    }

    private void send() throws JMSException {
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(workload.body(new Letter(0, sent, System.nanoTime())));
        message.setStringProperty(KEY, valueOf(receipts.keyOf(sent++)));
        provider.sendWithoutWaiting(producer, topic, message, this);
    }

    private void awaitArrivals() {
        long progressNs = System.nanoTime();
        for (long before = receipts.count(); before < sent && System.nanoTime() - progressNs < NO_PROGRESS_NS; ) {
            LockSupport.parkNanos(POLL_NS);
            if (receipts.count() > before) {
                before = receipts.count();
                progressNs = System.nanoTime();
            }
        }
    }

    @Override
    public void onCompletion(Message message) {
        room.release();
    }

    @Override
    public void onException(Message message, Exception exception) {
        failure.compareAndSet(null, exception);
        room.release();
    }

    @Override
    public void close() throws JMSException {
        for (Connection connection : connections) {
            connection.close();
        }
    }
}
