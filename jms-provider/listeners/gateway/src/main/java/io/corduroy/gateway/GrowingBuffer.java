package io.corduroy.gateway;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Collects bytes. It grows with what arrives, never with what is announced. */
public final class GrowingBuffer {
    private static final byte[] NONE = {};

    private byte[] bytes = NONE;
    private int size;

    /** Moves so many bytes out of the source. */
    public void read(ByteBuffer source, int count) {
        reserve(count);
        source.get(bytes, size, count);
        size += count;
    }

    /**
     * Moves bytes out of the source until it has the announced size. The array doubles in steps that are counted down from that size,
     * so all steps together copy the bytes once at most.
     */
    public void fill(ByteBuffer source, int announcedBytes) {
        int count = Math.min(source.remaining(), announcedBytes - size);
        if (count > bytes.length - size) {
            int capacity = announcedBytes;
            while (capacity / 2 >= size + count) {
                capacity /= 2;
            }
            bytes = Arrays.copyOf(bytes, capacity);
        }
        read(source, count);
    }

    /** Leaves the source's position unchanged. */
    public void add(ByteBuffer source) {
        read(source.duplicate(), source.remaining());
    }

    /** Adds the lowest bytes of a number, big-endian. */
    public void add(long number, int count) {
        reserve(count);
        for (int i = count - 1; i >= 0; i--) {
            bytes[size++] = (byte) (number >>> (Byte.SIZE * i));
        }
    }

    /** Makes room for so many more bytes. */
    public void reserve(int count) {
        if (count > bytes.length - size) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, count), size + size / 2));
        }
    }

    public int size() {
        return size;
    }

    /** Hands the bytes over, and starts empty again. */
    public ByteBuffer take() {
        ByteBuffer all = ByteBuffer.wrap(bytes, 0, size);
        bytes = NONE;
        size = 0;
        return all;
    }
}
