package io.corduroy.protocol.frame;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.MetadataImage;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.value.AppendStatus;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LogPoint;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A frame from server to client. */
public sealed interface ServerFrame extends Frame {

    /** The sending partition; 0 for the node or the cluster as a whole. */
    default int partition() {
        return 0;
    }

    /** The request that this frame responds to; 0 if none. */
    default long requestId() {
        return 0;
    }

    /**
     * The server accepts the client.
     *
     * @param version the negotiated protocol version
     * @param node the server's node ID
     * @param image the current cluster metadata
     * @param maxFrameBytes longest frame the server accepts
     * @param maxMessageBytes longest body, chunked or not
     * @param wholeBytes longer bodies are sent in chunks
     * @param chunkBytes length of every chunk but the last
     * @param heartbeatMs the server sends a frame at least this often; 0: no heartbeats
     * @param user the authenticated user; empty for anonymous, or if authentication is off. An authenticated client may
     *     not name another user as JMSXUserID
     * @param userIdRequired whether each message must carry the user as JMSXUserID. Without a user: whether the
     *     property must be absent
     * @param timeMs the server's clock in milliseconds since 1970, 0 if not given
     * @param maxUnconfirmed how many sends of a session may be unconfirmed; lower for a user with a rate limit
     * @param inMemory whether the server loses its data when it stops; from protocol version 9
     */
    record Welcome(
            int version,
            int node,
            MetadataImage image,
            int maxFrameBytes,
            long maxMessageBytes,
            int wholeBytes,
            int chunkBytes,
            int heartbeatMs,
            String user,
            boolean userIdRequired,
            long timeMs,
            int maxUnconfirmed,
            boolean inMemory)
            implements ServerFrame {
        /** The limit of unconfirmed sends if the frame names none. */
        public static final int BASE_MAX_UNCONFIRMED = 1_024;
    }

    /** The server rejects or ends the link, and closes it after this frame. */
    record Refused(ErrorCode code, String text) implements ServerFrame {}

    /** The server's clock in milliseconds since 1970, sent periodically so that clients can correct for clock skew. */
    record Clock(long timeMs) implements ServerFrame {}

    /** The server reads nothing from this link for a time, because of its user's rate limit. */
    record Throttled(long pauseMs) implements ServerFrame {}

    /**
     * The response to {@link ClientFrame.Reauthenticate}.
     *
     * @param renewed false if the token cannot be checked now; the previous one stays in effect
     */
    record Reauthenticated(boolean renewed) implements ServerFrame {}

    /**
     * Proof of a successful login, which the client sends in each later {@link ClientFrame.Hello}. The server sends a
     * new proof before this one expires.
     */
    record LoginProof(String proof) implements ServerFrame {
        /** Omits the proof. */
        @Override
        public String toString() {
            return "LoginProof";
        }
    }

    /** The metadata have changed. */
    record Image(MetadataImage image) implements ServerFrame {}

    /**
     * The client instance is attached.
     *
     * @param epoch the leader epoch
     * @param known whether the partition remembers this instance; if not, a reconnecting client has lost its producer
     *     numbers and transactions
     * @param client the partition's number for the instance. It changes when the instance was forgotten, so the client
     *     notices that even if the response that reported it was lost
     */
    record Attached(int partition, long requestId, long epoch, boolean known, long client) implements ServerFrame {}

    /** The request is done, and durable if it has to be. */
    record Done(int partition, long requestId) implements ServerFrame {}

    /**
     * The request was rejected and changed nothing.
     *
     * <p>An {@link ClientFrame.Attach} may also fail after it succeeded, when the partition moves or stops. The outcome
     * of pending requests is then unknown; the client attaches to the current leader and repeats them.
     */
    record Failed(int partition, long requestId, ErrorCode code, String text) implements ServerFrame {}

    /**
     * The destination exists. Its ID is permanent on this partition.
     *
     * @param settings from the home of a partitioned queue, the settings for its queue partitions; otherwise empty
     */
    record DestinationOpened(int partition, long requestId, int destinationId, Map<String, String> settings)
            implements ServerFrame {}

    /**
     * The session is registered as a producer.
     *
     * @param producer its number on this partition, never reused
     * @param lastSequence its highest sequence that the partition has stored, 0 if none
     */
    record ProducerOpened(int partition, long requestId, long producer, long lastSequence) implements ServerFrame {}

    /** The producer's sends from first to last, inclusive, have the requested durability. */
    record SendConfirmed(int partition, long producer, long firstSequence, long lastSequence) implements ServerFrame {}

    /** The send was rejected; the message was not stored. */
    record SendRejected(int partition, long producer, long sequence, ErrorCode code, String text)
            implements ServerFrame {}

    /**
     * Precedes the confirmation of a NON_PERSISTENT send whose destination may soon reject sends. The client then waits
     * for the result of each, until one is confirmed without this frame.
     */
    record NearLimit(int partition, long producer, long sequence) implements ServerFrame {}

