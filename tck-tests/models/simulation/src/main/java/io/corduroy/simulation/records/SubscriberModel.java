package io.corduroy.simulation.records;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the only consumer of a JMS subscription, or a JMS reader, has received. */
public final class SubscriberModel {

    private record Lineage(PartitionModel partition, Unit unit) {}

    private final Judge judge;
    private final String name;
    private final List<PartitionModel> partitions;
    private final boolean fromTheBeginning;
    /** By record number, where the subscription holds it. */
    private final Map<Long, String> places = new HashMap<>();

    private final Map<PartitionModel, Long> positions = new HashMap<>();
    private final Map<Lineage, Long> newestCopies = new HashMap<>();

    /** @param fromTheBeginning whether it existed before the first write, so that nothing may be removed from it */
    public SubscriberModel(Judge judge, String name, List<PartitionModel> partitions, boolean fromTheBeginning) {
        this.judge = judge;
        this.name = name;
        this.partitions = partitions;
        this.fromTheBeginning = fromTheBeginning;
    }

    /** A delivery from the stream itself. A redelivery is allowed. */
    public void onDelivered(Write write, long offset) {
        if (isFirst(write, "offset " + offset)) {
            long position = positions.getOrDefault(write.partition, 0L);
            if (offset < position) {
                judge.violated(
                        "non-monotonic delivery: " + name + " gets " + write + " after offset " + (position - 1));
                return;
            }
            positions.put(write.partition, offset + 1);
            write.partition.onDelivered(name, position, new Fetch.Entry(offset, write));
        }
    }

    /** A delivery from a wildcard topic, which gets its copies in the order of the commits and without offsets. */
    public void onCopyDelivered(Write write, String place) {
        if (isFirst(write, place)) {
            write.unit.onSeen(write, name);
            if (newestCopies.merge(new Lineage(write.partition, write.unit), write.number, Math::max) != write.number) {
                judge.violated("non-monotonic delivery: " + name + " gets " + write + " after a later one of its unit");
            }
        }
    }

    private boolean isFirst(Write write, String place) {
        String earlier = places.putIfAbsent(write.number, place);
        if (earlier != null && !earlier.equals(place)) {
            judge.violated("duplicate: " + name + " gets " + write + " as " + earlier + " and " + place);
        }
        return earlier == null;
    }

    /**
     * A committed record that it is still owed.
     *
     * @param present what the partitions hold now
     */
    public Optional<String> missing(List<PartitionModel.Scan> present) {
        List<Write> owed = fromTheBeginning
                ? partitions.stream().flatMap(each -> each.writes.stream()).toList()
                : present.stream().flatMap(scan -> scan.writes().stream()).toList();
        return owed.stream()
                .filter(write -> write.unit.isCommitted() && !places.containsKey(write.number))
                .filter(write -> partitions.contains(write.partition))
                .findFirst()
                .map(write -> "never delivered: " + name + " misses " + write);
    }
}
