package io.corduroy.broker.index;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.SegmentInfo;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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

    private static final int MERGED_BITS = 4;
    private static final int RECENT_KEYS = 256;

    private final int capacity;
    private final int finestWindowBits;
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
    public ZoneMap(int capacity, Tuning tuning) {
        this.capacity = capacity;
        finestWindowBits = tuning.get(Threshold.ZONE_WINDOW_BITS);
    }

    /** Sets the source of the current segment list, in order of position. */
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
        if (position >>> finestWindowBits != window) {
            window = position >>> finestWindowBits;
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
        for (int bits = finestWindowBits + 2;
                bits <= finestWindowBits + MERGED_BITS && zones.size() > size;
                bits += 2) {
            merge(bits);
        }
        List<Zone> oldest = zones.subList(0, Math.max(0, zones.size() - size));
        oldest.forEach(zone -> indexedFrom = Math.max(indexedFrom, zone.last + 1));
        oldest.clear();
    }

    /** With thousands of busy destinations this runs every few seconds within one turn, so it allocates nothing per zone. */
    private void merge(int windowBits) {
        @Nullable Zone[] latest = new Zone[4 * Integer.highestOneBit(zones.size())];
        zones.removeIf(zone -> {
            int slot = slotOf(zone.key, latest);
            Zone before = latest[slot];
            if (before != null && before.first >>> windowBits == zone.first >>> windowBits) {
                before.cover(zone.low, zone.high, zone.last);
                return true;
            }
            latest[slot] = zone;
            return false;
        });
    }

    /** Linear probing in a table that is at most half full. */
    private static int slotOf(int key, @Nullable Zone[] table) {
        int mask = table.length - 1;
        int slot = (key * 0x9E3779B9) >>> Integer.numberOfLeadingZeros(mask);
        for (Zone zone = table[slot]; zone != null && zone.key != key; zone = table[slot]) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    /** Drops the zones that lie in deleted segments. */
    public void dropDeleted() {
        List<SegmentInfo> existing = segments.get();
        long[] bases = existing.stream().mapToLong(SegmentInfo::basePosition).toArray();
        boolean dropped = bases.length > 0
                && zones.removeIf(zone -> {
                    int found = Arrays.binarySearch(bases, zone.last);
                    int index = found >= 0 ? found : -found - 2;
                    return index < 0 || existing.get(index).endPosition() <= zone.first;
                });
        if (dropped) {
            closeWindow();
        }
    }

    /** The batches that may mention a number of a key. */
    public List<BatchSpan> find(int key, long number) {
        return zones.stream()
                .filter(zone -> zone.key == key && zone.low <= number && number <= zone.high)
                .map(zone -> new BatchSpan(zone.first, zone.last))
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
