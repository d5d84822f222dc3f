package io.corduroy.broker.index;

import io.corduroy.broker.record.Varints;
import io.corduroy.log.SegmentInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A sparse index for numbers that mostly rise with the log position, such as a producer's sequences. For each key and
 * window of the log, a zone holds the lowest and highest number and the first and last batch. A lookup may name batches
 * without a match, but misses none from {@link #indexedFrom} on.
 *
 * <p>When it is full it drops the zones of deleted segments, then merges windows, and only then forgets the oldest zones.
 */
public final class ZoneMap {
    /** Upper bound of the bytes that {@link #write} uses per zone. */
    public static final int ZONE_BYTES = 5 * Varints.MAX_BYTES;

    private static final int FINEST_WINDOW_BITS = 22;
    private static final int COARSEST_WINDOW_BITS = 26;
    private static final int RECENT_KEYS = 256;

    private final int capacity;
    /** By first position. */
    private final List<Zone> zones = new ArrayList<>();
    /** The zones of the current window; never iterated. */
    private final Map<Integer, Zone> open = new HashMap<>();
    /** Saves most lookups in {@link #open}, which box their key. */
    private final @Nullable Zone[] recent = new Zone[RECENT_KEYS];

    private Supplier<List<SegmentInfo>> segments = List::of;
    private long window = -1;
    private long indexedFrom = Long.MAX_VALUE;

    private static final class Zone {
        final int key;
        final long first;
        long last;
        long low = Long.MAX_VALUE;
        long high;

        Zone(int key, long first) {
            this.key = key;
            this.first = first;
        }

        void cover(long lowest, long highest, long position) {
            low = Math.min(low, lowest);
            high = Math.max(high, highest);
            last = Math.max(last, position);
        }
    }

    /** The capacity is in zones, of about 64 bytes each. */
    public ZoneMap(int capacity) {
        this.capacity = capacity;
    }

    /** Sets the source of the current segment list. */
    public void watch(Supplier<List<SegmentInfo>> existing) {
        segments = existing;
    }

    /** Batches before this position may be missing from the index. */
    public long indexedFrom() {
        return indexedFrom;
    }

    /** Every batch from a position on will be added. */
    public void startAt(long position) {
        indexedFrom = Math.min(indexedFrom, position);
    }

    public int size() {
        return zones.size();
    }

    /** Notes that a batch mentions numbers of a key. Positions must not decrease. */
    public void add(int key, long low, long high, long position) {
        if (position >>> FINEST_WINDOW_BITS != window) {
            window = position >>> FINEST_WINDOW_BITS;
            closeWindow();
        }
        int slot = key & (RECENT_KEYS - 1);
        Zone zone = recent[slot];
        if (zone == null || zone.key != key) {
            zone = openZone(key, position);
            recent[slot] = zone;
        }
        zone.cover(low, high, position);
    }

    private Zone openZone(int key, long position) {
        Zone zone = open.get(key);
        if (zone == null) {
            if (zones.size() >= capacity) {
                shrinkTo(capacity * 3 / 4);
            }
            zone = new Zone(key, position);
            zones.add(zone);
            open.put(key, zone);
        }
        return zone;
    }

    private void closeWindow() {
        open.clear();
        Arrays.fill(recent, null);
    }

    private void shrinkTo(int size) {
        closeWindow();
        dropDeleted();
        for (int bits = FINEST_WINDOW_BITS + 2; bits <= COARSEST_WINDOW_BITS && zones.size() > size; bits += 2) {
            merge(bits);
        }
        List<Zone> oldest = zones.subList(0, Math.max(0, zones.size() - size));
        oldest.forEach(zone -> indexedFrom = Math.max(indexedFrom, zone.last + 1));
        oldest.clear();
    }

    private void merge(int windowBits) {
        Map<Integer, Zone> latest = new HashMap<>();
        List<Zone> all = List.copyOf(zones);
        zones.clear();
        for (Zone zone : all) {
            Zone before = latest.get(zone.key);
            if (before != null && before.first >>> windowBits == zone.first >>> windowBits) {
                before.cover(zone.low, zone.high, zone.last);
            } else {
                latest.put(zone.key, zone);
                zones.add(zone);
            }
        }
    }

    /** Drops the zones that lie in deleted segments. */
    public void dropDeleted() {
        TreeMap<Long, Long> ends = new TreeMap<>();
        segments.get().forEach(segment -> ends.put(segment.basePosition(), segment.endPosition()));
        boolean dropped = !ends.isEmpty()
                && zones.removeIf(zone -> {
                    Map.Entry<Long, Long> segment = ends.floorEntry(zone.last);
                    return segment == null || segment.getValue() <= zone.first;
                });
        if (dropped) {
            closeWindow();
        }
    }

    /** The batches that may mention a number of a key. */
    public List<Span> find(int key, long number) {
        return zones.stream()
                .filter(zone -> zone.key == key && zone.low <= number && number <= zone.high)
                .map(zone -> new Span(zone.first, zone.last))
                .toList();
    }

    /** Writes the zones from one index to another, exclusive. */
    public void write(ByteBuffer out, int from, int end) {
        Varints.put(out, indexedFrom);
        Varints.put(out, end - from);
        long before = 0;
        for (Zone zone : zones.subList(from, end)) {
            out.putInt(zone.key);
            Varints.put(out, zone.first - before);
            Varints.put(out, zone.low);
            Varints.put(out, zone.high - zone.low);
            Varints.put(out, zone.last - zone.first);
            before = zone.first;
        }
    }

    /** Appends what {@link #write} wrote. */
    public void read(ByteBuffer in) {
        indexedFrom = Varints.get(in);
        long before = 0;
        for (int left = Varints.getInt(in); left > 0; left--) {
            Zone zone = new Zone(in.getInt(), before + Varints.get(in));
            long low = Varints.get(in);
            zone.cover(low, low + Varints.get(in), zone.first + Varints.get(in));
            zones.add(zone);
            before = zone.first;
        }
    }
}
