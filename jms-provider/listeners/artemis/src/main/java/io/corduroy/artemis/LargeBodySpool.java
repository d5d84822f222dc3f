package io.corduroy.artemis;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a socket's large bodies outside the heap while they wait for its client. They share the blocks of one temporary file, which
 * only its owner can read, is never synced, and ends with the last body or the process.
 */
final class LargeBodySpool {
    private static final Logger LOG = LoggerFactory.getLogger(LargeBodySpool.class);

    /** Also the most that is written at once, because the JDK keeps a direct buffer of that size for each thread. */
    private static final int BLOCK_BYTES = 64 << 10;

    /** The size of all such files of the process. */
    private static final AtomicLong TOTAL_BYTES = new AtomicLong();

    private final BitSet usedBlocks = new BitSet(0);
    private @Nullable FileChannel file;
    private int fileBlocks;

    /** The bytes of one body. */
    final class Part {
        private final List<Integer> blocks = new ArrayList<>(0);
        private int size;

        int size() {
            return size;
        }

        /** Leaves the buffer's position unchanged, and after a failure the size too. */
        void append(ByteBuffer bytes) throws IOException {
            int end = size + bytes.remaining();
            while ((long) blocks.size() * BLOCK_BYTES < end) {
                blocks.add(takeBlock());
            }
            for (int at = size; at < end; ) {
                ByteBuffer slice = bytes.slice(bytes.position() + at - size, lengthAt(at, end));
                at += Objects.requireNonNull(file).write(slice, positionOf(at));
            }
            size = end;
        }

        ByteBuffer read(int from, int count) throws IOException {
            ByteBuffer bytes = ByteBuffer.allocate(count);
            for (int at = from; at < from + count; ) {
                ByteBuffer slice = bytes.slice(at - from, lengthAt(at, from + count));
                int got = Objects.requireNonNull(file).read(slice, positionOf(at));
                if (got < 0) {
                    throw new EOFException("the temporary file has been truncated");
                }
                at += got;
            }
            return bytes;
        }

        private static int lengthAt(int at, int end) {
            return Math.min(end - at, BLOCK_BYTES - at % BLOCK_BYTES);
        }

        private long positionOf(int at) {
            return (long) blocks.get(at / BLOCK_BYTES) * BLOCK_BYTES + at % BLOCK_BYTES;
        }

        void free() {
            blocks.forEach(usedBlocks::clear);
            blocks.clear();
            size = 0;
            closeIfEmpty();
        }
    }

    Part newPart() {
        return new Part();
    }

    /** The logs may be on the same disk, so the files leave three times their size free. */
    private int takeBlock() throws IOException {
        int block = usedBlocks.nextClearBit(0);
        if (block == fileBlocks) {
            File directory = new File(System.getProperty("java.io.tmpdir", ""));
            if (TOTAL_BYTES.get() + BLOCK_BYTES > directory.getUsableSpace() / 3) {
                throw new IOException("java.io.tmpdir (" + directory + ") is missing or has too little free space");
            }
            if (file == null) {
                file = open(directory.toPath());
            }
            fileBlocks++;
            TOTAL_BYTES.addAndGet(BLOCK_BYTES);
        }
        usedBlocks.set(block);
        return block;
    }

    private static FileChannel open(Path directory) throws IOException {
        Path path = Files.createTempFile(directory, "corduroy-", ".spool");
        try {
            return FileChannel.open(
                    path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        } catch (IOException e) {
            Files.deleteIfExists(path);
            throw e;
        }
    }

    private void closeIfEmpty() {
        if (file != null && usedBlocks.isEmpty()) {
            try {
                file.close();
            } catch (IOException e) {
                LOG.debug("a temporary file could not be closed", e);
            }
            file = null;
            TOTAL_BYTES.addAndGet(-(long) fileBlocks * BLOCK_BYTES);
            fileBlocks = 0;
        }
    }
}
