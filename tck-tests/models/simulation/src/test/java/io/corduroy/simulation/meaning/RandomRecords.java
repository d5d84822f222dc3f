package io.corduroy.simulation.meaning;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the generators of records share: the state that they choose by, the sizes of a seed, and the next batches. */
final class RandomRecords {
    final Twins twins;
    final PartitionState state;
    final Chance chance;
    final RecordWriter writer;
    private final int threshold;
    private final List<ByteBuffer> records = new ArrayList<>();
    private int burstsLeft = 2;

    RandomRecords(Twins twins, Chance chance, int threshold) {
        this.twins = twins;
        this.chance = chance;
        this.threshold = threshold;
        state = twins.plain;
        writer = new RecordWriter(state::level);
    }

    /** Adds a record that consists of some parts, unless the cluster level forbids its type. */
    void add(ByteBuffer head, ByteBuffer... rest) {
        if (ClusterLevel.ofRecord(head.get(head.position())) <= state.level()) {
            addAtAnyLevel(head, rest);
        }
    }

    void addAtAnyLevel(ByteBuffer head, ByteBuffer... rest) {
        int bytes = head.remaining();
        for (ByteBuffer each : rest) {
            bytes += each.remaining();
        }
        ByteBuffer record = ByteBuffer.allocate(bytes).put(head);
        for (ByteBuffer each : rest) {
            record.put(each.duplicate());
        }
        records.add(record.flip());
    }

    /** Applies the records that were added. */
    void flush() {
        twins.apply(records);
        records.clear();
    }

    boolean allows(Feature feature) {
        return feature.isAt(state.level());
    }

    /** Twice about the seed's threshold, and then a few. */
    int count() {
        return burstsLeft-- > 0 ? Sizes.around(threshold, chance) : chance.between(1, 12);
    }

    <T> Optional<T> any(NumberMap<T> all, Predicate<T> filter) {
        return any(all.select(filter));
    }

    <T> Optional<T> any(List<T> all) {
        return all.isEmpty() ? Optional.empty() : Optional.of(chance.pick(all));
    }

    Optional<Destination> anyQueue() {
        return any(state.destinations(), Destination::isQueue);
    }
}
