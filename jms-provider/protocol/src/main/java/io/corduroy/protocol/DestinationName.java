package io.corduroy.protocol;

import org.jspecify.annotations.Nullable;

/**
 * A queue or topic by kind and name; queues and topics have separate name spaces.
 *
 * @param kind queue or topic, temporary or not
 * @param name 1 to 1,024 characters
 * @param queuePartition which queue partition of a destination with an explicit {@link io.corduroy.protocol.destination.QueueLayout} is meant; 0 for the
 *     first queue partition and for the destination as a whole
 */
public record DestinationName(Kind kind, String name, int queuePartition) implements Comparable<DestinationName> {

    /** Added to the encoded kind if a queue partition number follows the name. */
    public static final int QUEUE_PARTITION_FLAG = 0x40;

    /** A destination as applications name it. */
    public DestinationName(Kind kind, String name) {
        this(kind, name, 0);
    }

    /** Another queue partition of the same destination. */
    public DestinationName withQueuePartition(int other) {
        return other == queuePartition ? this : new DestinationName(kind, name, other);
    }

    /** The kind of a destination. The ordinals are part of the protocol and the log. */
    public enum Kind {
        /** Point to point. */
        QUEUE,
        /** Publish and subscribe. */
        TOPIC,
        /** A queue that lives as long as the connection that created it. */
        TEMPORARY_QUEUE,
        /** A topic that lives as long as the connection that created it. */
        TEMPORARY_TOPIC;

        /**
         * Whether messages go to one consumer.
         *
         * @return true for queues
         */
        public boolean isQueue() {
            return this == QUEUE || this == TEMPORARY_QUEUE;
        }

        /**
         * Whether the destination is deleted with its connection.
         *
         * @return true for temporary destinations
         */
        public boolean isTemporary() {
            return this == TEMPORARY_QUEUE || this == TEMPORARY_TOPIC;
        }
    }

    /** Longest name accepted anywhere, in characters. */
    public static final int MAX_NAME_LENGTH = 1_024;

    /**
     * Prefix of the queues that hold messages on their way to a queue on another partition. Existing data may use any
     * name, so an arbitrary tag keeps these apart from an application's queues.
     */
    public static final String OUTBOX_PREFIX = "corduroy.outbox.7c1e94d3.";

    /** Prefix of the outboxes whose target is one subscription on their own partition. */
    public static final String INBOX_PREFIX = OUTBOX_PREFIX + "inbox-7c1e94d3-";

    /** Written out, like {@link #hashCode}: the generated method is a tree of method handles, which is slow to compile. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DestinationName that
                && kind == that.kind
                && queuePartition == that.queuePartition
                && name.equals(that.name);
    }

    @Override
    public int hashCode() {
        return 31 * name.hashCode() + queuePartition;
    }

    @Override
    public int compareTo(DestinationName other) {
        int byKind = kind.compareTo(other.kind);
        int byName = byKind != 0 ? byKind : name.compareTo(other.name);
        return byName != 0 ? byName : Integer.compare(queuePartition, other.queuePartition);
    }

    @Override
    public String toString() {
        return (kind.isQueue() ? "queue \"" : "topic \"") + name + '"';
    }

    /** No name hashes to an added partition, so its outboxes end in {@code @PARTITION}; 0 for every other name. */
    public int pinnedPartition() {
        if (!isOutbox()) {
            return 0;
        }
        String suffix = name.substring(name.lastIndexOf('@') + 1);
        return suffix.matches("[0-9]{1,5}") ? Integer.parseInt(suffix) : 0;
    }

    /** Whether this is a queue that the server forwards from; see {@link #OUTBOX_PREFIX}. */
    public boolean isOutbox() {
        return kind == Kind.QUEUE && name.startsWith(OUTBOX_PREFIX);
    }

    /** Whether this is the outbox through which messages reach one subscription; see {@link #INBOX_PREFIX}. */
    public boolean isInbox() {
        return kind == Kind.QUEUE && name.startsWith(INBOX_PREFIX);
    }
}
