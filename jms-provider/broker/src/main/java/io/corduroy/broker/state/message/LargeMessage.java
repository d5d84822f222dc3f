package io.corduroy.broker.state.message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The chunk addresses of a large message, shared by all subscriptions; 10 bytes per chunk. */
public final class LargeMessage {
    private final long producer;
    private final long sequence;
    private int count;
    private long bodyBytes;
    private long[] positions = new long[4];
    private char[] recordIndexes = new char[4];
    /** Inclusive bounds of the chunk positions. */
    private long lowestPosition = Long.MAX_VALUE;

    private long highestPosition = -1;
    /** Whether the closing send has not been applied yet. */
    public boolean open = true;
    /** One for each referenced address of its record; rarely more than one. */
    public final List<LargeMessages.Reference> references = new ArrayList<>(1);

    public LargeMessage(long producer, long sequence) {
        this.producer = producer;
        this.sequence = sequence;
    }

    public long producer() {
        return producer;
    }

    /** The producer sequence of its send. */
    public long sequence() {
        return sequence;
    }

    /** Whether the closing send has not been applied yet; it may never arrive. */
    public boolean isOpen() {
        return open;
    }

    /** Number of chunks. */
    public int chunks() {
        return count;
    }

    /** Total length of the chunks. */
    public long bodyBytes() {
        return bodyBytes;
    }

    /** The position of the batch that holds a chunk. */
    public long positionOf(int chunk) {
        return positions[chunk];
    }

    /** The index of a chunk's record in its batch. */
    public int recordIndexOf(int chunk) {
        return recordIndexes[chunk];
    }

    public void add(long position, int recordIndex, int lengthBytes) {
        if (count == positions.length) {
            positions = Arrays.copyOf(positions, 2 * count);
            recordIndexes = Arrays.copyOf(recordIndexes, 2 * count);
        }
        count++;
        bodyBytes += lengthBytes;
        setAddress(count - 1, position, recordIndex);
    }

    void setAddress(int chunk, long position, int recordIndex) {
        positions[chunk] = position;
        recordIndexes[chunk] = (char) recordIndex;
        lowestPosition = Math.min(lowestPosition, position);
        highestPosition = Math.max(highestPosition, position);
    }

    /** Sets the total length after chunks were added without their lengths. */
    public void restoreLength(long bytes) {
        bodyBytes = bytes;
    }

    /** Whether it may have chunks in a range of positions. */
    public boolean mayLieBetween(long lowPosition, long highPositionBehind) {
        return lowestPosition < highPositionBehind && highestPosition >= lowPosition;
    }

    /** Recomputes the position bounds after relocation. */
    public void tightenBounds() {
        lowestPosition = Long.MAX_VALUE;
        highestPosition = -1;
        for (int i = 0; i < count; i++) {
            lowestPosition = Math.min(lowestPosition, positions[i]);
            highestPosition = Math.max(highestPosition, positions[i]);
        }
    }
}
