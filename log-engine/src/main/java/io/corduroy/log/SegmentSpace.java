package io.corduroy.log;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Tracks the spare segments and whether the disk was full at the last preallocation. */
final class SegmentSpace {
    private final LogConfig config;
    private final Deque<MaintenanceTask.Spare> spares = new ArrayDeque<>();
    private long nextSpareNumber;
    /** Total size of the spares, cached because every admission check reads it. */
    private long spareBytes;

    /** Whether the last preallocation failed, with any error. */
    private boolean diskFull;
    /** Whether that error was a lack of space. */
    private boolean outOfSpace;

    private long retryAtMs;

    SegmentSpace(LogConfig config, long nextSpareNumber) {
        this.config = config;
        this.nextSpareNumber = nextSpareNumber;
    }

    void add(MaintenanceTask.Spare spare) {
        spares.add(spare);
        spareBytes += spare.sizeBytes();
        if (hasEnough()) {
            diskFull = false;
        }
    }

    int spareCount() {
        return spares.size();
    }

    long spareBytes() {
        return config.isTransient()
                ? config.segmentBytes() // its segments grow as they are written
                : spareBytes;
    }

    boolean has(long neededBytes) {
        return config.isTransient() || spares.stream().anyMatch(spare -> spare.sizeBytes() >= neededBytes);
    }

    /** Takes a spare of at least this size; null if there is none. */
    MaintenanceTask.@Nullable Spare take(long neededBytes) {
        if (config.isTransient()) {
            return new MaintenanceTask.Spare("", config.segmentBytes());
        }
        for (var i = spares.iterator(); i.hasNext(); ) {
            MaintenanceTask.Spare spare = i.next();
            if (spare.sizeBytes() >= neededBytes) {
                i.remove();
                spareBytes -= spare.sizeBytes();
                return spare;
            }
        }
        return null;
    }

    String nextSpareName() {
        return FileNames.spare(nextSpareNumber++);
    }

    /** The file to prepare now, or null if there are enough or the disk was full a moment ago. */
    MaintenanceTask.@Nullable Spare toPrepare(long nowMs) {
        boolean wanted = config.isTransient() ? diskFull : !hasEnough();
        if (!wanted || (diskFull && nowMs - retryAtMs < 0)) {
            return null;
        }
        retryAtMs = nowMs + config.diskFullRetryMs();
        return new MaintenanceTask.Spare(nextSpareName(), config.segmentBytes());
    }

    /** The small first segment of a new log does not count: by the time it is full, the next should be ready. */
    private boolean hasEnough() {
        long fullSize = spares.stream()
                .filter(s -> s.sizeBytes() == config.segmentBytes())
                .count();
        return fullSize >= config.spareSegments();
    }

    boolean isDiskFull() {
        return diskFull;
    }

    boolean isOutOfSpace() {
        return diskFull && outOfSpace;
    }

    void onDiskFull() {
        onPreallocationFailed(true);
    }

    void onPreallocationFailed(boolean forLackOfSpace) {
        diskFull = true;
        outOfSpace = forLackOfSpace;
    }

    void onRoomFound() {
        diskFull = false;
    }
}
