package io.corduroy.client.large;

import io.corduroy.client.message.LargeBody;
import io.corduroy.transport.loop.Log;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** A received body in a temporary file. Several streams can read it at once, each at its own position. */
final class BodyFile implements LargeBody {

    private static final Log LOG = Log.of(BodyFile.class);

    private static final Cleaner CLEANER = Cleaner.create();

    // Not a channel, which an interrupt of one reader would close for all.
    private final RandomAccessFile file;
    private final Cleaner.Cleanable cleanable;
    private long lengthBytes;

    /** The cleanup action. It must not refer to the body. */
    private record Cleanup(RandomAccessFile file, Path path) implements Runnable {
        @Override
        public void run() {
            try {
                file.close();
                Files.deleteIfExists(path);
            } catch (IOException e) {
                LOG.warn("cannot delete a temporary file: {}", path, e);
            }
        }
    }

    private BodyFile(RandomAccessFile file, Path path) {
        this.file = file;
        this.cleanable = CLEANER.register(this, new Cleanup(file, path));
    }

    /** The file is unlinked where the system allows it, and freed when the body is unreachable or the process ends. */
    static BodyFile create(long expectedBytes) throws IOException {
        Path path = Files.createTempFile("corduroy-", ".body");
        long usableBytes = path.toFile().getUsableSpace();
        if (usableBytes < expectedBytes && path.toFile().getTotalSpace() > 0) { // some file systems report no sizes
            Files.delete(path);
            throw new IOException(path.getParent() + " has only " + usableBytes + " bytes free");
        }
        BodyFile body = new BodyFile(new RandomAccessFile(path.toFile(), "rw"), path);
        try {
            Files.delete(path); // the bytes stay as long as the file is open
        } catch (IOException e) {
            LOG.debug("cannot unlink a temporary file while its message is in use: {}", path, e); // as on Windows
        }
        return body;
    }

    /** Appends bytes; only before the first read. After an exception the body is as it was. */
    void append(ByteBuffer bytes) throws IOException {
        byte[] copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        file.write(copy);
        lengthBytes += copy.length;
    }

    void requireLength(long expected) throws IOException {
        if (lengthBytes != expected) {
            throw new IOException("the body has " + lengthBytes + " bytes, expected " + expected);
        }
    }

    /** Deletes the file at once. */
    void discard() {
        cleanable.clean();
    }

    /** Does the same, without keeping the body reachable. */
    Runnable discarder() {
        return cleanable::clean;
    }

    @Override
    public long lengthBytes() {
        return lengthBytes;
    }

    @Override
    public InputStream open() {
        return new BodyStream();
    }

    private int readAt(long position, byte[] into, int offset, int length) throws IOException {
        try {
            synchronized (file) {
                file.seek(position);
                return file.read(into, offset, length);
            }
        } finally {
            Reference.reachabilityFence(this);
        }
    }

    /** Keeps the body reachable, and so the file open, while the stream is in use. */
    private final class BodyStream extends InputStream {
        private long position;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            Objects.checkFromIndexSize(offset, length, into.length);
            if (length == 0) {
                return 0;
            }
            int read = readAt(position, into, offset, length);
            position += Math.max(0, read);
            return read;
        }

        @Override
        public long skip(long count) {
            long skipped = Math.max(0, Math.min(count, lengthBytes - position));
            position += skipped;
            return skipped;
        }

        @Override
        public int available() {
            return (int) Math.min(Integer.MAX_VALUE, lengthBytes - position);
        }
    }
}
