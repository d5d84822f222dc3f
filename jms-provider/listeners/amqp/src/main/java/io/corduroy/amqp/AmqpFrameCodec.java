package io.corduroy.amqp;

import io.corduroy.amqp.message.ValueScanner;
import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.transport.Link;
import java.nio.ByteBuffer;
import org.apache.qpid.protonj2.codec.CodecFactory;
import org.apache.qpid.protonj2.types.security.SaslPerformative;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.Performative;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes one socket's frames (2.3).
 *
 * <pre>
 *   size u32 | data offset u8 | type u8 | channel u16 | extension | performative | payload
 * </pre>
 */
final class AmqpFrameCodec {
    static final int MAX_BYTES = 64 << 10;
    static final int MIN_BYTES = 512;
    static final int HEADER_BYTES = 8;

    private static final byte SASL = 1;

    record Frame(int channel, Object performative, ByteBuffer payload) {}

    private final Link<ByteBuffer> link;
    private final GrowingBuffer part = new GrowingBuffer();
    private @Nullable ByteBuffer header;

    /** The client's limit. */
    int maxSentBytes = MIN_BYTES;

    AmqpFrameCodec(Link<ByteBuffer> link) {
        this.link = link;
    }

    /** The next so many bytes; null until all have arrived. */
    @Nullable
    ByteBuffer gather(ByteBuffer in, int count) {
        part.read(in, Math.min(in.remaining(), count - part.size()));
        return part.size() == count ? part.take() : null;
    }

    void dropUnfinished() {
        part.take();
    }

    int unfinishedBytes() {
        return part.size();
    }

    /** Null for a heartbeat, and until the frame is complete. */
    @Nullable
    Frame read(ByteBuffer in) throws AmqpException {
        ByteBuffer head = header == null ? gather(in, HEADER_BYTES) : header;
        if (head == null) {
            return null;
        }
        int size = head.getInt(0);
        int offset = (head.get(4) & 0xff) * Integer.BYTES;
        if (size > MAX_BYTES || offset < HEADER_BYTES || offset > size || (head.get(5) & ~SASL) != 0) {
            throw new AmqpException(
                    ConnectionError.FRAMING_ERROR,
                    "a frame has a malformed header, or more than " + MAX_BYTES + " bytes");
        }
        ByteBuffer body = gather(in, size - HEADER_BYTES);
        header = body == null ? head : null;
        if (body == null || offset == size) {
            return null;
        }
        try {
            Object performative = ValueScanner.decode(
                    head.get(5) == SASL ? CodecFactory.getSaslDecoder() : CodecFactory.getDecoder(),
                    body.position(offset - HEADER_BYTES));
            if (performative instanceof Performative || performative instanceof SaslPerformative) {
                return new Frame(head.getChar(6), performative, body);
            }
            throw new AmqpException(AmqpError.DECODE_ERROR, "a frame does not begin with a performative");
        } catch (IllegalArgumentException e) {
            throw new AmqpException(AmqpError.DECODE_ERROR, e.getMessage());
        }
    }

    /** The caller sends the payload next. */
    void write(int channel, Object performative, int payloadBytes) {
        AmqpTrace.onSending(link, channel, performative, payloadBytes);
        boolean sasl = performative instanceof SaslPerformative;
        ByteBuffer frame = ValueScanner.encode(
                sasl ? CodecFactory.getSaslEncoder() : CodecFactory.getEncoder(), performative, HEADER_BYTES);
        link.send(withHeader(frame, payloadBytes).put(5, sasl ? SASL : 0).putChar(6, (char) channel));
    }

    void writeHeartbeat() {
        link.send(withHeader(ByteBuffer.allocate(HEADER_BYTES), 0));
    }

    private static ByteBuffer withHeader(ByteBuffer frame, int payloadBytes) {
        return frame.putInt(0, frame.remaining() + payloadBytes).put(4, (byte) (HEADER_BYTES / Integer.BYTES));
    }
}
