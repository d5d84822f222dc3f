package io.corduroy.server.health;

import io.corduroy.log.storage.Storage;
import java.nio.file.Path;

/**
 * The file system of the data directory.
 *
 * @param freeBytes -1 without a directory
 */
public record FreeSpace(long freeBytes, long totalBytes) {
    /** Of an in-memory node. */
    public static final FreeSpace NONE = new FreeSpace(-1, 0);

    private static final long LOW_BYTES = 2L << 30;

    /** Blocks on the disk. */
    public static FreeSpace measure(Path directory, Storage opened) {
        long totalBytes = directory.toFile().getTotalSpace();
        return new FreeSpace(Math.min(opened.freeBytes(), totalBytes), totalBytes);
    }

    boolean isLow() {
        return freeBytes >= 0 && freeBytes < lowBytes();
    }

    /** Whether the logs should release what they do not need. That begins early, so that only live data makes a disk low. */
    public boolean isScarce() {
        return freeBytes >= 0 && freeBytes < 2 * lowBytes();
    }

    private long lowBytes() {
        return Math.min(LOW_BYTES, totalBytes / 4);
    }
}
