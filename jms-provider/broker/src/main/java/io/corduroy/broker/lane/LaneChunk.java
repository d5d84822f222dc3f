package io.corduroy.broker.lane;

import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Up to 4,096 entries of a lane, in primitive arrays that grow on demand. Their sequences are consecutive, unless the
 * chunk is <em>sparse</em> and has a column for them.
 */
final class LaneChunk extends ChunkSummary {
    /** Maximum entry count; a lane may use smaller chunks. */
    static final int CAPACITY = 1 << 12;

    private static final int INITIAL = 8;

    /** Sequences relative to the first; null unless the chunk is sparse. Set only on append. */
    private int @Nullable [] offsets;
    /** The result of the latest search in {@link #offsets}. */
    private int hint;

    private long basePosition;
    private int[] positionDeltas;
    /** Replaces base and deltas once a position is not within 4 GiB above the base. */
    private long @Nullable [] widePositions;

    private char[] recordIndexes;
    private short[] references;
    private long @Nullable [] expirations;
    /** 0 for entries that were not moved. Set only on append, so it needs no copy-on-write. */
    private byte @Nullable [] moveReasons;

    /** Change the acknowledgments only through this chunk, which counts its changes. */
    ChunkMarks marks = new ChunkMarks();

    /** Only in a lane that retains, or counts bytes. */
    private @Nullable ArrivalColumns arrivals;

    // Copy-on-write: a frozen copy shares these arrays.
    private boolean addressesAreShared;
    private boolean referencesAreShared;

    /** The checkpoint page with the current contents; null if there is none or the chunk has changed since. */
    private @Nullable LanePage page;
    /** Modification count of the durable contents. */
    private int changes;
    /** Bytes charged to the lane memory; 0 until the chunk is full. */
    long countedBytes;
    /** How many slots it had when it was read; 0 if it was not read. */
    int storedSlots;

    LaneChunk(long firstSequence) {
        this(firstSequence, INITIAL);
    }

    LaneChunk(long firstSequence, int room) {
        super(firstSequence);
        positionDeltas = new int[room];
        recordIndexes = new char[room];
        references = new short[room];
    }

    // Sequences

    boolean isSparse() {
        return offsets != null;
    }

    /** Whether the offset column can hold a sequence. */
    boolean reaches(long sequence) {
        return sequence - firstSequence < Integer.MAX_VALUE;
    }

    long sequenceAt(int i) {
        return firstSequence + (offsets == null ? i : offsets[i]);
    }

    /** The index of the first entry at or after a sequence; the count if there is none. */
    int ceilingIndex(long sequence) {
        if (sequence <= firstSequence || sequence >= endSequence) {
            return sequence <= firstSequence ? 0 : count;
        }
        int offset = (int) (sequence - firstSequence);
        return offsets == null ? offset : search(offsets, offset);
    }

    /** Most searches are for the same entry as the one before, or for the next. */
    private int search(int[] column, int offset) {
        if (column[hint] < offset && column[hint + 1] >= offset) {
            hint++;
        } else if (column[hint] != offset) {
            int found = Arrays.binarySearch(column, 0, count, offset);
            hint = found >= 0 ? found : -found - 1;
        }
        return hint;
    }

    /** The index of an entry, live or not; −1 if the chunk does not have it. */
    int indexOf(long sequence) {
        int i = ceilingIndex(sequence);
        return i < count && sequenceAt(i) == sequence ? i : -1;
    }

    /** Adds the offset column. */
    void makeSparse() {
        offsets = new int[recordIndexes.length];
        Arrays.setAll(offsets, i -> i);
    }

    /** Appends the live entries of a later chunk, with the marks of all subscriptions. */
    void addLive(LaneChunk from) {
        for (int i = 0; i < from.count; i++) {
            if (from.references[i] == 0) {
                continue;
            }
            int to = count;
            add(from.sequenceAt(i), from.position(i), from.recordIndex(i), from.references[i], from.expirationMs(i));
            if (from.moveReason(i) != 0) {
                setMoveReason(to, from.moveReason(i));
            }
            if (from.hasArrivals()) {
                setArrival(to, from.lengthBytes(i), from.arrivalMs(i));
            }
            marks.copy(to, from.marks, i);
        }
    }

