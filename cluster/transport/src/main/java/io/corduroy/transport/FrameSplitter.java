package io.corduroy.transport;

import io.corduroy.transport.codec.MalformedFrameException;
import io.corduroy.transport.loop.SpareBuffer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Splits socket input into frames. A frame within one input buffer is not copied. Others are assembled in the loop's
 * spare buffer, or in one that grows as bytes arrive, up to the validated length. On the loop only.
 *
 * <p>Call {@link #next} for each input buffer until it returns null; a frame's bytes are valid until the next call.
 */
final class FrameSplitter {

    private static final int FIRST_PART_BYTES = 16 * 1024;
    private static final int GROWTH = 4;

    /** No JVM has a larger array. */
    private static final int MAX_SKIPPED_BYTES = Integer.MAX_VALUE - 8;

    private final ByteBufAllocator allocator;
    private final SpareBuffer spare;
    private int maxFrameBytes;
    private int headBytes; // what is kept of a frame above the limit; 0 if such a frame is malformed
    private boolean first = true;

    private int headerCount; // bytes of the length read so far
    private int length;
    private int oversized; // the announced length of a frame of which only the head is kept, otherwise 0
    private int toSkip;
    private @Nullable ByteBuf gathered; // the frame that is still arriving
    private @Nullable ByteBuf spent; // the last frame returned, if it was assembled
    private @Nullable ByteBuffer view; // of the current input, reused for all its frames
    private int viewEnd; // the end of the input in the view

    FrameSplitter(ByteBufAllocator allocator, SpareBuffer spare, int maxFrameBytes) {
        this.spare = spare;
        this.allocator = allocator;
        this.maxFrameBytes = maxFrameBytes;
    }

    void limit(int newMaxFrameBytes) {
        maxFrameBytes = newMaxFrameBytes;
    }

    void keepHeads(int bytes) {
        headBytes = bytes;
    }

    /** The whole length if {@link #next} has returned only the head of a frame; otherwise 0. */
    int oversizedBytes() {
        return oversized;
    }

    /**
     * The next frame's bytes, or null if the input has no further complete frame; its remainder is then buffered.
     *
     * @throws MalformedFrameException if the length is invalid; no further input can be read
     */
    @Nullable
    ByteBuffer next(ByteBuf in) throws MalformedFrameException {
        releaseSpent();
        ByteBuffer frame = gathered != null ? gather(gathered, in) : cut(in);
        if (frame == null) {
            view = null;
        }
        return frame;
    }

    /**
     * The length of the frame that {@link #next} would begin to gather; 0 if it would not begin one.
     *
     * @throws MalformedFrameException as {@link #next}
     */
    int lengthToGather(ByteBuf in) throws MalformedFrameException {
        if (gathered != null) {
            return 0;
        }
        readHeader(in);
        if (headerCount < Integer.BYTES) {
            return 0;
        }
        checkLength();
        return in.readableBytes() < length || toSkip > 0 ? length : 0;
    }

    private @Nullable ByteBuffer cut(ByteBuf in) throws MalformedFrameException {
        readHeader(in);
        if (headerCount < Integer.BYTES) {
            return null;
        }
        checkLength();
        headerCount = 0;
        first = false;
        if (in.readableBytes() < length || toSkip > 0) {
            ByteBuf start = spare.take(length);
            if (start == null) {
                start = allocator.buffer(Math.min(length, Math.max(in.readableBytes(), FIRST_PART_BYTES)), length);
            }
            gathered = start;
            return gather(start, in);
        }
        ByteBuffer whole = viewOf(in);
        int start = viewEnd - in.readableBytes();
        in.skipBytes(length);
        return whole.limit(start + length).position(start);
    }

    private void readHeader(ByteBuf in) {
        if (headerCount == 0) {
            oversized = 0;
        }
        if (headerCount == 0 && in.readableBytes() >= Integer.BYTES) {
            length = in.readInt();
            headerCount = Integer.BYTES;
        }
        while (headerCount < Integer.BYTES && in.isReadable()) {
            length = (length << 8) | in.readUnsignedByte();
            headerCount++;
        }
    }

    private void checkLength() throws MalformedFrameException {
        if (length > maxFrameBytes && length <= MAX_SKIPPED_BYTES && headBytes > 0) {
            oversized = length;
            toSkip = length - headBytes;
            length = headBytes;
        } else if (length < 1 || length > maxFrameBytes) {
            String announced = "a frame of " + Integer.toUnsignedString(length) + " bytes was announced, at most "
                    + maxFrameBytes + " and at least 1 are allowed";
            throw new MalformedFrameException(first ? ForeignProtocols.describe(length, announced) : announced);
        }
    }

    private @Nullable ByteBuffer gather(ByteBuf into, ByteBuf in) {
        int arrived = Math.min(in.readableBytes(), length - into.readableBytes());
        if (arrived > into.writableBytes()) {
            into.capacity(capacityFor(into.readableBytes() + arrived));
        }
        into.writeBytes(in, arrived);
        int skipped = Math.min(toSkip, in.readableBytes());
        in.skipBytes(skipped);
        toSkip -= skipped;
        if (into.readableBytes() < length || toSkip > 0) {
            return null;
        }
        gathered = null;
        spent = into;
        return into.nioBuffer();
    }

    /** The steps are counted down from the length, so that the last one does not copy nearly the whole frame. */
    private int capacityFor(int arrivedBytes) {
        int capacity = length;
        while (capacity / GROWTH >= arrivedBytes) {
            capacity /= GROWTH;
        }
        return capacity;
    }

    private ByteBuffer viewOf(ByteBuf in) {
        ByteBuffer whole = view;
        if (whole == null) {
            whole = in.nioBuffer();
            view = whole;
            viewEnd = whole.limit();
        }
        return whole;
    }

    /** Where the input ends in the middle of a frame: what had arrived of it; otherwise empty. */
    String halfFrame() {
        if (gathered != null) {
            return "within a frame, after " + gathered.readableBytes() + " of its " + length + " bytes";
        }
        return headerCount > 0 ? "within the length of a frame" : "";
    }

    boolean isWithinFrame() {
        return gathered != null || headerCount > 0;
    }

    /** Releases all buffers; the cutter cannot be used afterwards. */
    void release() {
        releaseSpent();
        view = null;
        if (gathered != null) {
            gathered.release();
            gathered = null;
        }
    }

    /** The last frame's bytes are no longer needed. */
    void releaseSpent() {
        if (spent != null) {
            spare.recycle(spent);
            spent = null;
        }
    }
}
