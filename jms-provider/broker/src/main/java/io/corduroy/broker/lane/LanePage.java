package io.corduroy.broker.lane;

import io.corduroy.broker.record.Varints;
import io.corduroy.log.KeptEntry;
import java.nio.ByteBuffer;

/** Stands in for a full chunk that is stored in a checkpoint: about 100 bytes for 4,096 entries. */
final class LanePage extends ChunkSummary {
    /** Upper bound of the bytes that {@link #put} writes. */
    static final int MAX_BYTES = 13 * Varints.MAX_BYTES;

    /** Heap size, including {@link #place}. */
    static final int FOOTPRINT_BYTES = 120;

    /** Added to the stored count if the entries are not consecutive; the number of their sequences then follows. */
    private static final int SPARSE = 2 * LaneChunk.CAPACITY;

    /** Bit mask of the slots below 64 that have nothing pending here. */
    private final long finishedSlots;
    /** Changes when a later checkpoint copies the page. */
    KeptEntry place;

    /** The chunk's bounds must be tight. */
    LanePage(LaneChunk chunk, KeptEntry place) {
        super(chunk.firstSequence);
        endSequence = chunk.endSequence;
        count = chunk.count;
        live = chunk.live;
        lowestPosition = chunk.lowestPosition;
        highestPosition = chunk.highestPosition;
        lowestExpirationMs = chunk.lowestExpirationMs;
        finishedSlots = chunk.finishedSlots();
        this.place = place;
    }

    private LanePage(long firstSequence, long finishedSlots, KeptEntry place) {
        super(firstSequence);
        this.finishedSlots = finishedSlots;
        this.place = place;
    }

    /** Whether the slot is known to have nothing pending here. */
    boolean isFinished(int slot) {
        return slot < Long.SIZE && (finishedSlots & 1L << slot) != 0;
    }

    /** Writes the summary with the given location. */
    void put(ByteBuffer out, KeptEntry where) {
        Varints.put(out, firstSequence);
        if (endSequence - firstSequence == count) {
            Varints.put(out, count);
        } else {
            Varints.put(out, SPARSE + count);
            Varints.put(out, endSequence - firstSequence);
        }
        Varints.put(out, live);
        Varints.put(out, lowestPosition);
        Varints.put(out, highestPosition - lowestPosition);
        Varints.putZigzag(out, lowestExpirationMs == Long.MAX_VALUE ? 0 : lowestExpirationMs);
        Varints.put(out, finishedSlots);
        Varints.put(out, where.generation());
        Varints.put(out, where.offset());
        Varints.put(out, where.lengthBytes());
        out.putInt(where.crc());
    }

    static LanePage read(ByteBuffer in) {
        long firstSequence = Varints.get(in);
        int count = Varints.getInt(in);
        long sequences = count < SPARSE ? count : Varints.get(in);
        int live = Varints.getInt(in);
        long lowestPosition = Varints.get(in);
        long highestPosition = lowestPosition + Varints.get(in);
        long expirationMs = Varints.getZigzag(in);
        long finishedSlots = Varints.get(in);
        KeptEntry place = new KeptEntry(Varints.get(in), Varints.get(in), Varints.getInt(in), in.getInt());
        LanePage page = new LanePage(firstSequence, finishedSlots, place);
        page.endSequence = firstSequence + sequences;
        page.count = count % SPARSE;
        page.live = live;
        page.lowestPosition = lowestPosition;
        page.highestPosition = highestPosition;
        page.lowestExpirationMs = expirationMs == 0 ? Long.MAX_VALUE : expirationMs;
        return page;
    }
}