    /** The sequence of the first live entry, which must exist. */
    long firstLive() {
        int i = 0;
        while (references[i] == 0) {
            i++;
        }
        return sequenceAt(i);
    }

    BitSet liveEntries() {
        BitSet found = new BitSet(count);
        found.set(0, count);
        for (int i = 0; i < count && live < count; i++) {
            if (references[i] == 0) {
                found.clear(i);
            }
        }
        return found;
    }

    // Paging

    @Nullable
    LanePage page() {
        return page;
    }

    /** Adopts a page, unless the chunk has changed since the page was captured. */
    void onPageStored(LanePage newPage, int afterChanges) {
        if (changes == afterChanges) {
            page = newPage;
        }
    }

    int changes() {
        return changes;
    }

    /** Makes the next checkpoint write it again. */
    void onChange() {
        changes++;
        page = null;
    }

    /** Whether an entry is taken. Pages do not store that. */
    boolean hasTaken() {
        return marks.hasTaken();
    }

    /** Bit mask of the slots below 64 whose subscriptions have nothing pending here. */
    long finishedSlots() {
        long finished = 0;
        for (int slot = 0; slot < Math.min(Long.SIZE, marks.slots()); slot++) {
            finished |= next(slot, 0, false) < count ? 0 : 1L << slot;
        }
        return finished;
    }

    /**
     * The first index at or after {@code from} that is pending for a slot, and not taken if {@code untaken}; the count if there is
     * none. Entries without references count as acknowledged, regardless of the marks.
     */
    int next(int slot, int from, boolean untaken) {
        int i = from;
        while (i < count) {
            i = marks.next(slot, i, count, untaken);
            if (i < count && references[i] > 0) {
                return i;
            }
            i++;
        }
        return count;
    }

    /** A copy-on-write snapshot that another thread may read. */
    LaneChunk frozen() {
        LaneChunk copy = new LaneChunk(firstSequence, 0);
        copy.endSequence = endSequence;
        copy.offsets = offsets;
        copy.count = count;
        copy.live = live;
        copy.lowestPosition = lowestPosition;
        copy.highestPosition = highestPosition;
        copy.basePosition = basePosition;
        copy.positionDeltas = positionDeltas;
        copy.widePositions = widePositions;
        copy.recordIndexes = recordIndexes;
        copy.references = references;
        copy.expirations = expirations;
        copy.moveReasons = moveReasons;
        copy.marks = marks.frozen();
        copy.arrivals = arrivals == null ? null : arrivals.frozen();
        copy.lowestExpirationMs = lowestExpirationMs;
        addressesAreShared = true;
        referencesAreShared = true;
        copy.referencesAreShared = true;
        return copy;
    }

    /** Appends an entry; the first one has {@link #firstSequence}. */
    void add(long sequence, long position, int recordIndex, int needers, long expirationMs) {
        onChange();
        int i = count;
        if (i == recordIndexes.length) {
            grow(i + 1);
        }
        if (i == 0) {
            basePosition = position;
        }
        if (offsets == null && sequence != endSequence) {
            makeSparse();
        }
        if (offsets != null) {
            offsets[i] = (int) (sequence - firstSequence);
        }
        endSequence = sequence + 1;
        count++; // frozen copies end before this index, so appending needs no copy
        putAddress(i, position, recordIndex);
        references[i] = (short) needers;
        if (needers > 0) {
            live++;
        }
        if (expirationMs != 0) {
            if (expirations == null) {
                expirations = new long[recordIndexes.length];
            }
            expirations[i] = expirationMs;
            lowestExpirationMs = Math.min(lowestExpirationMs, expirationMs);
        }
    }

    /** Whether runs can describe the entries: none has a sequence, expiration, move reason or wide position of its own. */
    boolean isRegular() {
        return offsets == null && expirations == null && moveReasons == null && widePositions == null;
    }

    /** Appends entries like the last one, for the records that follow it in its batch. The chunk must be regular. */
    void repeatLast(int times) {
        onChange();
        int last = count - 1;
        int end = count + times;
        if (end > recordIndexes.length) {
            grow(end);
        }
        Arrays.fill(positionDeltas, count, end, positionDeltas[last]);
        Arrays.fill(references, count, end, references[last]);
        int shift = recordIndexes[last] - last;
        for (int i = count; i < end; i++) {
            recordIndexes[i] = (char) (i + shift);
        }
        if (arrivals != null) {
            arrivals.repeat(last, end);
        }
        live += references[last] > 0 ? times : 0;
        endSequence += times;
        count = end;
    }

