package io.corduroy.broker.lane;

import io.corduroy.broker.record.MalformedRecordException;
import io.corduroy.broker.record.Varints;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Encodes a chunk as run-length encoded columns, one per entry field. Regular backlogs compress to a few bytes.
 *
 * <pre>
 * firstSequence count features (1 expirations, 2 move reasons, 4 arrivals, 8 sparse) slots
 * [column of sequence deltas, the first being 0; from checkpoint state version 3]
 * column of position deltas
 * column of record index; minus (previous index + 1) if the position is unchanged
 * column of references
 * [column of expiration deltas] [column of move reasons] [columns of lengths, and of arrival second deltas]
 * for each slot: number of words, column of acknowledgment bitmap words
 * column: { value:z, run length } until all entries are covered
 * </pre>
 */
final class ChunkCodec {
    private static final int HAS_EXPIRATIONS = 1;
    private static final int HAS_MOVE_REASONS = 2;
    private static final int HAS_ARRIVALS = 4;
    private static final int IS_SPARSE = 8;
    private static final int COLUMNS = 8;
    private static final int RUN_BYTES = Varints.MAX_BYTES + 2;
    private static final int MS_PER_S = 1_000;

    private ChunkCodec() {}

    /** Upper bound of the bytes that {@link #put} writes. */
    static int maxBytes(LaneChunk chunk) {
        return 4 * Varints.MAX_BYTES
                + RUN_BYTES * (COLUMNS * chunk.count + chunk.marks.slots() * (1 + LaneChunk.CAPACITY / Long.SIZE));
    }

    /** Writes the durable contents of a chunk, without the taken bits. */
    static void put(ByteBuffer out, LaneChunk chunk) {
        int features = (chunk.hasExpirations() ? HAS_EXPIRATIONS : 0)
                + (chunk.hasMoveReasons() ? HAS_MOVE_REASONS : 0)
                + (chunk.hasArrivals() ? HAS_ARRIVALS : 0)
                + (chunk.isSparse() ? IS_SPARSE : 0);
        Varints.put(out, chunk.firstSequence);
        Varints.put(out, chunk.count);
        Varints.put(out, features);
        Varints.put(out, chunk.marks.slots());
        BitSet changes = possibleChanges(chunk);
        int count = chunk.count;
        if (chunk.isSparse()) {
            putColumn(out, count, changes, i -> i == 0 ? 0 : chunk.sequenceAt(i) - chunk.sequenceAt(i - 1));
        }
        putColumn(out, count, changes, i -> chunk.position(i) - (i == 0 ? 0 : chunk.position(i - 1)));
        putColumn(
                out,
                count,
                changes,
                i -> chunk.recordIndex(i) - (follows(chunk, i) ? chunk.recordIndex(i - 1) + 1 : 0));
        putColumn(out, count, changes, chunk::references);
        if (chunk.hasExpirations()) {
            putColumn(out, count, changes, i -> chunk.expirationMs(i) - (i == 0 ? 0 : chunk.expirationMs(i - 1)));
        }
        if (chunk.hasMoveReasons()) {
            putColumn(out, count, changes, chunk::moveReason);
        }
        if (chunk.hasArrivals()) {
            putColumn(out, count, changes, chunk::lengthBytes);
            putColumn(
                    out, count, changes, i -> (chunk.arrivalMs(i) - (i == 0 ? 0 : chunk.arrivalMs(i - 1))) / MS_PER_S);
        }
        for (int slot = 0; slot < chunk.marks.slots(); slot++) {
            long[] words = chunk.marks.acknowledgedWords(slot);
            Varints.put(out, words.length);
            BitSet all = new BitSet();
            all.set(0, words.length + 1);
            putColumn(out, words.length, all, i -> words[i]);
        }
    }

    /** The indexes at which a cell may differ from the one before, and the count. In a run only the first two do. */
    private static BitSet possibleChanges(LaneChunk chunk) {
        BitSet changes = new BitSet(chunk.count + 1);
        for (int i = 0; i < chunk.count; i = chunk.runEnd(i)) {
            changes.set(i, i + 2);
        }
        changes.set(chunk.count);
        return changes;
    }

