package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The write end of a log: the epoch, the open batch, the active segment and truncation. */
final class LogTail {
    private final Storage storage;
    private final LogConfig config;
    private final SegmentTable segments;
    private final SegmentSpace space;
    private final FlushQueue flushes;
    private final BatchCache cache;
    private final BatchBuffer draft;

    private @Nullable OpenBatch open;
    private @Nullable Segment active;
    private long sealedEnd;
    private long appendPosition = -1;
    private long lastEpoch;
    private boolean epochBegun;
    private long fsyncedElsewhere = Long.MAX_VALUE;
    private long keptFrom = Long.MAX_VALUE;
    private long keptForMirror = Long.MAX_VALUE;

    LogTail(LogRecovery.Recovered recovered, Storage storage, LogConfig config, FlushQueue flushes, BatchCache cache) {
        this.storage = storage;
        this.draft = new BatchBuffer(config.tuning());
        this.config = config;
        this.flushes = flushes;
        this.cache = cache;
        segments = recovered.segments();
        space = recovered.space();
        active = segments.isEmpty() || segments.last().sealed ? null : segments.last();
        sealedEnd = recovered.endPosition();
        lastEpoch = recovered.epoch();
    }

    // Epochs

    void beginEpoch(long epoch) {
        if (epoch <= lastEpoch) {
            throw new IllegalArgumentException("epoch " + epoch + " is not higher than " + lastEpoch);
        }
        seal();
        open = null; // an empty open batch would keep the old epoch
        lastEpoch = epoch;
        epochBegun = true;
    }

    long epoch() {
        return lastEpoch;
    }

    boolean hasBegunEpoch() {
        return epochBegun;
    }

    // Appending

    int append(long nowMs, ByteBuffer head, ByteBuffer body, Durability durability) {
        OpenBatch batch = batchFor(nowMs, head.remaining() + body.remaining());
        int index = batch.add(head, body, durability);
        appendPosition = batch.position();
        return index;
    }

    void appendEmpty(int count) {
        if (open == null || !open.addEmpty(count)) {
            throw new IllegalStateException("no room was reserved for " + count + " empty records");
        }
    }

    OpenBatch batchFor(long nowMs, int recordBytes) {
        if (recordBytes > config.maxRecordBytes()) {
            throw new IllegalArgumentException(
                    "a record of " + recordBytes + " bytes is longer than maxRecordBytes, " + config.maxRecordBytes());
        }
        if (open == null || !open.accepts(recordBytes)) {
            seal();
            open = beginBatch(nowMs, recordBytes);
        }
        return open;
    }

    /** See {@link PartitionLog#reserve}. */
    long reserve(long nowMs, int recordCount, int totalBytes) {
        if (recordCount > BatchFormat.MAX_RECORDS) {
            throw new IllegalArgumentException(recordCount + " records do not fit into one batch");
        }
        if (batchFor(nowMs, totalBytes).recordCount() + recordCount > BatchFormat.MAX_RECORDS) {
            seal();
        }
        return batchFor(nowMs, totalBytes).baseTimestampMs();
    }

    private OpenBatch beginBatch(long nowMs, int recordBytes) {
        long needed = LogConfig.longestBatchBytes(recordBytes, config.alignmentBytes());
        Segment segment = segmentFor(needed);
        int limit = (int) Math.max(needed, Math.min(config.maxBatchBytes(), segment.remaining()));
        return new OpenBatch(sealedEnd, lastEpoch, nowMs, segment, limit, draft);
    }

    private Segment segmentFor(long neededBytes) {
        return active != null && active.remaining() >= neededBytes ? active : roll(neededBytes);
    }

    boolean hasRoomFor(long bytes) {
        return (active != null && active.remaining() >= bytes) || space.has(bytes);
    }

