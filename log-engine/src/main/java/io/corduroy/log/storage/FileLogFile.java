package io.corduroy.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * A {@link LogFile} on a file channel. Heap buffers are copied through one direct buffer per thread. The channel's own
 * buffer would grow to the largest write, and the channel would write small batches one by one.
 */
final class FileLogFile implements LogFile {
    private static final int SCRATCH_BYTES = 1 << 20;
    /** A part of this size is still in the processor's cache when the kernel copies it. */
    private static final int WRITE_BYTES = 256 << 10;

    private static final int PAGE_BYTES = 4 << 10;

    private static final ThreadLocal<ByteBuffer> SCRATCH =
            ThreadLocal.withInitial(() -> ByteBuffer.allocateDirect(SCRATCH_BYTES));

    private final Path path;
    private final FileChannel channel;

    private final Set<LogFile> openFiles;

    /** @param openFiles contains this file until it is closed */
    FileLogFile(Path path, FileChannel channel, Set<LogFile> openFiles) {
        this.openFiles = openFiles;
        this.path = path;
        this.channel = channel;
    }

    @Override
    public String name() {
        return String.valueOf(path.getFileName());
    }

    @Override
    public long size() throws IOException {
        return channel.size();
    }

    @Override
    public void write(long offset, List<ByteBuffer> sources) throws IOException {
        ByteBuffer scratch = SCRATCH.get();
        // Parts end between pages, because the kernel reads an uncached page that a write covers in part.
        scratch.clear().limit(WRITE_BYTES - (int) (offset % PAGE_BYTES));
        long writeAt = offset;
        for (ByteBuffer source : sources) {
            int from = source.position();
            while (from < source.limit()) {
                int part = Math.min(source.limit() - from, scratch.remaining());
                scratch.put(scratch.position(), source, from, part);
                scratch.position(scratch.position() + part);
                from += part;
                if (!scratch.hasRemaining()) {
                    writeAt = drain(scratch, writeAt);
                }
            }
        }
        drain(scratch, writeAt);
    }

    private long drain(ByteBuffer scratch, long offset) throws IOException {
        scratch.flip();
        long writeAt = offset;
        try {
            while (scratch.hasRemaining()) {
                writeAt += channel.write(scratch, writeAt);
            }
        } catch (IOException e) {
            throw named(e, path, scratch.remaining());
        }
        scratch.clear().limit(WRITE_BYTES);
        return writeAt;
    }

    @Override
    public int read(long offset, ByteBuffer target) throws IOException {
        ByteBuffer scratch = SCRATCH.get();
        int total = 0;
        while (target.hasRemaining()) {
            scratch.clear().limit(Math.min(target.remaining(), SCRATCH_BYTES));
            int count = channel.read(scratch, offset + total);
            if (count <= 0) {
                break;
            }
            target.put(scratch.flip());
            total += count;
        }
        return total;
    }

    @Override
    public ByteBuffer borrow(long offset, int lengthBytes) throws IOException {
        if (lengthBytes > SCRATCH_BYTES) {
            return LogFile.super.borrow(offset, lengthBytes);
        }
        ByteBuffer bytes = SCRATCH.get().clear().slice(0, lengthBytes);
        int count = 1;
        while (count > 0 && bytes.hasRemaining()) {
            count = channel.read(bytes, offset + bytes.position());
        }
        return bytes.flip();
    }

    @Override
    public void fsync() throws IOException {
        try {
            channel.force(false);
        } catch (IOException e) {
            throw named(e, path, 0); // some file systems allocate only now
        }
    }

    @Override
    public void close() throws IOException {
        openFiles.remove(this);
        channel.close();
    }

    /**
     * Detects a full disk. The JDK has no exception type for it and the message may be localized, so this also checks
     * the free space.
     */
    static IOException named(IOException e, Path path, long neededBytes) {
        String text = String.valueOf(e.getMessage());
        if (text.contains("No space left") || text.contains("quota exceeded") || lacks(path, neededBytes)) {
            return new DiskFullException("no space left for " + path, e);
        }
        return e;
    }

    private static boolean lacks(Path path, long neededBytes) {
        try {
            return Files.getFileStore(path).getUsableSpace() < neededBytes;
        } catch (IOException e) {
            return false; // the original failure is reported
        }
    }
}
