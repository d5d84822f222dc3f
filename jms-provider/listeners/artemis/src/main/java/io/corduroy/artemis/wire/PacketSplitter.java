package io.corduroy.artemis.wire;

import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.transport.ForeignProtocols;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Cuts a client's bytes into packets.
 *
 * <pre>
 *   "ARTEMIS" { length:i32 | type:i8 | channel:i64 | fields }
 * </pre>
 *
 * Numbers are big-endian. The length does not count itself. Of a packet beyond the limit, only the two ends are kept.
 */
public final class PacketSplitter {
    /** The length, type and channel. */
    static final int HEADER_BYTES = 13;

    /** Room for an access token as the password, at two bytes for each character. */
    private static final int LOGIN_BYTES = 96 << 10;

    /** A greater length is taken for garbage. */
    private static final int MAX_SKIPPED_BYTES = 1 << 30;

    /** The type, the channel and the length of a body. */
    private static final int HEAD_BYTES = 13;

    /** Whether a send is awaited, and its correlation ID. */
    private static final int TAIL_BYTES = 9;

    private static final ByteBuffer GREETING = StandardCharsets.US_ASCII.encode("ARTEMIS");

    private final GrowingBuffer arrived = new GrowingBuffer();
    private Part part = Part.GREETING;
    private int expectedBytes = GREETING.remaining();
    private int maxBytes = LOGIN_BYTES;
    private int oversizedBytes;
    private int skippedBytesLeft;

    private enum Part {
        GREETING,
        LENGTH,
        PACKET
    }

    /** Expects the greeting first. */
    public PacketSplitter() {}

    /** Raises the limit of a packet. */
    public void onLoggedIn(int maxPacketBytes) {
        maxBytes = maxPacketBytes;
    }

    /** Reads up to the end of one packet, and returns a copy of it without its length. */
    public Optional<ByteBuffer> read(ByteBuffer in) throws MalformedFrameException {
        while (in.hasRemaining()) {
            if (skippedBytesLeft > 0) {
                skipMiddle(in);
                continue;
            }
            arrived.fill(in, expectedBytes);
            if (arrived.size() < expectedBytes) {
                break;
            }
            ByteBuffer whole = arrived.take();
            Part ended = part;
            part = ended == Part.LENGTH ? Part.PACKET : Part.LENGTH;
            expectedBytes = ended == Part.LENGTH ? keptBytesOf(whole.getInt()) : Integer.BYTES;
            if (ended == Part.PACKET) {
                return Optional.of(whole);
            } else if (ended == Part.GREETING && !whole.equals(GREETING)) {
                throw new MalformedFrameException(
                        ForeignProtocols.describe(whole.getInt(), "this is the port of artemis.address"));
            }
        }
        return Optional.empty();
    }

    private void skipMiddle(ByteBuffer in) {
        arrived.fill(in, HEAD_BYTES);
        int skipped = Math.min(skippedBytesLeft, in.remaining());
        in.position(in.position() + skipped);
        skippedBytesLeft -= skipped;
    }

    private int keptBytesOf(int length) throws MalformedFrameException {
        if (length < HEADER_BYTES - Integer.BYTES
                || (length > maxBytes && (maxBytes == LOGIN_BYTES || length > MAX_SKIPPED_BYTES))) {
            throw new MalformedFrameException("a packet has " + length + " bytes, and the limit is " + maxBytes
                    + (maxBytes == LOGIN_BYTES ? " before the login" : "; see gateway.max-message-size"));
        }
        oversizedBytes = length > maxBytes ? length : 0;
        int keptBytes = length > maxBytes ? HEAD_BYTES + TAIL_BYTES : length;
        skippedBytesLeft = length - keptBytes;
        return keptBytes;
    }

    /** The length of the latest packet if that was beyond the limit; otherwise 0. */
    public int oversizedBytes() {
        return oversizedBytes;
    }

    /** The size of the packet that has partly arrived. */
    public int unfinishedBytes() {
        return arrived.size();
    }
}
