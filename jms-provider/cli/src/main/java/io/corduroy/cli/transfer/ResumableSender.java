package io.corduroy.cli.transfer;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.Times;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Sends messages in transactions that also record the progress of a job.
 *
 * <p>The progress is the only message of a queue named after the job. Each transaction consumes that message and sends
 * its successor, so a new run cannot read it before the last transaction of a killed run is decided. The job's name is
 * also the client ID, which excludes concurrent runs.
 */
public final class ResumableSender {
    private static final int BATCH_MESSAGES = 500;
    private static final long BATCH_BYTES = 8 << 20;
    private static final long PROGRESS_TIMEOUT_MS = 120_000;

    private final AdminConnection connection;
    private final String progressQueue;
    private final Destination target;
    private final boolean keepDuplicates;
    private final Session session;
    private final MessageProducer producer;
    private final MessageConsumer consumer;
    private String progress;
    private int batchMessages;
    private long batchBytes;
    private final DestinationName targetName;
    private @Nullable RingRoom room;

    /**
     * Starts or resumes a job.
     *
     * @param connection not used before; the caller closes it
     * @param job equal in all runs of the same job
     * @param keepDuplicates whether to rename duplicate IDs, so that the destination ignores them
     */
    public ResumableSender(AdminConnection connection, String job, DestinationName target, boolean keepDuplicates)
            throws JMSException {
        this.connection = connection;
        this.target = CorduroyDestination.of(target);
        this.targetName = target;
        this.keepDuplicates = keepDuplicates;
        progressQueue = "corduroy.transfer." + UUID.nameUUIDFromBytes(job.getBytes(StandardCharsets.UTF_8));
        connection.setClientID(progressQueue);
        session = connection.createSession(Session.SESSION_TRANSACTED);
        session.createProducer(this.target).close(); // fails early if the target is unusable
        producer = session.createProducer(null);
        if (!openProgressQueue(connection, progressQueue)) {
            producer.send(session.createQueue(progressQueue), session.createTextMessage(""));
            session.commit();
        }
        consumer = session.createConsumer(session.createQueue(progressQueue));
        connection.start();
        progress = receiveProgress();
    }

    /** Creates the queue if necessary, and returns whether it has a message. */
    private static boolean openProgressQueue(AdminConnection connection, String name) throws JMSException {
        try {
            return !"0"
                    .equals(connection
                            .administer(AdminVerb.QUEUE_STAT, Map.of("name", name))
                            .get(0)
                            .get("messages"));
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
        return false;
    }

    private String receiveProgress() throws JMSException {
        if (consumer.receive(PROGRESS_TIMEOUT_MS) instanceof TextMessage message) {
            return message.getText();
        }
        throw new JMSException("cannot read the progress from queue " + progressQueue + "; check for other consumers");
    }

    /** The value of the last commit; empty for a new job. */
    public String progress() {
        return progress;
    }

    String progressQueue() {
        return progressQueue;
    }

    /** Adds a message to the open transaction. An expired message expires again at once, by the target's policy. */
    public void send(PortableMessage message) throws JMSException, IOException {
        CorduroyMessage built = MessageAssembly.build(message, target, keepDuplicates);

        room = room == null ? RingRoom.of(connection, targetName) : room;

        long timeToLiveMs = message.expirationMs == 0
                ? 0
                : Math.max(1, Times.until(System.currentTimeMillis(), message.expirationMs));
        long nowMs = System.currentTimeMillis();
        producer.setDeliveryDelay(Math.max(nowMs, message.delayedUntilMs) - nowMs);
        producer.send(
                target,
                built,
                message.persistent ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT,
                message.priority,
                timeToLiveMs);
        producer.setDeliveryDelay(0); // it also sends the progress
        batchMessages++;
        long chunkBytes = built.plainBytes() < message.bytes.lengthBytes() ? message.bytes.lengthBytes() : 0;
        batchBytes += built.plainBytes() + chunkBytes + RingRoom.HEAD_BYTES;
        room.require(batchMessages, batchBytes);
    }

    /** Whether it is time to commit. */
    public boolean isFull() {
        return batchMessages >= BATCH_MESSAGES
                || batchBytes >= BATCH_BYTES
                || (room != null && room.isNearlyFilledBy(batchMessages, batchBytes));
    }

    /** Stores the sent messages and the new progress atomically. */
    public void commit(String newProgress) throws JMSException {
        producer.send(session.createQueue(progressQueue), session.createTextMessage(newProgress));
        session.commit();
        batchMessages = 0;
        batchBytes = 0;
        room = null;
        progress = receiveProgress();
    }

    /** Deletes the progress of a job whose messages are all committed. */
    public void finish() throws JMSException {
        session.close();
        connection.administer(AdminVerb.QUEUE_DELETE, Map.of("name", progressQueue, "force", "true"));
    }
}
