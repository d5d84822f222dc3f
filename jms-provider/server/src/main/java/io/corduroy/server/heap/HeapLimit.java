package io.corduroy.server.heap;

/**
 * Every limit that a node derives from its heap, apart from those of its partitions. The parts add up to more than the heap, so
 * that any one protocol can use much of it; {@link #TRANSIENT} bounds them together.
 */
public enum HeapLimit {
    /** The pool for the input and output of the native, gateway and Kafka listeners. */
    TRANSIENT(2),

    /** Unfinished frames, for each of those three. */
    INPUT(16),
    /** Unsent data, for the native listener and for the gateway. */
    OUTPUT(3),
    /** Input of paused connections that share a socket with others. */
    HELD_INPUT(64),
    /** Commands on their way to a partition's loop. */
    HANDOFF(32),
    LOG_READS(16),
    /** Pending administrative requests get a sixteenth of this, as in a partition. */
    ADMINISTRATION(1),

    /** One message, of which a conversion takes several copies. */
    GATEWAY_MESSAGE(16),
    GATEWAY_UPLOADS(16),
    /** Large bodies on their way to clients. */
    GATEWAY_ASSEMBLY(16),
    /** Input that disconnected clients have left. */
    GATEWAY_UNREAD(8),
    GATEWAY_LOGINS(16),
    /** Open resources. Together with them, unsettled messages may take twice as much. */
    GATEWAY_HANDLES(8),

    KAFKA_OUTPUT(4),
    KAFKA_RUNNING_REQUESTS(4),
    /** Records in transit beyond one request or response for each connection. */
    KAFKA_RECORDS(16),
    /** Batches that wait for the log. */
    KAFKA_BATCHES(16),
    /** Requests that were unread when their client disconnected. A socket holds several MiB of them. */
    KAFKA_ABANDONED(8),
    KAFKA_READ_AHEAD(32),
    KAFKA_TOPIC_NAMES(64),

    /** Request bodies, and as much for responses. */
    HTTP_BUFFERS(16),
    HTTP_CURSORS(16),

    // These yield counts: the part is the heap that a node needs for each.

    CONNECTIONS(24 << 10),
    /** A short request for all offsets or groups can take several MiB until its response is sent. */
    KAFKA_GROUP_READERS(32 << 20),
    KAFKA_TRANSACTION_READERS(64 << 20),
    /** Each keeps 1 MiB of direct memory, whose default limit is the size of the heap. */
    DISK_READERS(32 << 20),
    HTTP_THREADS(64 << 20);

    final int part;

    HeapLimit(int part) {
        this.part = part;
    }
}
