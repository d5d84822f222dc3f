package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides which segments are deleted or recycled and when the next one is preallocated. */
final class SegmentMaintenance {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentMaintenance.class);

    private final Storage storage;
    private final LogConfig config;
    private final SegmentTable segments;
    private final SegmentSpace space;
    private final FlushQueue flushes;
    private final CheckpointTracker checkpoints;
    private final CopyRegistry copies;
    private final LogReader reads;
    private final BatchCache cache;
    private @Nullable MaintenanceTask maintenance;

    /** The log's space above the reserve when that task began. */
    private long usableAtStartBytes;

    SegmentMaintenance(
            Storage storage,
            LogConfig config,
            SegmentTable segments,
            SegmentSpace space,
            FlushQueue flushes,
            CheckpointTracker checkpoints,
            CopyRegistry copies,
            LogReader reads,
            BatchCache cache) {
        this.storage = storage;
        this.config = config;
        this.segments = segments;
        this.space = space;
        this.flushes = flushes;
        this.checkpoints = checkpoints;
        this.copies = copies;
        this.reads = reads;
        this.cache = cache;
    }

    long deadBytesAwaitingCheckpoints(long appliedPosition) {
        long bytes = 0;
        for (Segment segment : segments.all()) {
            if (segment.placed && segment.isDead(appliedPosition) && !checkpoints.coverDeletionOf(segment)) {
                bytes += segment.sizeBytes;
            }
        }
        return bytes;
    }

    /** See {@link PartitionLog#takeMaintenance}. */
    @Nullable
    MaintenanceTask begin(long nowMs, long appliedPosition, long keptFrom, long usableBytes) {
        if (maintenance != null) {
            hurryIfNeeded(usableBytes);
            return null;
        }
        List<Segment> dead = removeDead(appliedPosition, keptFrom);
        List<String> surplus = space.takeSurplus();
        if (dead.isEmpty() && surplus.isEmpty()) { // otherwise recycling may make preparing unnecessary
            List<MaintenanceTask.Spare> toPrepare = isSpareReturning() ? List.of() : space.toPrepare(nowMs);
            if (toPrepare.isEmpty()) {
                return null;
            }
            maintenance = new MaintenanceTask(storage, List.of(), List.of(), toPrepare, !config.isTransient());
        } else {
            maintenance = dispose(dead, surplus);
        }
        usableAtStartBytes = usableBytes;
        hurryIfNeeded(usableBytes);
        return maintenance;
    }

    private boolean isSpareReturning() {
        return flushes.holdsSpare() && !segments.last().placed && !space.isDiskFull();
    }

    /** An eighth of the space ahead of {@link #isBehind}, so that the task is at full speed before writers are held up. */
    private void hurryIfNeeded(long usableBytes) {
        if (maintenance != null && usableBytes <= usableAtStartBytes * (0.875 - 0.5 * maintenance.progress())) {
            maintenance.hurry();
        }
    }

    /** A quarter of the space is free to use at once, half in step with the preallocation, and the rest is for light clients. */
    boolean isBehind(long usableBytes) {
        hurryIfNeeded(usableBytes);
        return maintenance != null && usableBytes < usableAtStartBytes * (0.75 - 0.5 * maintenance.progress());
    }

    /**
     * Recycles or deletes dead segments. On a full disk the reserve comes first, and is replaced by the same task, before
     * another log can take the space.
     */
    private MaintenanceTask dispose(List<Segment> dead, List<String> surplus) {
        List<MaintenanceTask.Condemned> condemned = new ArrayList<>();
        int spares = space.spareCount();
        int missing = space.missingReserveCount();
        long freedBytes = surplus.size() * config.segmentBytes();
        dead.sort(Comparator.comparingLong(segment -> segment.sizeBytes));
        for (Segment segment : dead) {
            boolean recycle;
            if (space.isReserveSize(segment.sizeBytes)) {
                recycle = missing > 0;
                missing -= recycle ? 1 : 0;
            } else {
                recycle = !config.isTransient()
                        && spares < space.maxSpareCount()
                        && segment.sizeBytes == config.segmentBytes()
                        && !(space.isOutOfSpace() && freedBytes < missing * config.reserveSegmentBytes());
                spares += recycle ? 1 : 0;
            }
            freedBytes += recycle ? 0 : segment.sizeBytes;
            condemned.add(new MaintenanceTask.Condemned(segment, recycle ? space.nextSpareName() : ""));
        }
        List<MaintenanceTask.Spare> reserve = space.newReserve(space.isOutOfSpace() && freedBytes > 0 ? missing : 0);
        return new MaintenanceTask(storage, condemned, surplus, reserve, !config.isTransient());
    }

    /** Removes the segments that nothing needs any more, and returns those that have files. */
    private List<Segment> removeDead(long appliedPosition, long keptFrom) {
        List<Segment> dead = new ArrayList<>();
        for (Segment segment : List.copyOf(segments.all())) {
            if (!segment.isDead(appliedPosition)
                    || !checkpoints.coverDeletionOf(segment)
                    || segment.pendingReads > 0
                    || flushes.needs(segment)
                    || copies.need(segment.file.name())
                    || segment.end > keptFrom) {
                continue;
            }
            if (!segment.placed) {
                if (segment.end <= flushes.writtenPosition()) {
                    segments.remove(segment); // dead before it was written
                }
                continue;
            }
            dead.add(segment);
            segments.remove(segment); // its positions count as deleted from now on
            reads.onDeleted(segment);
            cache.forget(segment.base, segment.end);
        }
        return dead;
    }

    void end(MaintenanceTask.Result result) {
        if (maintenance == null) {
            throw new IllegalStateException("no maintenance is in progress");
        }
        maintenance = null;
        boolean wasFull = space.isDiskFull();
        result.spares().forEach(space::add);
        if (result.prepareFailed()) {
            space.onPreallocationFailed(result.diskFull());
        } else if (result.prepared() && config.isTransient()) {
            space.onRoomFound();
        }
        report(result, wasFull);
    }

    private void report(MaintenanceTask.Result result, boolean wasFull) {
        if (wasFull && !space.isDiskFull()) {
            LOG.info("disk space is available again: directory={}", storage.location());
        }
        if (wasFull && result.prepareFailed()) {
            return; // retried every second, but logged once
        }
        result.failure().ifPresent(cause -> {
            if (result.diskFull()) {
                LOG.warn(
                        "the disk is full; sends are rejected until space is free: directory={} cause={}",
                        storage.location(),
                        cause.getMessage());
            } else {
                LOG.warn("maintenance could not finish: directory={}", storage.location(), cause);
            }
        });
    }
}