    /**
     * Precedes deliveries and destination IDs if the log has grown since the last such frame. Only for a client that
     * has asked for it in {@link ClientFrame.Attach#seen}. Since protocol version 9.
     */
    record LogReached(int partition, LogPoint point) implements ServerFrame {}

    /**
     * Topics are about to leave this partition. The client forgets its routes to all topics here, and responds with
     * {@link ClientFrame.RoutesForgotten}.
     */
    record ForgetRoutes(int partition, long round) implements ServerFrame {}

    /**
     * Idle destinations are about to be deleted. The client reopens those that it is using, forgets the IDs of the
     * others, and then responds with {@link ClientFrame.RoutesForgotten}.
     */
    record ForgetDestinations(int partition, long round, List<Integer> destinationIds) implements ServerFrame {
        /** The most IDs in one frame. */
        public static final int MAX_IDS = 1_024;

        /** Copies the list. */
        public ForgetDestinations {
            destinationIds = List.copyOf(destinationIds);
        }
    }

    /** Chunks up to and including this one were accepted. Only the completing send confirms the message. */
    record ChunkConfirmed(int partition, long producer, long sequence, int chunk) implements ServerFrame {}

    /**
     * Delivers a message to a consumer.
     *
     * @param lane priority and delivery mode, see {@link LaneRange#lane()}
     * @param sequence identity in the lane
     * @param deliveryCount 1 for the first; above 1 means JMSRedelivered (3.5.11)
     * @param producer part of the JMSMessageID
     * @param producerSequence part of the JMSMessageID
     * @param timestampMs JMSTimestamp
     * @param expirationMs JMSExpiration, 0: never
     * @param deliveryTimeMs JMSDeliveryTime
     * @param bodyBytes body length of a chunked message, otherwise 0
     * @param chunks the number of chunks; 0 if not chunked
     * @param origin where it was sent to, if it was moved here
     * @param message the bytes that were sent
     * @param sentLane the lane that expresses the message's priority and delivery mode, or {@link #SAME_LANE}. They
     *     differ if it was sent to a stream, which has one lane
     * @param fromStream whether the sequence is a stream's offset
     * @param presumed whether the count includes a delivery that a failed node may never have made. Only
     *     for a gateway's consumer
     */
    record Deliver(
            int partition,
            int consumerId,
            int lane,
            long sequence,
            int deliveryCount,
            long producer,
            long producerSequence,
            long timestampMs,
            long expirationMs,
            long deliveryTimeMs,
            long bodyBytes,
            int chunks,
            Origin origin,
            ByteBuffer message,
            int sentLane,
            boolean fromStream,
            boolean presumed)
            implements ServerFrame {
        /** The {@link #sentLane} of a message whose lane expresses its priority and delivery mode. */
        public static final int SAME_LANE = -1;

        /** The same delivery with another origin and other message bytes. */
        public Deliver with(Origin newOrigin, ByteBuffer newMessage) {
            return with(newOrigin, newMessage, sentLane, fromStream, presumed);
        }

        private Deliver with(
                Origin newOrigin, ByteBuffer newMessage, int newSentLane, boolean stream, boolean inDoubt) {
            return new Deliver(
                    partition,
                    consumerId,
                    lane,
                    sequence,
                    deliveryCount,
                    producer,
                    producerSequence,
                    timestampMs,
                    expirationMs,
                    deliveryTimeMs,
                    bodyBytes,
                    chunks,
                    newOrigin,
                    newMessage,
                    newSentLane,
                    stream,
                    inDoubt);
        }

        /** The size that counts toward a consumer's {@linkplain ClientFrame.Credit#byteLimit byte limit}. */
        public int bufferBytes() {
            return bufferBytesOf(message);
        }

        /** The {@link #bufferBytes} of a message that has no frame yet. */
        public static int bufferBytesOf(ByteBuffer message) {
            return message.remaining() + 128;
        }
    }

    /**
     * The response to {@link ClientFrame.Drain}: everything deliverable has been delivered. With request ID 0, it tells
     * a browser that it has reached the end, and a consumer in {@linkplain ClientFrame.Credit watch mode} that a
     * message is available.
     *
     * @param neededBytes if not 0, the frame only reports that the next message has this size and exceeds the
     *     consumer's strict byte limit. The consumer gets nothing until it sends a new limit or
     *     {@link ClientFrame.Drain#lentBytes}
     */
    record Drained(int partition, long requestId, int consumerId, int neededBytes) implements ServerFrame {
        /** Needs no bytes. */
        public Drained(int partition, long requestId, int consumerId) {
            this(partition, requestId, consumerId, 0);
        }
    }

    /** One chunk of a large message. */
    record Chunk(int partition, long requestId, ByteBuffer bytes) implements ServerFrame {}

