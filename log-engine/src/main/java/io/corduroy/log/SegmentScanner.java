package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** Reads and validates the batches of one segment file through a buffer. */
final class SegmentScanner {
    private final LogFile file;
    private final long base;
    private final long fileBytes;
    private final int windowBytes;
    private final long aheadEnd;

    private byte[] window = new byte[0];
    private long windowStart;
    private int windowLength;

    /** @param windowBytes how much to read at a time */
    SegmentScanner(LogFile file, long base, long fileBytes, int windowBytes) {
        this(file, base, fileBytes, windowBytes, fileBytes);
    }

    /**
     * Creates a scanner with limited read-ahead.
     *
     * @param windowBytes how much to read at a time
     * @param aheadEnd file offset where read-ahead stops
     */
    SegmentScanner(LogFile file, long base, long fileBytes, int windowBytes, long aheadEnd) {
        this.aheadEnd = aheadEnd;
        this.file = file;
        this.base = base;
        this.fileBytes = fileBytes;
        this.windowBytes = windowBytes;
    }

    /**
     * Reads the batch that begins at a position.
     *
     * @throws BadBatch if it is invalid or its epoch is below {@code leastEpoch}
     */
    RecordBatch batchAt(long position, long leastEpoch) throws IOException, BadBatch {
        long offset = position - base;
        int at = load(offset, BatchFormat.HEADER_BYTES);
        if (at < 0) {
            throw new BadBatch(BatchFormat.FOUND_END_OF_FILE, "a batch");
        }
        int length = BatchFormat.checkHeader(window, at, fileBytes - offset, position);
        at = load(offset, length);
        if (at < 0) {
            throw new BadBatch("a truncated file", "a batch of " + length + " bytes");
        }
        BatchFormat.checkBody(window, at, length);
        BatchFormat.checkEpoch(window, at, leastEpoch);
        int[] offsets = BatchFormat.recordOffsets(window, at, length);
        return new RecordBatch(take(at, length), length, offsets);
    }

    /** A batch that fills the window takes its array, which saves a copy of every large batch. */
    private byte[] take(int at, int length) {
        if (length < window.length) {
            return Arrays.copyOfRange(window, at, at + length);
        }
        byte[] whole = window;
        window = new byte[0];
        windowLength = 0;
        return whole;
    }

    /**
     * The first position at or after {@code fromPosition} where a header or an {@link EndMark} names that same
     * position, or -1. Checks every offset.
     */
    long nextHeader(long fromPosition) throws IOException {
        long offset = fromPosition - base;
        for (int at = load(offset, BatchFormat.HEADER_BYTES); at >= 0; at = load(offset, BatchFormat.HEADER_BYTES)) {
            long windowPosition = base + windowStart;
            for (; at <= windowLength - BatchFormat.HEADER_BYTES; at++) {
                long position = windowPosition + at;
                long claimed = BatchFormat.position(window, at);
                if (claimed == position || EndMark.isAt(window, at, position)) {
                    return position;
                }
                if (claimed == 0) { // preallocated space; zeros cannot name any later position
                    at += zerosAfter(at + BatchFormat.POSITION_OFFSET + Long.BYTES - 1);
                }
            }
            offset = windowStart + at;
        }
        return -1;
    }

    /** The number of zero bytes in the window that directly follow the zero byte at an index. */
    private int zerosAfter(int zero) {
        int count = Arrays.mismatch(window, zero, windowLength - 1, window, zero + 1, windowLength);
        return count < 0 ? windowLength - 1 - zero : count;
    }

    boolean isEndMark(long position) throws IOException {
        int at = load(position - base, EndMark.BYTES);
        return at >= 0 && EndMark.isAt(window, at, position);
    }

    /** The length in the header at the position, or 0 if the header is invalid. */
    int claimedLength(long position) throws IOException {
        long offset = position - base;
        int at = load(offset, BatchFormat.HEADER_BYTES);
        try {
            return at < 0 ? 0 : BatchFormat.checkHeader(window, at, fileBytes - offset, position);
        } catch (BadBatch e) {
            return 0;
        }
    }

    /** Loads a range into the window and returns its index there, or -1 if the file is too short. */
    private int load(long offset, int length) throws IOException {
        if (offset < windowStart || offset + length > windowStart + windowLength) {
            if (offset + length > fileBytes) {
                return -1;
            }
            long ahead = Math.min(windowBytes, aheadEnd - offset);
            int wanted = (int) Math.min(Math.max(length, ahead), fileBytes - offset);
            if (window.length < wanted) {
                window = new byte[wanted];
            }
            windowStart = offset;
            windowLength = file.read(offset, ByteBuffer.wrap(window, 0, wanted));
            if (windowLength < length) {
                return -1;
            }
        }
        return (int) (offset - windowStart);
    }
}
