package io.corduroy.broker.collection;

import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.field.FieldOutput;
import java.util.Map;
import java.util.TreeMap;

/** Disjoint inclusive ranges for each of some keys: sequences by producer, or offsets by stream. */
public final class RangesByKey {
    private final Map<Long, TreeMap<Long, Long>> ranges = new TreeMap<>();

    public void add(long key, long first, long last) {
        TreeMap<Long, Long> own = ranges.computeIfAbsent(key, missing -> new TreeMap<>());
        Map.Entry<Long, Long> before = own.lowerEntry(first);
        own.put(before != null && before.getValue() == first - 1 ? before.getKey() : first, last);
    }

    public boolean contains(long key, long value) {
        TreeMap<Long, Long> own = ranges.get(key);
        Map.Entry<Long, Long> range = own == null ? null : own.floorEntry(value);
        return range != null && value <= range.getValue();
    }

    public void write(FieldOutput out) {
        out.number(ranges.values().stream().mapToInt(Map::size).sum());
        ranges.forEach((key, own) -> own.forEach(
                (first, last) -> out.longNumber(key).longNumber(first).longNumber(last)));
    }

    public static RangesByKey read(FieldInput in) {
        RangesByKey read = new RangesByKey();
        for (int left = in.number(); left > 0; left--) {
            read.add(in.longNumber(), in.longNumber(), in.longNumber());
        }
        return read;
    }
}
