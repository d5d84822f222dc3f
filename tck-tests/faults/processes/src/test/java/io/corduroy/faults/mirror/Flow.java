package io.corduroy.faults.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.faults.Workers;
import io.corduroy.harness.Delay;
import io.corduroy.harness.Sizes;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A producer of numbered messages and a consumer that stays a backlog behind it. Each keeps one connection and session,
 * no call may fail, and the consumer must get every number once and in order.
 */
final class Flow {
    private static final long WAIT_MS = 240_000;
    private static final long PAUSE_MS = Sizes.of(100, 10);
    private static final int FURTHER_MESSAGES = 10;
    private static final int ACKNOWLEDGED_AT_ONCE = 7;

    /** More than a session's send window. */
    private static final int BURST = 9_000;

    private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    enum Sending {
        BLOCKING,
        /** It can also {@linkplain Flow#burstAtTheNextStall fill its window} during a switch. */
        ASYNCHRONOUS
    }

    enum Receiving {
        AUTO_ACKNOWLEDGE,
        CLIENT_ACKNOWLEDGE,
        LISTENER,
        DURABLE_SUBSCRIPTION
    }

    private final String name;
    private final CorduroyConnectionFactory factory;
    private final Receiving receiving;
    private final int backlog;
    private final Workers workers;
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong confirmed = new AtomicLong();
    private final AtomicLong received = new AtomicLong();
    private final AtomicLong burstLeft = new AtomicLong();
    private final CountDownLatch subscribed = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile long confirmedAtNs = System.nanoTime();

    /** Starts it. */
    Flow(String name, String url, Sending sending, Receiving receiving, int backlog, Workers workers) {
        this.name = name;
        this.receiving = receiving;
        this.backlog = backlog;
        this.workers = workers;
        factory = new CorduroyConnectionFactory(url);
        workers.start(name + " producer", () -> produce(sending));
        workers.start(name + " consumer", this::consume);
    }

    /** Waits until each has had further messages confirmed and received. */
    static void awaitProgress(List<Flow> flows) {
        flows.stream().map(Flow::progressFromNow).toList().forEach(Runnable::run);
    }

    private Runnable progressFromNow() {
        long enoughConfirmed = sent.get() + FURTHER_MESSAGES;
        long enoughReceived = received.get() + FURTHER_MESSAGES;
        return () -> workers.await(
                name + " goes on", () -> confirmed.get() >= enoughConfirmed && received.get() >= enoughReceived);
    }

    /** While confirmations stall, an asynchronous producer then sends without a pause, more than its window holds. */
    void burstAtTheNextStall() {
        burstLeft.set(BURST);
    }

    /** After the workers have finished: a new consumer gets only a new message, so every acknowledgment took effect. */
    void requireNothingLeft() throws JMSException {
        assertThat(received.get()).as("messages that %s received", name).isEqualTo(sent.get());
        try (Connection connection = connect()) {
            Session session = connection.createSession();
            session.createProducer(destination(session)).send(numbered(session, -1));
            connection.start();
            assertThat(consumer(session).receive(WAIT_MS).getLongProperty("number"))
                    .as("the first message that is left in %s", name)
                    .isEqualTo(-1);
        }
    }

    private void produce(Sending sending) throws JMSException, InterruptedException {
        subscribed.await();
        try (Connection connection = factory.createConnection()) {
            Session session = connection.createSession();
            MessageProducer producer = session.createProducer(destination(session));
            Confirmations confirmations = new Confirmations();
            for (boolean isLast = false; !isLast; ) {
                isLast = !workers.isRunning();
                Message message = numbered(session, sent.incrementAndGet());
                message.setBooleanProperty("last", isLast);
                if (sending == Sending.BLOCKING && sent.get() > backlog) {
                    producer.send(message);
                    confirmed.incrementAndGet();
                } else {
                    producer.send(message, confirmations);
                }
                if (sending == Sending.BLOCKING && sent.get() == backlog) {
                    workers.await(name + " has its backlog", () -> confirmed.get() == backlog);
                }
                boolean bursts = sending == Sending.ASYNCHRONOUS
                        && System.nanoTime() - confirmedAtNs > STALL_NS
                        && burstLeft.getAndDecrement() > 0;
                if (sent.get() > backlog && !bursts) {
                    Delay.forMs(PAUSE_MS);
                }
            }
            workers.await(name + " has all confirmations", () -> confirmed.get() == sent.get());
        }
    }

    private final class Confirmations implements CompletionListener {
        @Override
        public void onCompletion(Message message) {
            confirmedAtNs = System.nanoTime();
            try {
                assertThat(message.getLongProperty("number"))
                        .as("the next confirmation")
                        .isEqualTo(confirmed.incrementAndGet());
            } catch (JMSException | AssertionError e) {
                workers.fail(name, e);
            }
        }

        @Override
        public void onException(Message message, Exception exception) {
            workers.fail(name, exception);
        }
    }

    private void consume() throws JMSException, InterruptedException {
        try (Connection connection = connect()) {
            connection.setExceptionListener(failure -> workers.fail(name, failure));
            boolean acknowledges = receiving == Receiving.CLIENT_ACKNOWLEDGE;
            MessageConsumer consumer = consumer(
                    connection.createSession(acknowledges ? Session.CLIENT_ACKNOWLEDGE : Session.AUTO_ACKNOWLEDGE));
            subscribed.countDown();
            if (receiving == Receiving.LISTENER) {
                consumer.setMessageListener(this::onMessage);
                connection.start();
                ended.await();
                return;
            }
            connection.start();
            while (ended.getCount() > 0) {
                if (workers.isRunning() && sent.get() - received.get() <= backlog) {
                    Delay.forMs(PAUSE_MS);
                    continue;
                }
                Message message = requireNext(consumer.receive(WAIT_MS));
                if (acknowledges && (received.get() % ACKNOWLEDGED_AT_ONCE == 0 || ended.getCount() == 0)) {
                    message.acknowledge();
                }
            }
        }
    }

    private void onMessage(Message message) {
        try {
            requireNext(message);
        } catch (JMSException | AssertionError e) {
            workers.fail(name, e);
        }
    }

    private Message requireNext(@Nullable Message message) throws JMSException {
        if (message == null) {
            throw new AssertionError("no message after number " + received.get());
        }
        assertThat(message.getLongProperty("number")).as("the next message").isEqualTo(received.incrementAndGet());
        if (message.getBooleanProperty("last")) {
            ended.countDown();
        }
        return message;
    }

    private Connection connect() throws JMSException {
        Connection connection = factory.createConnection();
        if (receiving == Receiving.DURABLE_SUBSCRIPTION) {
            connection.setClientID(name);
        }
        return connection;
    }

    private Destination destination(Session session) throws JMSException {
        return receiving == Receiving.DURABLE_SUBSCRIPTION ? session.createTopic(name) : session.createQueue(name);
    }

    private MessageConsumer consumer(Session session) throws JMSException {
        return receiving == Receiving.DURABLE_SUBSCRIPTION
                ? session.createDurableConsumer(session.createTopic(name), name)
                : session.createConsumer(session.createQueue(name));
    }

    private static Message numbered(Session session, long number) throws JMSException {
        Message message = session.createMessage();
        message.setLongProperty("number", number);
        return message;
    }
}
