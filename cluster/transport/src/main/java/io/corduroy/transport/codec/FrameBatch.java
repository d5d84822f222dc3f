package io.corduroy.transport.codec;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Frames encoded one after another into one array, with large payloads between its parts by reference:
 *
 * <pre>
 *  fields:    [len][frame 1][len][frame 2, first part][last part][len][frame 3]
 *  payloads:                                         ^ a buffer of the sender, not copied
 * </pre>
 *
 * so that all of it goes to the socket in one gathering write. The array is reused; copying it once costs less than writing
 * each field to a Netty buffer.
 */
public final class FrameBatch implements FrameOutput {
    /** Below this, copying costs less than another buffer in a gathering write; see decisions/0001-netty.md. */
    public static final int COPIED_PAYLOAD_BYTES = 8 * 1024;

    /** Netty copies each chunk into a direct buffer, and pools only small ones. */
    private static final int CHUNK_BYTES = 64 * 1024;

    private static final int MAX_VARINT_BYTES = 10;
    private static final int FIRST_BYTES = 128;
    private static final int MAX_KEPT_BYTES = 512 * 1024;

    private record Payload(ByteBuffer bytes, int fieldsBefore) {}

    private final List<Payload> payloads = new ArrayList<>(0);
    private byte[] fields = new byte[FIRST_BYTES];
    private ByteBuffer view = ByteBuffer.wrap(fields);
    private int end;
    private long payloadBytes;

    /**
     * Encodes one frame, whole or not at all.
     *
     * @throws IllegalArgumentException if it is shorter or longer than the codec allows
     */
    public <F> void add(FrameCodec<F> codec, F frame) {
        int start = end;
        int payloadsBefore = payloads.size();
        long payloadBytesBefore = payloadBytes;
        boolean whole = false;
        try {
            int prefixBytes = codec.isLengthPrefixed() ? Integer.BYTES : 0;
            extend(prefixBytes);
            codec.encode(frame, this);
            long length = end - start - prefixBytes + payloadBytes - payloadBytesBefore;
            checkLength(length, codec.minSentFrameBytes(), codec.maxSentFrameBytes());
            put(start, length, prefixBytes);
            whole = true;
        } finally {
            if (!whole) {
                end = start;
                payloads.subList(payloadsBefore, payloads.size()).clear();
                payloadBytes = payloadBytesBefore;
            }
        }
    }

    private static void checkLength(long length, int minFrameBytes, int maxFrameBytes) {
        if (length < minFrameBytes || length > maxFrameBytes) {
            throw new IllegalArgumentException("a frame to send has " + length + " bytes, at least " + minFrameBytes
                    + " and at most " + maxFrameBytes + " are allowed");
        }
    }

    public long sizeBytes() {
        return end + payloadBytes;
    }

    /** The whole batch if it refers to no payload; valid until the next change. */
    public ByteBuffer fields() {
        return view.limit(end).position(0);
    }

    public boolean hasPayloads() {
        return payloadBytes > 0;
    }

    /** The whole batch in a new buffer. */
    ByteBuffer copy() {
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(sizeBytes()));
        int at = 0;
        for (Payload payload : payloads) {
            all.put(fields, at, payload.fieldsBefore() - at).put(payload.bytes().duplicate());
            at = payload.fieldsBefore();
        }
        return all.put(fields, at, end - at).flip();
    }

    /**
     * Empties the batch and returns its buffers in order; the writer releases them.
     *
     * @param writtenBytes how much is already written and left out
     */
    public List<ByteBuf> take(ByteBufAllocator allocator, int writtenBytes) {
        try {
            ByteBuf copy = allocator.directBuffer(end).writeBytes(fields, 0, end);
            return payloads.isEmpty() ? List.of(copy.skipBytes(writtenBytes)) : split(copy.skipBytes(writtenBytes));
        } finally {
            clear();
        }
    }

    private List<ByteBuf> split(ByteBuf copy) {
        List<ByteBuf> chunks = new ArrayList<>(2 * payloads.size() + 1);
        for (Payload payload : payloads) {
            addFields(chunks, copy, payload.fieldsBefore());
            ByteBuffer bytes = payload.bytes();
            for (int at = bytes.position(); at < bytes.limit(); at += CHUNK_BYTES) {
                chunks.add(Unpooled.wrappedBuffer(bytes.slice(at, Math.min(CHUNK_BYTES, bytes.limit() - at))));
            }
        }
        addFields(chunks, copy, end);
        copy.release();
        return chunks;
    }

    private static void addFields(List<ByteBuf> chunks, ByteBuf copy, int upTo) {
        if (upTo > copy.readerIndex()) {
            chunks.add(copy.readRetainedSlice(upTo - copy.readerIndex()));
        }
    }

    public void clear() {
        end = 0;
        payloads.clear();
        payloadBytes = 0;
        if (fields.length > MAX_KEPT_BYTES) {
            resize(FIRST_BYTES);
        }
    }

    /** Appends room for some bytes and returns where it starts. May replace the array. */
    private int extend(int bytes) {
        int start = end;
        if (bytes > fields.length - start) {
            resize(Math.max(Math.addExact(end, bytes), 2 * fields.length));
        }
        end = start + bytes;
        return start;
    }

    private void resize(int bytes) {
        fields = Arrays.copyOf(fields, bytes);
        view = ByteBuffer.wrap(fields);
    }

    /** Big-endian. */
    private void put(int at, long value, int bytes) {
        for (int i = 0; i < bytes; i++) {
            fields[at + i] = (byte) (value >>> (Byte.SIZE * (bytes - 1 - i)));
        }
    }

    @Override
    public void writePayload(ByteBuffer payload) {
        int length = payload.remaining();
        if (length >= COPIED_PAYLOAD_BYTES) {
            payloads.add(new Payload(payload, end));
            payloadBytes += length;
        } else {
            int at = extend(length);
            payload.get(payload.position(), fields, at, length);
        }
    }

    @Override
    public void writeByte(int value) {
        int at = extend(1);
        fields[at] = (byte) value;
    }

    @Override
    public void writeVarint(long value) {
        if ((value & ~0x7fL) == 0) {
            writeByte((int) value);
        } else {
            putVarint(value);
        }
    }

    private void putVarint(long value) {
        int at = extend(MAX_VARINT_BYTES);
        long rest = value;
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) {
            fields[at++] = (byte) (rest | 0x80);
        }
        fields[at] = (byte) rest;
        end = at + 1;
    }

    @Override
    public void writeShort(int value) {
        put(extend(Short.BYTES), value, Short.BYTES);
    }

    @Override
    public void writeInt(int value) {
        put(extend(Integer.BYTES), value, Integer.BYTES);
    }

    @Override
    public void writeLong(long value) {
        put(extend(Long.BYTES), value, Long.BYTES);
    }

    @Override
    public void writeBytes(byte[] source, int offset, int length) {
        int at = extend(length);
        System.arraycopy(source, offset, fields, at, length);
    }
}
