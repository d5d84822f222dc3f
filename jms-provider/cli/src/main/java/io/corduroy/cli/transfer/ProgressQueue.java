package io.corduroy.cli.transfer;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;

/**
 * The progress of a job, as the only message of a queue that is named after the job. Each transaction consumes that message and
 * sends its successor, so a new run cannot read it before the last transaction of a killed run is decided. The queue's name is
 * also the client ID, which excludes concurrent runs.
 */
final class ProgressQueue {
    static final String PREFIX = "corduroy.transfer.";
    private static final long TIMEOUT_MS = 120_000;

    final String name;
    /** Transacted. What a job sends in it is committed with the progress. */
    final Session session;

    private final MessageProducer producer;
    private final MessageConsumer consumer;
    private String value;

    /** On a broker of any kind. The connection has the queue's name as its client ID. */
    ProgressQueue(Connection connection, String name, boolean hasMessage) throws JMSException {
        this.name = name;
        session = connection.createSession(true, Session.SESSION_TRANSACTED);
        Queue queue = session.createQueue(name);
        producer = session.createProducer(queue);
        if (!hasMessage) {
            producer.send(session.createTextMessage(""));
            session.commit();
        }
        consumer = session.createConsumer(queue);
        connection.start();
        value = receive();
    }

    static String nameOf(String job) {
        return PREFIX + UUID.nameUUIDFromBytes(job.getBytes(StandardCharsets.UTF_8));
    }

    /** On Corduroy, where it creates the queue with settings that never drop the message. */
    static ProgressQueue open(AdminConnection connection, String name) throws JMSException {
        try {
            Map<String, String> counts = connection
                    .administer(AdminVerb.QUEUE_STAT, Map.of("name", name))
                    .get(0);
            return new ProgressQueue(connection, name, AdminColumn.MESSAGES.numberIn(counts) > 0);
        } catch (JMSException e) {
            if (ErrorCode.NOT_AUTHORIZED.name().equals(e.getErrorCode())) {
                throw new JMSException(
                        e.getMessage()
                                + "; to store its progress, the command needs send,consume,manage on 'queue:corduroy.transfer.*'",
                        e.getErrorCode(),
                        e);
            }
            if (!ErrorCode.DESTINATION_UNKNOWN.name().equals(e.getErrorCode())) {
                throw e;
            }
        }
        connection.administer(
                AdminVerb.QUEUE_CREATE,
                Map.of(
                        "name",
                        name,
                        "max-deliveries",
                        "unlimited",
                        "redelivery-delay",
                        "0",
                        "max-messages",
                        "unlimited",
                        "max-bytes",
                        "unlimited"));
        return new ProgressQueue(connection, name, false);
    }

    private String receive() throws JMSException {
        if (consumer.receive(TIMEOUT_MS) instanceof TextMessage message) {
            return message.getText();
        }
        throw new JMSException("cannot read the progress from queue " + name + "; check for other consumers");
    }

    /** The value of the last commit; empty for a new job. */
    String value() {
        return value;
    }

    void commit(String newValue) throws JMSException {
        producer.send(session.createTextMessage(newValue));
        session.commit();
        value = receive();
    }

    /** Deletes the queue on Corduroy. */
    void delete(AdminConnection connection) throws JMSException {
        session.close();
        connection.administer(AdminVerb.QUEUE_DELETE, Map.of("name", name, "force", "true"));
    }
}
