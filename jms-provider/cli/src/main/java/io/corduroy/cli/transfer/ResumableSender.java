package io.corduroy.cli.transfer;

import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.session.CorduroyProducer;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends messages to Corduroy in transactions that also record the {@linkplain ProgressQueue progress} of a job. */
public final class ResumableSender implements TargetQueue {
    static final int BATCH_MESSAGES = 500;
    static final long BATCH_BYTES = 8 << 20;

    private final AdminConnection connection;
    private final DestinationArgument named;
    private final Destination target;
    private final boolean keepDuplicates;
    private final ProgressQueue progress;
    private final CorduroyProducer producer;
    private int batchMessages;
    private long batchBytes;
    private @Nullable RingRoom room;

    /**
     * Starts or resumes a job.
     *
     * @param connection not used before
     * @param job equal in all runs of the same job
     * @param keepDuplicates whether to rename duplicate IDs, so that the destination ignores them
     */
    public ResumableSender(AdminConnection connection, String job, DestinationArgument named, boolean keepDuplicates)
            throws JMSException {
        this.connection = connection;
        this.named = named;
        this.keepDuplicates = keepDuplicates;
        connection.setClientID(ProgressQueue.nameOf(job));
        target = CorduroyDestination.of(named.subscription().isPresent() ? inbox() : named.name());
        try (Session session = connection.createSession()) {
            session.createProducer(target).close(); // fails early if the target is unusable
        }
        progress = ProgressQueue.open(connection, ProgressQueue.nameOf(job));
        producer = (CorduroyProducer) progress.session.createProducer(target);
    }

    private DestinationName inbox() throws JMSException {
        Map<String, String> row = named.stat(connection);
        if (AdminColumn.INBOX.textIn(row).isEmpty()) {
            String why = row.getOrDefault(AdminColumn.DETAIL.key(), "the server is older than 0.9.0");
            throw new JMSException(named + " takes no messages: " + why, ErrorCode.INVALID_ARGUMENT.name());
        }
        return new DestinationName(DestinationName.Kind.QUEUE, AdminColumn.INBOX.textIn(row));
    }

    @Override
    public String progress() {
        return progress.value();
    }

    @Override
    public String progressQueue() {
        return progress.name;
    }

    /** An expired message expires again at once, by the target's policy. */
    @Override
    public void send(PortableMessage message) throws JMSException, IOException {
        if (TopicPattern.isWildcardTopic(named.name())) {
            message.keepTopic();
        }
        CorduroyMessage built = MessageAssembly.build(message, target, keepDuplicates);
        room = room == null ? RingRoom.of(connection, named.name()) : room;
        long nowMs = System.currentTimeMillis();
        producer.setNotBefore(message.delayedUntilMs);
        producer.send(built, message.deliveryMode(), message.priority, message.timeToLiveMs(nowMs));
        batchMessages++;
        long chunkBytes = built.plainBytes() < message.bytes.lengthBytes() ? message.bytes.lengthBytes() : 0;
        batchBytes += built.plainBytes() + chunkBytes + RingRoom.HEAD_BYTES;
        room.require(batchMessages, batchBytes);
    }

    @Override
    public boolean isFull() {
        return batchMessages >= BATCH_MESSAGES
                || batchBytes >= BATCH_BYTES
                || (room != null && room.isNearlyFilledBy(batchMessages, batchBytes));
    }

    @Override
    public void commit(String newProgress) throws JMSException {
        progress.commit(newProgress);
        batchMessages = 0;
        batchBytes = 0;
        room = null;
    }

    @Override
    public void finish() throws JMSException {
        progress.delete(connection);
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
