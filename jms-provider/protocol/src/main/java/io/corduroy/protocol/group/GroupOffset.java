package io.corduroy.protocol.group;

/**
 * A committed offset.
 *
 * @param topicId tells the topic from a deleted one of the same name
 * @param commitMs set by the coordinator
 * @param leaderEpoch as the client gave it, or {@link #NO_EPOCH}; stored from cluster level 3
 */
public record GroupOffset(
        String topic, int partition, String topicId, long offset, String metadata, long commitMs, int leaderEpoch) {

    public static final int NO_EPOCH = -1;

    /** In place of an offset that an open transaction may change. */
    public static final long UNSTABLE = Long.MIN_VALUE;

    /** An offset without a leader epoch. */
    public GroupOffset(String topic, int partition, String topicId, long offset, String metadata, long commitMs) {
        this(topic, partition, topicId, offset, metadata, commitMs, NO_EPOCH);
    }
    /** A partition of a topic. */
    public record Key(String topic, int partition) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byTopic = topic.compareTo(other.topic);
            return byTopic != 0 ? byTopic : Integer.compare(partition, other.partition);
        }
    }

    public Key key() {
        return new Key(topic, partition);
    }

    public GroupOffset committedAt(long timeMs) {
        return new GroupOffset(topic, partition, topicId, offset, metadata, timeMs, leaderEpoch);
    }
}
