package io.corduroy.simulation.records;

import org.jspecify.annotations.Nullable;

/** One record that a producer sends. Its number travels with it. */
public final class Write {

    static final long UNKNOWN = -1;

    /** Bytes that make a value large: zeros, or noise that does not compress. */
    public record Padding(int lengthBytes, boolean compressible) {
        static final Padding NONE = new Padding(0, false);
    }

    public final long number;
    public final PartitionModel partition;
    public final Unit unit;
    public final String key;
    public final boolean tombstone;
    /** What follows the number in its value. Set before it is sent. */
    public Padding padding = Padding.NONE;

    final long sentUs;
    /** An end offset that the partition had reached before the record was sent. */
    final long lowestOffset;

    long offset = UNKNOWN;
    /** For a processor's output, the input. */
    @Nullable
    Write source;
    /** For a processor's input, the committed output. */
    @Nullable
    Write result;

    private final Judge judge;
    private boolean rejected;

    Write(Judge judge, long number, PartitionModel partition, Unit unit, String key, boolean tombstone) {
        this.judge = judge;
        this.number = number;
        this.partition = partition;
        this.unit = unit;
        this.key = key;
        this.tombstone = tombstone;
        sentUs = judge.nowUs();
        lowestOffset = partition.knownEnd();
    }

    /** It is the output for an input, which must have exactly one. */
    public void derivesFrom(Write input) {
        source = input;
    }

    /** Every attempt to store it was rejected. */
    public void onRejected() {
        rejected = true;
        if (offset != UNKNOWN) {
            judge.violated("rejected write is stored: " + this);
        }
    }

    boolean isRejected() {
        return rejected;
    }

    void onCommitted() {
        if (source != null) {
            if (source.result != null) {
                judge.violated("processed twice: " + source + " gave " + source.result + " and " + this);
            }
            source.result = this;
            judge.count("records processed");
        }
    }

    @Override
    public String toString() {
        return (tombstone ? "tombstone " : "record ") + (number - RecordModel.FIRST_NUMBER) + " with " + key + " at "
                + partition + "@" + (offset == UNKNOWN ? "?" : offset) + " in " + unit;
    }
}