    /** The end of the entries from an index on that {@link #repeatLast} could have added. */
    int runEnd(int first) {
        if (!isRegular()
                || first + 1 == count
                || recordIndexes[first + 1] != recordIndexes[first] + 1
                || references[first + 1] != references[first]) {
            return first + 1;
        }
        int shift = recordIndexes[first] - first;
        short needers = references[first];
        int end = arrivals == null ? batchEnd(first, count) : arrivals.sameUntil(first, batchEnd(first, count));
        int i = first + 1;
        while (i < end && recordIndexes[i] == i + shift && references[i] == needers) {
            i++;
        }
        return i;
    }

    /** The first index after a given one that may have another position; at most {@code end}. */
    int batchEnd(int first, int end) {
        return widePositions == null ? sameUntil(positionDeltas, first, end) : first + 1;
    }

    /** The first index after a given one that has another value; at most {@code end}. */
    static int sameUntil(int[] column, int first, int end) {
        int equal = Arrays.mismatch(column, first, end - 1, column, first + 1, end);
        return equal < 0 ? end : first + 1 + equal;
    }

    /** Sets the record length and arrival time of the last entry. */
    void setArrival(long lengthBytes, long cameMs) {
        onChange();
        setArrival(count - 1, lengthBytes, cameMs);
    }

    void setArrival(int i, long lengthBytes, long cameMs) {
        arrivals().put(i, lengthBytes, cameMs);
    }

    private ArrivalColumns arrivals() {
        if (arrivals == null) {
            arrivals = new ArrivalColumns(recordIndexes.length);
        }
        return arrivals;
    }

    boolean hasArrivals() {
        return arrivals != null;
    }

    void setLength(int i, long lengthBytes) {
        onChange();
        arrivals().setLength(i, lengthBytes);
    }

    /** 0 if it is not known. */
    long lengthBytes(int i) {
        return arrivals == null ? 0 : arrivals.lengthBytes(i);
    }

    long arrivalMs(int i) {
        return arrivals == null ? 0 : arrivals.arrivalMs(i);
    }

    void setAddress(int i, long position, int recordIndex) {
        onChange();
        if (addressesAreShared) {
            recordIndexes = recordIndexes.clone();
            positionDeltas = positionDeltas.clone();
            widePositions = widePositions == null ? null : widePositions.clone();
            addressesAreShared = false;
        }
        putAddress(i, position, recordIndex);
    }

    private void putAddress(int i, long position, int recordIndex) {
        recordIndexes[i] = (char) recordIndex;
        lowestPosition = Math.min(lowestPosition, position);
        highestPosition = Math.max(highestPosition, position);
        long delta = position - basePosition;
        if (widePositions == null && (delta < 0 || delta > 0xFFFF_FFFFL)) {
            widen();
        }
        if (widePositions != null) {
            widePositions[i] = position;
        } else {
            positionDeltas[i] = (int) delta;
        }
    }

    private void widen() {
        long[] wide = new long[recordIndexes.length];
        for (int i = 0; i < count; i++) {
            wide[i] = basePosition + Integer.toUnsignedLong(positionDeltas[i]);
        }
        widePositions = wide;
        positionDeltas = new int[0];
    }

    /** Doubles the length of a column until it has the needed room. */
    static int grownLength(int length, int needed) {
        int grown = Math.max(1, length);
        while (grown < needed) {
            grown *= 2;
        }
        return Math.min(CAPACITY, grown);
    }

    private void grow(int needed) {
        int length = grownLength(recordIndexes.length, needed);
        recordIndexes = Arrays.copyOf(recordIndexes, length);
        references = Arrays.copyOf(references, length);
        if (offsets != null) {
            offsets = Arrays.copyOf(offsets, length);
        }
        if (widePositions != null) {
            widePositions = Arrays.copyOf(widePositions, length);
        } else {
            positionDeltas = Arrays.copyOf(positionDeltas, length);
        }
        if (expirations != null) {
            expirations = Arrays.copyOf(expirations, length);
        }
        if (moveReasons != null) {
            moveReasons = Arrays.copyOf(moveReasons, length);
        }
    }

