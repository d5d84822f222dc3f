package io.corduroy.broker.stream;

import io.corduroy.broker.lane.Lane;

/** Walks over the log batches that hold a range of a stream's offsets. */
final class StreamBatches {
    private final Lane lane;
    private final long endOffset;
    private long offset;
    private long nextOffset;
    private long position;

    StreamBatches(Lane lane, long fromOffset, long endOffset) {
        this.lane = lane;
        this.endOffset = endOffset;
        this.nextOffset = within(lane.nextRetained(fromOffset));
        advance();
    }

    private long within(long found) {
        return found < 0 ? endOffset : Math.min(found, endOffset);
    }

    void advance() {
        offset = nextOffset;
        if (hasBatch()) {
            position = lane.positionOf(offset);
            nextOffset = within(lane.nextOutside(offset, position));
        }
    }

    boolean hasBatch() {
        return offset < endOffset;
    }

    /** Whether the range covers the rest of the stream's messages in the batch. */
    boolean isWhole() {
        long following = lane.nextRetained(nextOffset);
        return following < 0 || lane.positionOf(following) != position;
    }

    /** The first offset in the batch, or the end of the range. */
    long offset() {
        return offset;
    }

    long position() {
        return position;
    }

    /** Estimates the length of the stream's messages in the batch from the first one, and from their offsets, which may include gaps. */
    long bytes() {
        long bytes = Math.max(1, lane.lengthOf(offset)) * Math.min(nextOffset - offset, Character.MAX_VALUE);
        return gap() == 0 ? bytes : Math.min(bytes, gap());
    }

    /** The distance to the next batch; 0 if there is none, or it lies before this one. */
    long gap() {
        return nextOffset < endOffset ? Math.max(0, lane.positionOf(nextOffset) - position) : 0;
    }
}
