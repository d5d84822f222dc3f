package io.corduroy.http;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Collects a response body in small arrays. One array of megabytes can need a full garbage collection to find room. */
final class BodyParts extends OutputStream {
    private static final int FIRST_BYTES = 1 << 10;
    private static final int MAX_BYTES = 64 << 10;

    private ByteBuffer last = ByteBuffer.allocate(FIRST_BYTES);
    private final List<ByteBuffer> parts = new ArrayList<>(List.of(last));

    @Override
    public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] source, int offset, int length) {
        int done = 0;
        while (done < length) {
            if (!last.hasRemaining()) {
                last = ByteBuffer.allocate(Math.min(MAX_BYTES, 2 * last.capacity()));
                parts.add(last);
            }
            int count = Math.min(length - done, last.remaining());
            last.put(source, offset + done, count);
            done += count;
        }
    }

    /** What has been written. */
    List<ByteBuffer> toList() {
        return parts.stream().map(part -> part.duplicate().flip()).toList();
    }
}
