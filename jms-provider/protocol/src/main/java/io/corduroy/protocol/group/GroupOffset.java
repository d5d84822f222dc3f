package io.corduroy.protocol.group;

/**
 * A committed offset.
 *
 * @param topicId tells the topic from a deleted one of the same name
 * @param commitMs set by the coordinator
 */
public record GroupOffset(String topic, int partition, String topicId, long offset, String metadata, long commitMs) {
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
        return new GroupOffset(topic, partition, topicId, offset, metadata, timeMs);
    }
}