    /** The consumer was closed by the server: its destination was deleted, or an administrator closed it. */
    record ConsumerClosed(int partition, int consumerId, ErrorCode code, String text) implements ServerFrame {}

    /**
     * Recalls prefetched deliveries because other consumers are idle. The client responds with an unseen
     * {@link ClientFrame.Release}, which may be empty. The consumer gets no delivery before that and loses its credit;
     * it grants new credit when its application receives again. Credit that arrives before
     * the response is lost too.
     */
    record Recall(int partition, int consumerId) implements ServerFrame {}

    /** A queue or topic was deleted: the client resolves its name again before the next use. */
    record DestinationDeleted(int partition, int destinationId, DestinationName destination) implements ServerFrame {}

    /** The result of an administrative command: rows of cells by column name, in column order. */
    record Rows(int partition, long requestId, List<Map<String, String>> rows) implements ServerFrame {}

    /** A page of a long table. Further pages follow; the last one is a {@link Rows}. */
    record MoreRows(int partition, long requestId, List<Map<String, String>> rows) implements ServerFrame {}

    /** The durable outcome of an XA branch, which is never PREPARED. */
    record BranchDecided(int partition, long requestId, BranchState state) implements ServerFrame {}

    /**
     * A page of prepared and heuristically completed branches.
     *
     * @param next the cursor for the next page, 0 if this is the last
     */
    record Branches(int partition, long requestId, long next, List<BranchEntry> branches) implements ServerFrame {
        public Branches {
            branches = List.copyOf(branches);
        }
    }

    /** A branch and its state. */
    record BranchEntry(BranchId branch, BranchState state) {}

    /**
     * The committed outcome of {@link ClientFrame.Append}.
     *
     * @param baseOffset the offset of the first message; -1 if the batch is not stored
     * @param startOffset the queue partition's lowest retained offset
     * @param appendTimeMs the time that has replaced the messages' timestamps, or -1; not encoded, so -1 over a socket
     */
    record Appended(
            int partition, long requestId, AppendStatus status, long baseOffset, long startOffset, long appendTimeMs)
            implements ServerFrame {}

    /** The response to {@link ClientFrame.GroupCall}: an encoded {@code GroupResponse}. */
    record GroupReply(int partition, long requestId, ByteBuffer response) implements ServerFrame {}

    /** The response to {@link ClientFrame.TransactionCall}: an encoded {@code TransactionResponse}. */
    record TransactionReply(int partition, long requestId, ByteBuffer response) implements ServerFrame {}

    /**
     * The response to {@link ClientFrame.Read}.
     *
     * @param startOffset the oldest retained offset
     * @param endOffset where the stream ends for this read: the stable offset, unless the read is uncommitted or starts
     *     beyond it
     * @param offset the requested offset
     * @param count how many offsets the response covers, including gaps and messages that a selector has rejected
     * @param messages entries as {@code StreamCursor} reads them
     * @param stored the messages in the broker's memory, instead of {@code messages}; only for a read
     *     {@linkplain ClientFrame.Read#inPlace in place}
     * @param stableOffset the first offset of an undecided Kafka transaction, or else the next offset; not encoded, so
     *     the end offset over a socket
     * @param nextOffset the offset that the next message will get; not encoded, so the end offset over a socket
     * @param logAppendTime whether the stream's Kafka configs ask for LogAppendTime; not encoded, so false over a
     *     socket
     */
    record Fetched(
            int partition,
            long requestId,
            long startOffset,
            long endOffset,
            long offset,
            int count,
            ByteBuffer messages,
            Optional<StoredMessages> stored,
            long stableOffset,
            long nextOffset,
            boolean logAppendTime)
            implements ServerFrame {
        /** A response with only the fields that are encoded. */
        public Fetched(
                int partition,
                long requestId,
                long startOffset,
                long endOffset,
                long offset,
                int count,
                ByteBuffer messages) {
            this(
                    partition,
                    requestId,
                    startOffset,
                    endOffset,
                    offset,
                    count,
                    messages,
                    Optional.empty(),
                    endOffset,
                    endOffset,
                    false);
        }

        /** Whether the requested offset is no longer retained, or is beyond the end offset. */
        public boolean isOutOfRange() {
            return count == 0 && (offset < startOffset || offset > endOffset);
        }
    }

    /**
     * The response to {@link ClientFrame.FindOffset}.
     *
     * @param offset -1 if no message has such a timestamp
     * @param timestampMs of the message found; -1 if there is none, or the start or end offset was requested
     */
    record OffsetFound(int partition, long requestId, long startOffset, long endOffset, long offset, long timestampMs)
            implements ServerFrame {}

    /** The result of a {@link ClientFrame.MirrorCall}; each {@code MirrorRequest} describes its own. */
    record MirrorReply(long requestId, ByteBuffer response) implements ServerFrame {}
}
