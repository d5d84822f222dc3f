package io.corduroy.simulation.records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The units and writes of a run. */
public final class RecordModel {

    /** Apart from the message numbers of other workloads. */
    static final long FIRST_NUMBER = 5L << 40;

    private final Judge judge;
    private final List<Unit> units = new ArrayList<>();
    private final List<Write> writes = new ArrayList<>();

    public RecordModel(Judge judge) {
        this.judge = judge;
    }

    public Unit begin(String owner) {
        Unit unit = new Unit(judge, units.size(), owner);
        units.add(unit);
        return unit;
    }

    /** A record that is about to be sent. */
    public Write write(Unit unit, PartitionModel partition, String key, boolean tombstone) {
        Write write = new Write(judge, FIRST_NUMBER + writes.size(), partition, unit, key, tombstone);
        writes.add(write);
        unit.writes.add(write);
        partition.onSent(write);
        return write;
    }

    public Optional<Write> writeOf(long number) {
        long index = number - FIRST_NUMBER;
        return index < 0 || index >= writes.size() ? Optional.empty() : Optional.of(writes.get((int) index));
    }

    public Unit unitOf(int number) {
        return units.get(number);
    }

    /** A committed record of a processor's input that has no committed output. */
    public Optional<String> unprocessed(PartitionModel input) {
        return input.writes.stream()
                .filter(write -> write.unit.isCommitted() && write.result == null)
                .findFirst()
                .map(write -> "never processed: " + write);
    }

    /** Call it after each partition has been scanned to its final end. */
    public void judgeFinally(List<PartitionModel> partitions) {
        partitions.forEach(PartitionModel::judgeFinally);
    }
}
