package io.corduroy.gateway.websocket;

import io.corduroy.gateway.GrowingBuffer;
import io.corduroy.transport.codec.MalformedFrameException;
import java.nio.ByteBuffer;

/**
 * Turns a client's frames back into a byte stream (RFC 6455, 5.2). It never assembles a message, so it has no size limit.
 *
 * <pre>
 *  | FIN, 3 reserved bits, opcode | MASK, length | longer length: 0, 2 or 8 bytes | mask: 4 bytes | payload |
 * </pre>
 */
public final class WebSocketInput {
    static final int CONTINUATION = 0;
    static final int TEXT = 1;
    static final int BINARY = 2;
    static final int CLOSE = 8;
    static final int PING = 9;
    static final int PONG = 10;
    static final int FIN = 0x80;
    static final int MAX_SHORT_BYTES = 125;
    static final int LENGTH_16 = 126;
    static final int LENGTH_64 = 127;

    private static final int RESERVED = 0x70;
    private static final int MASKED = 0x80;
    private static final int MASK_BYTES = 4;

    /** Receives what the frames contain. */
    public interface Listener {
        /** The bytes are valid only during the call. */
        void onPayload(ByteBuffer bytes);

        void onPing(ByteBuffer data);

        void onClose();
    }

    private final Listener listener;
    private final ByteBuffer header =
            ByteBuffer.allocate(2 + Long.BYTES + MASK_BYTES).limit(2);
    private final GrowingBuffer control = new GrowingBuffer();
    private int opcode;
    private int mask;
    private long leftBytes;
    private boolean withinMessage;
    private boolean closed;

    public WebSocketInput(Listener listener) {
        this.listener = listener;
    }

    /**
     * Unmasks and joins the payloads within the buffer, so that many small frames cost the listener one call. It gets what
     * precedes a close or a malformed frame; after either, the caller reads no more.
     */
    public void read(ByteBuffer in) throws MalformedFrameException {
        ByteBuffer payload = in.slice();
        try {
            while (in.hasRemaining() && !closed) {
                if (header.hasRemaining()) {
                    readHeader(in.get());
                } else {
                    unmask(in, payload);
                }
                if (!header.hasRemaining() && leftBytes == 0) {
                    endFrame();
                }
            }
        } finally {
            if (payload.position() > 0) {
                listener.onPayload(payload.flip());
            }
        }
        if (closed) {
            listener.onClose();
        }
    }

    private void readHeader(byte next) throws MalformedFrameException {
        if (header.put(next).hasRemaining()) {
            return;
        }
        int length = header.get(1) & ~MASKED & 0xff;
        if (header.limit() == 2) {
            beginFrame(header.get(0), length);
            require((next & MASKED) != 0, "is not masked");
            header.limit(2 + (length == LENGTH_64 ? Long.BYTES : length == LENGTH_16 ? Short.BYTES : 0) + MASK_BYTES);
        } else {
            leftBytes = length == LENGTH_64 ? header.getLong(2) : length == LENGTH_16 ? header.getChar(2) : length;
            require(leftBytes >= 0, "has a negative length");
            mask = header.getInt(header.limit() - MASK_BYTES);
        }
    }

    private void beginFrame(int first, int length) throws MalformedFrameException {
        boolean last = (first & FIN) != 0;
        opcode = first & 0xf;
        require((first & RESERVED) == 0, "has reserved bits; compression is not supported");
        if (opcode <= BINARY) {
            require(withinMessage == (opcode == CONTINUATION), "breaks the order of fragments");
            withinMessage = !last;
        } else {
            require(opcode >= CLOSE && opcode <= PONG, "has an unknown opcode");
            require(last && length <= MAX_SHORT_BYTES, "for control is fragmented or exceeds 125 bytes");
        }
    }

    private void unmask(ByteBuffer in, ByteBuffer payload) {
        int count = (int) Math.min(leftBytes, in.remaining());
        leftBytes -= count;
        for (; opcode <= BINARY && count >= MASK_BYTES; count -= MASK_BYTES) {
            payload.putInt(in.getInt() ^ mask);
        }
        for (; count > 0; count--) {
            mask = Integer.rotateLeft(mask, Byte.SIZE);
            byte plain = (byte) (in.get() ^ mask);
            if (opcode <= BINARY) {
                payload.put(plain);
            } else if (opcode == PING) {
                control.add(plain, 1);
            }
        }
    }

    private void endFrame() {
        header.clear().limit(2);
        closed = opcode == CLOSE;
        if (opcode == PING) {
            listener.onPing(control.take());
        }
    }

    private static void require(boolean condition, String fault) throws MalformedFrameException {
        if (!condition) {
            throw new MalformedFrameException("a WebSocket frame " + fault);
        }
    }
}
