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
 * deleted, so the disk would stay full. It is sized for the newest checkpoint plus growth, and takes back what the
 * checkpoint has left.
 *
 * @param leastBytes minimum size of the reserve
 */
record CheckpointReserve(Storage storage, long leastBytes) {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointReserve.class);
    static final String FILE = "reserve";
    private static final int ZEROS_BYTES = 64 << 10;

    static CheckpointReserve of(Storage storage, LogConfig config) {
        return new CheckpointReserve(storage, config.checkpointReserveBytes());
    }

    /** Like {@link #ensure}, but leaves the last free space to the small files that a start writes. */
    void ensureAtStart(long checkpointBytes) {
        if (storage.freeBytes() > 2 * wantedBytes(checkpointBytes)) {
            ensure(checkpointBytes);
        }
    }

    /** Grows the reserve for a checkpoint of the given size, as far as the disk has room. */
    void ensure(long checkpointBytes) {
        try (LogFile file = storage.list().contains(FILE) ? storage.open(FILE) : storage.create(FILE)) {
            ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(ZEROS_BYTES, leastBytes / 4));
            for (long at = file.size(); at < wantedBytes(checkpointBytes); at += zeros.capacity()) {
                file.write(at, List.of(zeros.clear()));
            }
        } catch (DiskFullException e) {
            LOG.debug("disk full, the reserve for checkpoints stays smaller: directory={}", storage.location(), e);
        } catch (IOException e) {
            LOG.warn("no space could be reserved for checkpoints: directory={}", storage.location(), e);
        }
    }

    private long wantedBytes(long checkpointBytes) {
        return leastBytes + checkpointBytes + checkpointBytes / 4;
    }

    void release() throws IOException {
        storage.delete(FILE);
    }
}
