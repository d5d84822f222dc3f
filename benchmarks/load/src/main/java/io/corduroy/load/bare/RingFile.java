package io.corduroy.load.bare;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A zeroed file that is overwritten from its start again when it is full, so that no fsync has to record a new size. */
final class RingFile implements Closeable {

    static final int PAGE_BYTES = 4 << 10;

    private final FileChannel file;
    private final int sizeBytes;
    private long offset;

    /** @param sizeBytes a multiple of 4 KiB, and at least as much as one call stores */
    RingFile(Path path, int sizeBytes) throws IOException {
        this.sizeBytes = sizeBytes;
        this.file = FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        ByteBuffer zeros = ByteBuffer.allocateDirect(PAGE_BYTES);
        while (offset < sizeBytes) {
            write(zeros.clear());
        }
        file.force(true);
    }

    /**
     * Writes and fsyncs the remaining bytes. It fills a page that they enter, which the kernel might otherwise read first.
     *
     * @param bytes followed by a page of spare capacity, whose bytes are the filling
     */
    void store(ByteBuffer bytes) throws IOException {
        if (offset + bytes.remaining() > sizeBytes) {
            offset = 0;
        }
        int cachedBytes = (int) (-offset & (PAGE_BYTES - 1));
        int lengthBytes = bytes.remaining();
        ByteBuffer padded = bytes.duplicate();
        if (lengthBytes > cachedBytes) {
            padded.limit(padded.limit() + ((cachedBytes - lengthBytes) & (PAGE_BYTES - 1)));
        }
        long end = offset + lengthBytes;
        write(padded);
        offset = end;
        file.force(false);
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            offset += file.write(bytes, offset);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
