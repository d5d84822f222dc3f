package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A zero-filled file that is deleted when a checkpoint finds the disk full. Without a checkpoint no segment can be
 * deleted, so the disk would stay full. It is sized for the newest checkpoint and recreated when space is free.
 */
final class CheckpointReserve {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointReserve.class);
    static final String FILE = "reserve";
    private static final int ZEROS_BYTES = 1 << 20;

    private final Storage storage;
    private final long leastBytes;

    /** @param leastBytes minimum size of the reserve */
    CheckpointReserve(Storage storage, long leastBytes) {
        this.storage = storage;
        this.leastBytes = leastBytes;
    }

    /** Creates a reserve whose minimum size holds an empty state and a segment list. */
    static CheckpointReserve of(Storage storage, LogConfig config) {
        return new CheckpointReserve(storage, Math.min(64 << 10, config.segmentBytes() / 4));
    }

    /** Grows the reserve to the given checkpoint size if the disk has room. */
    void ensure(long checkpointBytes) {
        try {
            grow(checkpointBytes);
        } catch (IOException e) {
            LOG.warn("no space could be reserved for checkpoints: directory={}", storage.location(), e);
        }
    }

    private void grow(long checkpointBytes) throws IOException {
        if (sizeBytes() >= Math.max(leastBytes, checkpointBytes)) {
            return;
        }
        String temporary = FILE + FileNames.TEMPORARY;
        storage.delete(temporary);
        try {
            fill(temporary, Math.max(leastBytes, checkpointBytes + checkpointBytes / 4)); // so that it seldom grows
            storage.rename(temporary, FILE);
        } catch (DiskFullException e) {
            storage.delete(temporary);
            throw e;
        }
    }

    private long sizeBytes() throws IOException {
        if (!storage.list().contains(FILE)) {
            return -1;
        }
        try (LogFile file = storage.open(FILE)) {
            return file.size();
        }
    }

    private void fill(String name, long sizeBytes) throws IOException {
        try (LogFile file = storage.create(name)) {
            ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(ZEROS_BYTES, sizeBytes));
            for (long at = 0; at < sizeBytes; at += zeros.capacity()) {
                zeros.clear().limit((int) Math.min(zeros.capacity(), sizeBytes - at));
                file.write(at, List.of(zeros));
            }
        }
    }

    void release() throws IOException {
        storage.delete(FILE);
    }
}
