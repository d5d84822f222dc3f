package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.util.ArrayList;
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
    private final Checkpoints checkpoints;
    private final CopyRegistry copies;
    private final SegmentReads reads;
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
            Checkpoints checkpoints,
            CopyRegistry copies,
            SegmentReads reads,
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
            return null;
        }
        List<MaintenanceTask.Condemned> condemned = condemn(appliedPosition, keptFrom);
        MaintenanceTask.Spare toPrepare =
                condemned.isEmpty() ? space.toPrepare(nowMs) : null; // recycling may make it unnecessary
        if (condemned.isEmpty() && toPrepare == null) {
            return null;
        }
        maintenance = new MaintenanceTask(storage, condemned, toPrepare, !config.isTransient());
        usableAtStartBytes = usableBytes;
        return maintenance;
    }

    /** A quarter of the space is free to use at once, half in step with the preallocation, and the rest is for light clients. */
    boolean isBehind(long usableBytes) {
        return maintenance != null && usableBytes < usableAtStartBytes * (0.75 - 0.5 * maintenance.progress());
    }

    private List<MaintenanceTask.Condemned> condemn(long appliedPosition, long keptFrom) {
        List<MaintenanceTask.Condemned> condemned = new ArrayList<>();
        int spares = space.spareCount();
        for (Segment segment : List.copyOf(segments.all())) {
            if (!segment.isDead(appliedPosition)
                    || !checkpoints.coverDeletionOf(segment)
                    || segment.pendingReads > 0
                    || flushes.isFsyncing(segment)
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
            boolean recycle = !config.isTransient()
                    && spares < config.maxSpareSegments()
                    && segment.sizeBytes == config.segmentBytes();
            spares += recycle ? 1 : 0;
            condemned.add(new MaintenanceTask.Condemned(segment, recycle ? space.nextSpareName() : ""));
            segments.remove(segment); // its positions count as deleted from now on
            reads.onDeleted(segment);
            cache.forget(segment.base, segment.end);
        }
        return condemned;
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
        } else if (result.prepared()) {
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
                        "the disk is full; once the preallocated segments are used up, sends are rejected"
                                + " until space is free: directory={} cause={}",
                        storage.location(),
                        cause.getMessage());
            } else {
                LOG.warn("maintenance could not finish: directory={}", storage.location(), cause);
            }
        });
    }
}
