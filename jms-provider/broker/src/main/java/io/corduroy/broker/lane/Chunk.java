package io.corduroy.broker.lane;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Neighbouring entries of a lane, up to 4,096, in primitive arrays that start small. The numbers of the entries in it
 * follow its first one without gaps.
 */
final class Chunk extends ChunkSummary {
    /** The most that there is room for; a lane may begin the next one earlier. */
    static final int CAPACITY = 1 << 12;

    private static final int INITIAL = 8;

    private long basePosition;
    private int[] positionDeltas;
    /** Replaces base and deltas once a position is not within 4 GiB above the base. */
    private long @Nullable [] widePositions;

    private char[] recordIndexes;
    private short[] references;
    private long @Nullable [] expirations;
    /** 0 for entries that were sent here; replaced only by a longer copy, since entries get theirs when they are added. */
    private byte @Nullable [] moveReasons;

    private @Nullable Marks[] marks = {};
    /** Of a lane that keeps what was consumed. */
    private @Nullable Arrivals arrivals;

    // A copy for another thread has the same arrays: what it knows of them is copied before it changes.
    private boolean addressesAreShared;
    private boolean referencesAreShared;

    /** Where a checkpoint keeps it as it is now. */
    private @Nullable Page page;
    /** How often what is durable of it has changed. */
    private int changes;
    /** What it was counted as when it was full, 0 before. */
    long countedBytes;

    Chunk(long firstSequence) {
        this(firstSequence, INITIAL);
    }

    /** With room for so many entries, and for more when they come. */
    Chunk(long firstSequence, int room) {
        super(firstSequence);
        positionDeltas = new int[room];
        recordIndexes = new char[room];
        references = new short[room];
    }

    // Paging

    /** Where it is kept, null if that is nowhere or it has changed since. */
    @Nullable
    Page page() {
        return page;
    }

    /** It is kept now as it was after so many changes. */
    void onKept(Page newPage, int afterChanges) {
        if (changes == afterChanges) {
            page = newPage;
        }
    }

    int changes() {
        return changes;
    }

    private void onChange() {
        changes++;
        page = null;
    }

    /** Whether something of it is taken, which is on no page. */
    boolean hasTaken() {
        for (Marks each : marks) {
            if (each != null && each.hasTaken()) {
                return true;
            }
        }
        return false;
    }

    /** The slots below 64 whose subscriptions need nothing of it. */
    long finishedSlots() {
        long finished = 0;
        for (int slot = 0; slot < Math.min(Long.SIZE, marks.length); slot++) {
            finished |= nextPending(slot, 0) < count ? 0 : 1L << slot;
        }
        return finished;
    }

    /** Lowest entry from an index on that is needed and not acknowledged by the subscription of a slot; the count if there is none. */
    int nextPending(int slot, int from) {
        Marks of = marks(slot);
        int i = from;
        while (i < count) {
            i = of == null ? i : of.nextPending(i, count);
            if (i < count && references[i] > 0) {
                return i;
            }
            i++;
        }
        return count;
    }

    /** A copy of how it is now, that another thread may read; cheap, because what it consists of is copied when it changes. */
    Chunk frozen() {
        Chunk copy = new Chunk(firstSequence, 0);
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
        copy.marks = new Marks[marks.length];
        for (int slot = 0; slot < marks.length; slot++) {
            Marks each = marks[slot];
            copy.marks[slot] = each == null ? null : each.frozen();
        }
        copy.arrivals = arrivals == null ? null : arrivals.frozen();
        copy.lowestExpirationMs = lowestExpirationMs;
        addressesAreShared = true;
        referencesAreShared = true;
        copy.referencesAreShared = true;
        return copy;
    }

    void add(long position, int recordIndex, int needers, long expirationMs) {
        onChange();
        int i = count;
        if (i == recordIndexes.length) {
            grow();
        }
        if (i == 0) {
            basePosition = position;
        }
        count++; // a copy ends before: what is added need not be copied for it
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

    /** Says of the entry that was just added how long its record is, and when it came. */
    void setArrival(long lengthBytes, long cameMs) {
        onChange();
        setArrival(count - 1, lengthBytes, cameMs);
    }

    void setArrival(int i, long lengthBytes, long cameMs) {
        if (arrivals == null) {
            arrivals = new Arrivals(recordIndexes.length);
        }
        arrivals.put(i, lengthBytes, cameMs);
    }

    boolean hasArrivals() {
        return arrivals != null;
    }

    void setLength(int i, long lengthBytes) {
        onChange();
        if (arrivals != null) {
            arrivals.setLength(i, lengthBytes);
        }
    }

    /** 0 if it is not known. */
    long lengthBytes(int i) {
        return arrivals == null ? 0 : arrivals.lengthBytes(i);
    }

    long cameMs(int i) {
        return arrivals == null ? 0 : arrivals.cameMs(i);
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

    private void grow() {
        int length = Math.min(CAPACITY, 2 * recordIndexes.length);
        recordIndexes = Arrays.copyOf(recordIndexes, length);
        references = Arrays.copyOf(references, length);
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

    /** Finds out again what {@link #lowestPosition} and {@link #highestPosition} are, after entries went or moved. */
    void tightenBounds() {
        lowestPosition = Long.MAX_VALUE;
        highestPosition = -1;
        for (int i = 0; i < count; i++) {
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

    /** As it was set, 0 if it was not. */
    int moveReason(int i) {
        return moveReasons == null ? 0 : moveReasons[i];
    }

    /**
     * Lowest entry from an index on that a subscription needs and that has expired; −1 if there is none.
     *
     * @param retainedFrom entries from this sequence on have one reference that is no subscription's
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
        return references[i] > (firstSequence + i >= retainedFrom ? 1 : 0);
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

    /** One subscription less needs the entry; true if it was the last. */
    boolean release(int i) {
        if (references[i] <= 0) {
            throw new IllegalStateException("entry " + (firstSequence + i) + " was released more often than needed");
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

    /** The subscription of a slot does not need an entry, or no longer. */
    void acknowledge(int slot, int i) {
        onChange();
        marksForWrite(slot).acknowledge(i);
    }

    /** The subscription of a slot needs a retained entry again. */
    void unacknowledge(int slot, int i) {
        onChange();
        if (referencesAreShared) {
            references = references.clone();
            referencesAreShared = false;
        }
        references[i]++;
        marksForWrite(slot).unacknowledge(i);
        if (expirationMs(i) != 0) {
            lowestExpirationMs = Math.min(lowestExpirationMs, expirationMs(i));
        }
    }

    /** No slot from here on has marks. */
    int slots() {
        return marks.length;
    }

    @Nullable
    Marks marks(int slot) {
        return slot < marks.length ? marks[slot] : null;
    }

    /** For what is taken; what is acknowledged goes through {@link #acknowledge}. */
    Marks marksForWrite(int slot) {
        if (slot >= marks.length) {
            marks = Arrays.copyOf(marks, slot + 1);
        }
        Marks found = marks[slot];
        if (found == null) {
            found = new Marks();
            marks[slot] = found;
        }
        return found;
    }

    void clearMarks(int slot) {
        if (slot < marks.length) {
            marks[slot] = null;
        }
    }

    /** Bytes on the heap, about. */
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
        bytes += arrivals == null ? 0 : arrivals.footprintBytes();
        for (Marks each : marks) {
            bytes += 4 + (each == null ? 0 : each.footprintBytes());
        }
        return bytes;
    }
}