    private static boolean follows(LaneChunk chunk, int i) {
        return i > 0 && chunk.position(i) == chunk.position(i - 1);
    }

    /** Reads a chunk and computes its exact position bounds. */
    static LaneChunk read(ByteBuffer in) {
        long firstSequence = Varints.get(in);
        int count = Varints.getInt(in);
        int features = Varints.getInt(in);
        int slots = Varints.getInt(in);
        if (count > LaneChunk.CAPACITY) {
            throw new MalformedRecordException("a chunk of " + count + " entries");
        }
        LaneChunk chunk = new LaneChunk(firstSequence, count);
        if ((features & IS_SPARSE) != 0) {
            chunk.makeSparse();
        }
        readEntries(in, count, features, chunk);
        for (int i = 0; i < count && slots > 0; i++) {
            if (2 * chunk.references(i) < slots) {
                chunk.marks.exclude(i, 0); // takes less memory
            }
        }
        for (int slot = 0; slot < slots; slot++) {
            int words = Varints.getInt(in);
            chunk.marks.restore(slot, words == 0 ? new long[0] : column(in, words));
        }
        chunk.storedSlots = slots;
        chunk.tightenBounds();
        return chunk;
    }

    private static void readEntries(ByteBuffer in, int count, int features, LaneChunk chunk) {
        ColumnCursor offsets = new ColumnCursor(in, count, (features & IS_SPARSE) != 0);
        ColumnCursor positions = new ColumnCursor(in, count, true);
        ColumnCursor indexes = new ColumnCursor(in, count, true);
        ColumnCursor references = new ColumnCursor(in, count, true);
        ColumnCursor expirations = new ColumnCursor(in, count, (features & HAS_EXPIRATIONS) != 0);
        ColumnCursor reasons = new ColumnCursor(in, count, (features & HAS_MOVE_REASONS) != 0);
        ColumnCursor lengths = new ColumnCursor(in, count, (features & HAS_ARRIVALS) != 0);
        ColumnCursor seconds = new ColumnCursor(in, count, (features & HAS_ARRIVALS) != 0);
        for (int i = 0; i < count; i = chunk.count) {
            boolean follows = i > 0 && positions.at(i) == 0;
            chunk.add(
                    chunk.firstSequence + (chunk.isSparse() ? offsets.sumAt(i) : i),
                    positions.sumAt(i),
                    (int) indexes.at(i) + (follows ? chunk.recordIndex(i - 1) + 1 : 0),
                    (int) references.at(i),
                    expirations.sumAt(i));
            if ((features & HAS_MOVE_REASONS) != 0) {
                chunk.setMoveReason(i, (int) reasons.at(i));
            }
            if ((features & HAS_ARRIVALS) != 0) {
                chunk.setArrival(i, lengths.at(i), MS_PER_S * seconds.sumAt(i));
            }
            if (follows && chunk.isRegular() && indexes.at(i) == 0 && expirations.at(i) == 0 && seconds.at(i) == 0) {
                int end = Math.min(Math.min(positions.runEnd(), indexes.runEnd()), references.runEnd());
                end = Math.min(Math.min(end, expirations.runEnd()), Math.min(lengths.runEnd(), seconds.runEnd()));
                chunk.repeatLast(end - chunk.count);
            }
        }
    }

    /** Supplies the values of a column. */
    @FunctionalInterface
    private interface Cells {
        long at(int i);
    }

    private static void putColumn(ByteBuffer out, int count, BitSet changes, Cells cells) {
        int i = 0;
        while (i < count) {
            long value = cells.at(i);
            int end = changes.nextSetBit(i + 1);
            while (end < count && cells.at(end) == value) {
                end = changes.nextSetBit(end + 1);
            }
            Varints.putZigzag(out, value);
            Varints.put(out, end - i);
            i = end;
        }
    }

    private static long[] column(ByteBuffer in, int count) {
        ColumnCursor cursor = new ColumnCursor(in, count, true);
        long[] cells = new long[count];
        for (int i = 0; i < count; i = cursor.runEnd()) {
            long cell = cursor.at(i);
            Arrays.fill(cells, i, cursor.runEnd(), cell);
        }
        return cells;
    }
}
