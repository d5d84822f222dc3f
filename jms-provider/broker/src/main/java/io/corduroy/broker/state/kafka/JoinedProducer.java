package io.corduroy.broker.state.kafka;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.group.GroupOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The part of a producer's open Kafka transaction that is on this partition. */
public final class JoinedProducer {
    private final long producerId;
    private final long number;
    private final int coordinator;
    public int epoch;

    /** By the ID of the stream partition. */
    public final Map<Integer, OffsetRanges> ranges = new TreeMap<>();

    /** By the name of the group. */
    public final Map<String, Map<GroupOffset.Key, GroupOffset>> offsets = new TreeMap<>();

    public JoinedProducer(long producerId, int epoch, long number, int coordinator) {
        this.producerId = producerId;
        this.epoch = epoch;
        this.number = number;
        this.coordinator = coordinator;
    }

    public long producerId() {
        return producerId;
    }

    public int epoch() {
        return epoch;
    }

    /** The number of the transaction. */
    public long number() {
        return number;
    }

    /** The partition that decides. */
    public int coordinator() {
        return coordinator;
    }

    /** The first offset of its records in a stream partition; -1 if it has none there. */
    public long firstOffsetIn(Destination stream) {
        OffsetRanges found = ranges.get(stream.id());
        return found == null ? -1 : found.first();
    }

    /** How many ranges of offsets it has in a stream partition. */
    public int rangeCountIn(Destination stream) {
        OffsetRanges found = ranges.get(stream.id());
        return found == null ? 0 : found.count();
    }

    /** The offsets that a commit gives to each group. */
    public Map<String, List<GroupOffset>> offsetsByGroup() {
        Map<String, List<GroupOffset>> all = new TreeMap<>();
        offsets.forEach((group, ofGroup) -> all.put(group, new ArrayList<>(ofGroup.values())));
        return all;
    }
}
