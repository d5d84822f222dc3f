package io.corduroy.faults.cluster;

import io.corduroy.faults.diary.EventLog;
import io.corduroy.harness.Delay;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;

/** Receives from a queue or subscription in one of the ways that there are. */
final class Receiver {
    static final long TIMEOUT_MS = 100;
    private static final int AT_ONCE = 4;

    private final Source source;
    private final Observer observer;
    private final Random random = new Random(AT_ONCE);

    interface Source {
        MessageConsumer open(Session session) throws JMSException;
    }

    /** Sees the messages of {@link Receiver#acknowledge} and {@link Receiver#commit}. */
    interface Observer {
        void onMessage(Message message) throws JMSException;
    }

    Receiver(String queue) {
        this(session -> session.createConsumer(session.createQueue(queue)), message -> {});
    }

    Receiver(Source source, Observer observer) {
        this.source = source;
        this.observer = observer;
    }

    /** Each message is acknowledged by itself when the listener has returned. */
    void listen(Connection connection, Session session, EventLog diary) throws JMSException {
        AtomicBoolean lost = new AtomicBoolean();
        connection.setExceptionListener(e -> lost.set(true));
        source.open(session).setMessageListener(message -> {
            diary.wentOn();
            note(message, diary);
            diary.asked();
        });
        while (!lost.get()) {
            Delay.forMs(TIMEOUT_MS);
        }
    }

    /** Each message is acknowledged by itself when receive returns. */
    void receive(Connection connection, Session session, EventLog diary) throws JMSException {
        MessageConsumer consumer = source.open(session);
        while (true) {
            Message message = consumer.receive(TIMEOUT_MS);
            diary.wentOn();
            if (message != null) {
                note(message, diary);
                diary.asked();
            }
        }
    }

    /** Some at a time are acknowledged together. */
    void acknowledge(Connection connection, Session session, EventLog diary) throws JMSException {
        receiveSome(session, diary, last -> {
            diary.asked();
            last.acknowledge();
            diary.done();
        });
    }

    /** Receives several messages per transaction, and occasionally rolls back. */
    void commit(Connection connection, Session session, EventLog diary) throws JMSException {
        receiveSome(session, diary, last -> {
            if (random.nextInt(20) == 0) {
                session.rollback();
                diary.undone();
            } else {
                Sender.commit(session, diary);
            }
        });
    }

    private interface Settlement {
        void settle(Message last) throws JMSException;
    }

    private void receiveSome(Session session, EventLog diary, Settlement settlement) throws JMSException {
        MessageConsumer consumer = source.open(session);
        Message last = null;
        int inHand = 0;
        while (true) {
            Message message = consumer.receive(TIMEOUT_MS);
            if (message != null) {
                note(message, diary);
                observer.onMessage(message);
                last = message;
                inHand++;
            }
            if (last != null && (message == null || inHand == AT_ONCE)) {
                settlement.settle(last);
                last = null;
                inHand = 0;
            }
        }
    }

    /** Writes down that it came. */
    static void note(Message message, EventLog diary) {
        try {
            diary.received(message.getStringProperty(Sender.NAME), message.getJMSRedelivered());
        } catch (JMSException e) {
            throw new IllegalStateException("a message that cannot be read", e);
        }
    }
}