    private Segment roll(long neededBytes) {
        MaintenanceTask.Spare spare = space.take(neededBytes);
        if (spare == null) {
            throw new LogFullException(
                    "no preallocated segment with room for " + neededBytes + " bytes is left in " + storage.location());
        }
        if (active != null) {
            active.sealed = true;
        }
        SegmentFile file = new SegmentFile(storage, FileNames.segment(sealedEnd, spare.sizeBytes()), false);
        Segment next = new Segment(sealedEnd, spare.sizeBytes(), file, spare.name());
        next.mayBeSparse = space.wantsBack(spare);
        segments.add(next);
        active = next;
        return next;
    }

    void seal() {
        OpenBatch batch = open;
        if (batch == null || batch.isEmpty()) {
            return;
        }
        open = null;
        long fsyncedEverywhere = Math.min(flushes.fsyncedPosition(), fsyncedElsewhere);
        add(batch.seal(fsyncedEverywhere, config.alignmentBytes()), batch.segment());
    }

    private void add(RecordBatch sealed, Segment segment) {
        sealedEnd = sealed.endPosition();
        segment.end = sealedEnd;
        cache.appended(sealed);
        flushes.add(sealed, segment);
    }

    long appendPosition() {
        return appendPosition;
    }

    long sealedEnd() {
        return sealedEnd;
    }

    long endPosition() {
        return open == null || open.isEmpty() ? sealedEnd : open.endPosition();
    }

    // Space

    /** See {@link PartitionLog#admission}. */
    Admission admission() {
        if (space.isDiskFull()) {
            return Admission.RESERVE_ONLY;
        }
        if (flushes.unwrittenBytes() > config.maxUnwrittenBytes()) {
            return Admission.BUSY;
        }
        boolean roomForOne = space.spareBytes() > 0
                || remainingBytes() >= LogConfig.longestBatchBytes(config.maxRecordBytes(), config.alignmentBytes());
        return roomForOne && usableBytes() > 0 ? Admission.OPEN : Admission.BUSY;
    }

    /** Preallocated space above the reserve. */
    long usableBytes() {
        return remainingBytes() + space.spareBytes() - Math.min(config.reserveBytes(), activeBytes() / 2);
    }

    /** Unused bytes of the active segment; 0 if there is none. */
    long remainingBytes() {
        return active == null ? 0 : active.base + active.sizeBytes - endPosition();
    }

    /** Size of the active segment; 0 if there is none. */
    private long activeBytes() {
        return active == null ? 0 : active.sizeBytes;
    }

    // Replication

    void onFsyncedElsewhere(long position) {
        fsyncedElsewhere = position;
    }

    void keepFrom(long position) {
        keptFrom = position;
    }

    void keepForMirror(long position) {
        keptForMirror = position;
    }

    /** Dead segments may be deleted only below this position. */
    long keptFrom() {
        return Math.min(keptFrom, keptForMirror);
    }

    void appendCopy(RecordBatch batch) {
        if (batch.position() != endPosition()) {
            throw new IllegalArgumentException(batch + " does not begin where the log ends, at " + endPosition());
        }
        if (batch.epoch() < lastEpoch) {
            throw new IllegalArgumentException(batch + " comes after one of epoch " + lastEpoch);
        }
        seal();
        open = null;
        Segment segment = segmentFor(batch.lengthBytes());
        lastEpoch = batch.epoch();
        epochBegun = false;
        add(batch, segment);
    }

    /** Truncates the log at a batch boundary. The next flush truncates the files before it writes. */
    void truncate(long position, long epoch) {
        open = null;
        epochBegun = false;
        lastEpoch = epoch;
        if (position == sealedEnd) {
            return;
        }
        List<Segment> onDisk = new ArrayList<>();
        for (Segment behind : segments.removeAfter(position)) {
            if (flushes.hasReached(behind)) {
                onDisk.add(behind);
            } else {
                space.add(new MaintenanceTask.Spare(behind.spareName, behind.sizeBytes));
            }
        }
        Segment last = segments.last();
        last.sealed = false;
        last.end = position;
        active = last;
        sealedEnd = position;
        cache.truncate(position);
        flushes.truncate(position, last, onDisk);
    }
}
