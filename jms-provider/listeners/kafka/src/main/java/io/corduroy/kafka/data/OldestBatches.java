package io.corduroy.kafka.data;

import io.corduroy.kafka.record.ProducedBatch;
import java.util.HashMap;
import java.util.Map;

/**
 * Recognizes when an idempotent producer on one connection retries its oldest unconfirmed batch for a partition.
 *
 * <p>A producer that the broker has forgotten can safely continue at that batch, but not at a later one, which would
 * overtake it. Clients begin each round of retries with the oldest batch, and send a round in order. So a batch is
 * the oldest if it arrives again, and not directly after a lower one. Forgetting an entry costs only another retry.
 */
final class OldestBatches {
    private static final int MAX_PARTITIONS = 4_096;
    private static final int MAX_TOPIC_LENGTH = 249;

    private record Key(String topic, int partition) {}

    private record Arrivals(long producerId, int epoch, int lowestSequence, int lastSequence) {}

    private final Map<Key, Arrivals> byPartition = new HashMap<>();

    /** Notes that a batch has arrived, and returns whether it repeats the oldest one. */
    boolean onArrived(String topic, int partition, ProducedBatch batch) {
        if (batch.producerId() < 0 || topic.length() > MAX_TOPIC_LENGTH) {
            return false;
        }
        Key key = new Key(topic, partition);
        Arrivals known = byPartition.get(key);
        int sequence = batch.baseSequence();
        if (known != null
                && known.producerId == batch.producerId()
                && known.epoch == batch.producerEpoch()
                && known.lowestSequence <= sequence) {
            byPartition.put(key, new Arrivals(known.producerId, known.epoch, known.lowestSequence, sequence));
            return sequence <= known.lastSequence;
        }
        if (byPartition.size() >= MAX_PARTITIONS) {
            byPartition.clear();
        }
        byPartition.put(key, new Arrivals(batch.producerId(), batch.producerEpoch(), sequence, sequence));
        return false;
    }

    /** A batch is stored, so the broker knows the producer. */
    void onStored(String topic, int partition) {
        byPartition.remove(new Key(topic, partition));
    }
}
