package io.corduroy.faults.cluster;

import io.corduroy.faults.diary.EventLog;
import io.corduroy.harness.Delay;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageProducer;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.util.Random;

/** Sends numbered messages to a queue or topic. The numbers rise over all its sessions. */
final class Sender {
    static final String NAME = "name";
    private static final int MOST_BYTES = 8_000;
    /** Streams keep their messages, and the disks are small. */
    private static final int MOST_TOPIC_BYTES = 200;

    private static final int TRANSACTION_MESSAGES = 5;
    private static final long PAUSE_AFTER_REFUSAL_MS = 50;

    private final Applications applications;
    private final String who;
    private final String target;
    private final boolean isTopic;

    private final long pauseMs;
    private final Random random;
    private long number;

    /** @param pauseMs after each message that is sent singly, and each transaction */
    Sender(Applications applications, String who, String queue, long pauseMs) {
        this(applications, who, queue, false, pauseMs);
    }

    private Sender(Applications applications, String who, String target, boolean isTopic, long pauseMs) {
        this.applications = applications;
        this.who = who;
        this.target = target;
        this.isTopic = isTopic;
        this.pauseMs = pauseMs;
        this.random = new Random(who.hashCode());
    }

    static Sender toTopic(Applications applications, String who, String topic, long pauseMs) {
        return new Sender(applications, who, topic, true, pauseMs);
    }

    private Destination destination(Session session) throws JMSException {
        return isTopic ? session.createTopic(target) : session.createQueue(target);
    }

    String who() {
        return who;
    }

    void sendSingly(Connection connection, Session session, EventLog diary) throws JMSException {
        MessageProducer producer = session.createProducer(destination(session));
        while (true) {
            applications.awaitTurn(who);
            BytesMessage message = next(session, diary);
            diary.asked();
            try {
                producer.send(message);
                diary.done();
            } catch (ResourceAllocationException e) { // such as a full disk
                diary.undone();
                Delay.forMs(PAUSE_AFTER_REFUSAL_MS);
            }
            Delay.forMs(pauseMs);
        }
    }

    void sendTransactions(Connection connection, Session session, EventLog diary) throws JMSException {
        MessageProducer producer = session.createProducer(destination(session));
        while (true) {
            applications.awaitTurn(who);
            for (int i = 0; i < TRANSACTION_MESSAGES; i++) {
                producer.send(next(session, diary));
            }
            if (random.nextInt(10) == 0) {
                session.rollback();
                diary.undone();
            } else {
                commit(session, diary);
            }
            Delay.forMs(pauseMs);
        }
    }

    /** Commits what a session has sent, or received. */
    static void commit(Session session, EventLog diary) throws JMSException {
        diary.asked();
        try {
            session.commit();
            diary.done();
        } catch (TransactionRolledBackException e) {
            diary.undone();
        }
    }

    private BytesMessage next(Session session, EventLog diary) throws JMSException {
        String name = who + "/" + ++number;
        diary.sending(name);
        BytesMessage message = session.createBytesMessage();
        message.setStringProperty(NAME, name);
        message.writeBytes(new byte[random.nextInt(isTopic ? MOST_TOPIC_BYTES : MOST_BYTES)]);

        return message;
    }
}
