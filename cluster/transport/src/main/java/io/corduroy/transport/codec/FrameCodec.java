package io.corduroy.transport.codec;

import io.corduroy.transport.Link;
import io.corduroy.transport.LinkHandler;
import java.nio.ByteBuffer;

/**
 * Turns frames into bytes and back. The transport adds and checks the length; what lies between is the codec's:
 *
 * <pre>
 *  0               4                      4 + length
 *  +---------------+----------------------+
 *  | length, u32   | the codec's bytes    |
 *  | big-endian    | (1 … maxFrameBytes)  |
 *  +---------------+----------------------+
 * </pre>
 *
 * <p>A codec is shared by many links and loops: it keeps no state.
 *
 * @param <F> the type of the frames
 */
public interface FrameCodec<F> {

    /** The most bytes that the codec's part of a frame may have; a longer one is refused in either direction. */
    int maxFrameBytes();

    /**
     * False for a protocol that marks the ends of its frames itself. The transport then adds no length, and passes input to
     * {@link #decode} as it arrives, a few KiB at a time.
     */
    default boolean isLengthPrefixed() {
        return true;
    }

    /** The limit for outgoing frames, if a protocol has a different one for them. */
    default int maxSentFrameBytes() {
        return maxFrameBytes();
    }

    /** The fewest bytes of an outgoing frame: 0 if the protocol has an empty one. */
    default int minSentFrameBytes() {
        return 1;
    }

    /**
     * Writes one frame, at least {@link #minSentFrameBytes}. Must not move the payload buffers' positions: a frame may be sent on several
     * links, and {@link #sizeOf} may be called again.
     */
    void encode(F frame, FrameOutput out);

    /** Encodes one frame into a new buffer, without the length. */
    default ByteBuffer encodeToBuffer(F frame) {
        FrameBatch out = new FrameBatch();
        encode(frame, out);
        return out.copy();
    }

    /**
     * Reads one frame from the buffer's position to its limit.
     *
     * <p>The buffer and its slices are valid only until {@link LinkHandler#onFrame} returns; copy bytes to keep them.
     * The transport ignores unread bytes, so a strict codec checks for them.
     *
     * @throws MalformedFrameException if the frame is malformed; the link is closed with the exception's message, as
     *     after any RuntimeException such as a {@link java.nio.BufferUnderflowException}
     */
    F decode(ByteBuffer frame) throws MalformedFrameException;

    /**
     * How many bytes of a frame above {@link #maxFrameBytes} go to {@link #decodeOversized}, while the rest is skipped. With 0,
     * or before {@link Link#raiseFrameLimit}, such a frame closes the link.
     */
    default int oversizedHeadBytes() {
        return 0;
    }

    /** Like {@link #decode}, for the beginning of a frame that has been skipped. */
    default F decodeOversized(ByteBuffer head, int frameBytes) throws MalformedFrameException {
        throw new MalformedFrameException("a frame of " + frameBytes + " bytes is too large");
    }

    /**
     * Estimates a queued frame's size in bytes, for the water marks. Must be cheap: it is called for every frame sent.
     *
     * @return 0 or more
     */
    int sizeOf(F frame);

    /** About how many bytes a frame takes in a socket's buffer, for frequent frames that {@link #sizeOf} overstates. */
    default int wireSizeOf(F frame) {
        return sizeOf(frame);
    }
}
