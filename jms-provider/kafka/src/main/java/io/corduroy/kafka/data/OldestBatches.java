package io.corduroy.kafka.data;

import io.corduroy.kafka.record.ProducedBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes when an idempotent producer on one connection retries its oldest unconfirmed batch for a partition.
 *
 * <p>A producer that the broker has forgotten can safely continue at that batch, but not at a later one, which would
 * overtake it. librdkafka begins each round of retries with the oldest batch. So a batch is the oldest if it arrives
 * again, and none with a lower sequence has arrived in between. Forgetting an entry costs only another retry.
 */
final class OldestBatches {
    private static final int MAX_PARTITIONS = 4_096;
    private static final int MAX_TOPIC_LENGTH = 249;

    private record Key(String topic, int partition) {}

    private record Oldest(long producerId, int epoch, int sequence) {}

    private final Map<Key, Oldest> byPartition = new HashMap<>();

    /** Notes that a batch has arrived, and returns whether it repeats the oldest one. */
    boolean onArrived(String topic, int partition, ProducedBatch batch) {
        if (batch.producerId() < 0 || topic.length() > MAX_TOPIC_LENGTH) {
            return false;
        }
        Key key = new Key(topic, partition);
        Oldest oldest = byPartition.get(key);
        if (oldest != null
                && oldest.producerId == batch.producerId()
                && oldest.epoch == batch.producerEpoch()
                && oldest.sequence <= batch.baseSequence()) {
            return oldest.sequence == batch.baseSequence();
        }
        if (byPartition.size() >= MAX_PARTITIONS) {
            byPartition.clear();
        }
        byPartition.put(key, new Oldest(batch.producerId(), batch.producerEpoch(), batch.baseSequence()));
        return false;
    }

    /** A batch is stored, so the broker knows the producer. */
    void onStored(String topic, int partition) {
        byPartition.remove(new Key(topic, partition));
    }
}
