package io.corduroy.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** An open file that is read and written at offsets. Safe for several threads, as long as they do not write the same bytes. */
public interface LogFile extends AutoCloseable {

    /** The name it was opened by, for messages. */
    String name();

    /** Current length in bytes. */
    long size() throws IOException;

    /**
     * Writes all remaining bytes of the sources one after the other, beginning at the offset; a file that ends before is extended with zeros.
     * Not durable before {@link #fsync()}. If this throws, any part may have been written.
     *
     * @throws DiskFullException if the disk has no room for them
     */
    void write(long offset, List<ByteBuffer> sources) throws IOException;

    /**
     * Reads at the offset until the target is full or the file ends.
     *
     * @return how many bytes were read, 0 at or past the end of the file
     */
    int read(long offset, ByteBuffer target) throws IOException;

    /** Like {@link #read}, into a buffer that is valid until this thread next reads or writes any file. */
    default ByteBuffer borrow(long offset, int lengthBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(lengthBytes);
        return bytes.slice(0, read(offset, bytes));
    }

    /**
     * Fsyncs the file, which makes everything written so far durable.
     *
     * @throws IOException if the fsync failed; writes since the last success may be lost, so never retry
     */
    void fsync() throws IOException;

    @Override
    void close() throws IOException;
}