    /** Recomputes {@link #lowestPosition} and {@link #highestPosition} after removals or relocations. */
    void tightenBounds() {
        lowestPosition = Long.MAX_VALUE;
        highestPosition = -1;
        for (int i = 0; i < count; i = references[i] > 0 ? batchEnd(i, count) : i + 1) {
            if (references[i] > 0) {
                lowestPosition = Math.min(lowestPosition, position(i));
                highestPosition = Math.max(highestPosition, position(i));
            }
        }
    }

    long position(int i) {
        return widePositions != null ? widePositions[i] : basePosition + Integer.toUnsignedLong(positionDeltas[i]);
    }

    int recordIndex(int i) {
        return recordIndexes[i];
    }

    int references(int i) {
        return references[i];
    }

    boolean hasExpirations() {
        return expirations != null;
    }

    /** 0 for never. */
    long expirationMs(int i) {
        return expirations == null ? 0 : expirations[i];
    }

    boolean hasMoveReasons() {
        return moveReasons != null;
    }

    void setMoveReason(int i, int number) {
        onChange();
        if (moveReasons == null) {
            moveReasons = new byte[recordIndexes.length];
        }
        moveReasons[i] = (byte) number;
    }

    /** 0 if it was not set. */
    int moveReason(int i) {
        return moveReasons == null ? 0 : moveReasons[i];
    }

    /**
     * The first expired index at or after {@code from} that a subscription needs; −1 if there is none.
     *
     * @param retainedFrom entries from this sequence on have one extra reference, for retention
     */
    int nextExpired(int from, long nowMs, long retainedFrom) {
        if (expirations == null || lowestExpirationMs > nowMs) {
            return -1;
        }
        for (int i = from; i < count; i++) {
            if (expirations[i] != 0 && expirations[i] <= nowMs && isWaiting(i, retainedFrom)) {
                return i;
            }
        }
        if (from == 0) {
            tightenExpiration(retainedFrom);
        }
        return -1;
    }

    private boolean isWaiting(int i, long retainedFrom) {
        return references[i] > (sequenceAt(i) >= retainedFrom ? 1 : 0);
    }

    void tightenExpiration(long retainedFrom) {
        long lowest = Long.MAX_VALUE;
        for (int i = 0; i < count && expirations != null; i++) {
            if (expirations[i] != 0 && isWaiting(i, retainedFrom)) {
                lowest = Math.min(lowest, expirations[i]);
            }
        }
        lowestExpirationMs = lowest;
    }

    /** Drops one reference to an entry; returns whether it was the last. */
    boolean release(int i) {
        if (references[i] <= 0) {
            throw new IllegalStateException("entry " + sequenceAt(i) + " was released more often than needed");
        }
        onChange();
        if (referencesAreShared) {
            references = references.clone();
            referencesAreShared = false;
        }
        references[i]--;
        if (references[i] == 0) {
            live--;
            return true;
        }
        return false;
    }

    /** Sets whether a slot has acknowledged an entry, without changing its references. */
    void setAcknowledged(int slot, int i, boolean value) {
        onChange();
        marks.setAcknowledged(slot, i, value);
    }

    /** See {@link ChunkMarks#exclude}. */
    void exclude(int i, int slotCount) {
        onChange();
        marks.exclude(i, slotCount);
    }

    /** Adds a reference to a live entry. */
    void addReference(int i) {
        onChange();
        if (referencesAreShared) {
            references = references.clone();
            referencesAreShared = false;
        }
        references[i]++;
        if (expirationMs(i) != 0) {
            lowestExpirationMs = Math.min(lowestExpirationMs, expirationMs(i));
        }
    }

    /** Estimated heap size. */
    long footprintBytes() {
        long bytes = 128 + 48 + 2L * recordIndexes.length + 2L * references.length + 4L * positionDeltas.length;
        if (widePositions != null) {
            bytes += 16 + 8L * widePositions.length;
        }
        if (expirations != null) {
            bytes += 16 + 8L * expirations.length;
        }
        if (moveReasons != null) {
            bytes += 16 + moveReasons.length;
        }
        bytes += offsets == null ? 0 : 16 + 4L * offsets.length;
        bytes += arrivals == null ? 0 : arrivals.footprintBytes();
        return bytes + marks.footprintBytes();
    }
}
