package io.corduroy.log;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the spare segments and whether the disk was full at the last preallocation. Reserve segments are small spares
 * that are taken only when there is no other; the disk counts as full until they are replaced (decisions/0002).
 */
public final class SegmentSpace {
    private final LogConfig config;
    private final Deque<MaintenanceTask.Spare> spares = new ArrayDeque<>();
    private final Deque<MaintenanceTask.Spare> reserve = new ArrayDeque<>();
    private long nextSpareNumber;
    /** Total size of the spares, cached because every admission check reads it. */
    private long spareBytes;

    /** Whether the last preallocation failed, with any error. */
    private boolean diskFull;
    /** Whether that error was a lack of space. */
    private boolean outOfSpace;

    private boolean wantedElsewhere;
    private boolean scarce;
    private long retryAtMs;

    SegmentSpace(LogConfig config, long nextSpareNumber) {
        this.config = config;
        this.nextSpareNumber = nextSpareNumber;
    }

    void add(MaintenanceTask.Spare spare) {
        if (isReserveSize(spare.sizeBytes())) {
            reserve.add(spare);
        } else {
            spares.add(spare);
            spareBytes += spare.sizeBytes();
        }
        if (hasEnough() && missingReserveCount() == 0) {
            diskFull = false;
        }
    }

    boolean isReserveSize(long sizeBytes) {
        return config.reserveSegments() > 0 && sizeBytes == config.reserveSegmentBytes();
    }

    int missingReserveCount() {
        return Math.max(0, config.reserveSegments() - reserve.size());
    }

    long reserveBytes() {
        return reserve.size() * config.reserveSegmentBytes();
    }

    boolean hasInReserve(long neededBytes) {
        return !reserve.isEmpty() && config.reserveSegmentBytes() >= neededBytes;
    }

    /** How many spares are worth keeping. */
    int maxSpareCount() {
        return scarce || isShort() ? config.spareSegments() : config.maxSpareSegments();
    }

    /** Gives up the spares whose space is needed for something else, and returns their names. */
    List<String> takeSurplus() {
        List<String> names = new ArrayList<>();
        while ((scarce || isShort()) && fullSizeCount() > config.spareSegments()) {
            MaintenanceTask.Spare spare = spares.removeLast();
            spareBytes -= spare.sizeBytes();
            names.add(spare.name());
        }
        return names;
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
        return hasInReserve(neededBytes) ? reserve.remove() : null;
    }

    /** Whether a spare that was just taken would have to be replaced by zeroing, on a disk that has room to keep it. */
    boolean wantsBack(MaintenanceTask.Spare taken) {
        return taken.sizeBytes() == config.segmentBytes() && !hasEnough() && !diskFull && !scarce && !isShort();
    }

    String nextSpareName() {
        return FileNames.spare(nextSpareNumber++);
    }

    /** The files to prepare now, the reserve first. None if there are enough or the disk was full a moment ago. */
    List<MaintenanceTask.Spare> toPrepare(long nowMs) {
        long waitMs = retryAtMs - nowMs; // longer before the first attempt if the clock is negative
        if (diskFull && waitMs > 0 && waitMs <= config.diskFullRetryMs()) {
            return List.of();
        }
        List<MaintenanceTask.Spare> files = newReserve(missingReserveCount());
        if (config.isTransient() ? diskFull : !hasEnough()) {
            files.add(new MaintenanceTask.Spare(nextSpareName(), config.segmentBytes()));
        }
        if (!files.isEmpty()) {
            retryAtMs = nowMs + config.diskFullRetryMs();
        }
        return files;
    }

    /** Names reserve segments that are to be prepared. */
    List<MaintenanceTask.Spare> newReserve(int count) {
        List<MaintenanceTask.Spare> files = new ArrayList<>();
        while (files.size() < count) {
            files.add(new MaintenanceTask.Spare(nextSpareName(), config.reserveSegmentBytes()));
        }
        return files;
    }

    /** The small first segment of a new log does not count: by the time it is full, the next should be ready. */
    private boolean hasEnough() {
        return fullSizeCount() >= config.spareSegments();
    }

    private long fullSizeCount() {
        return spares.stream()
                .filter(s -> s.sizeBytes() == config.segmentBytes())
                .count();
    }

    /** Says whether another log on the same disk is out of space. This one then keeps no segments for reuse. */
    public void setWantedElsewhere(boolean wanted) {
        wantedElsewhere = wanted;
    }

    /** Says whether little of the disk is free. The log then keeps no segments for reuse either. */
    public void setScarce(boolean value) {
        scarce = value;
    }

    /** Whether this log or another one on its disk is out of space. */
    public boolean isShort() {
        return wantedElsewhere || isOutOfSpace();
    }

    boolean isDiskFull() {
        return diskFull;
    }

    /** Whether {@link Admission#RESERVE_ONLY} is due to a lack of space, and not to another I/O error. */
    public boolean isOutOfSpace() {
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
