package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of one partition: appends, flush progress, reads and live-record accounting.
 *
 * <p>It has no thread or clock. Blocking work is returned as a task, which the shell runs on another thread and
 * completes through an {@code on…} method. Only the thread that owns the partition may call this class.
 *
 * <p>{@link #append} adds a record to the open batch. {@link #takeFlush} seals that batch for writing while the next
 * one fills. {@link #onFlushed} advances {@link #writtenPosition()} and {@link #fsyncedPosition()}; a record is durable
 * once its batch is below the latter. The owner applies the batch, calls {@link #onApplied}, and counts the records it
 * still needs in {@link #live}. A segment without live records is deleted once checkpoints
 * cover it.
 */
public final class PartitionLog {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLog.class);
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Storage storage;
    private final LogConfig config;
    private final SegmentTable segments;
    private final SegmentSpace space;
    private final FlushQueue flushes;
    private final CheckpointTracker checkpoints;
    private final LogReader reader;
    private final Checkpointer checkpointer;
    private final SegmentMaintenance maintenance;
    private final KeptEntries kept;
    private final LogTail tail;
    private final LiveRecords live;
    private final CopyRegistry copies;
    private final @Nullable CutMarker cutMarker;

    private @Nullable Throwable failure;
    private final long openedEnd;
    private boolean replicated;

    PartitionLog(LogRecovery.Recovered recovered, Storage storage, LogConfig config) {
        this.storage = storage;
        this.config = config;
        kept = new KeptEntries(storage);
        copies = new CopyRegistry(storage, config.tuning().maxCopies());
        segments = recovered.segments();
        space = recovered.space();
        flushes = new FlushQueue(storage, space, recovered.endPosition());
        BatchCache cache = new BatchCache(config.tailCacheBytes(), config.readCacheBytes());
        checkpoints = recovered.checkpoints();
        tail = new LogTail(recovered, storage, config, flushes, cache);
        live = new LiveRecords(recovered, tail, flushes, cache);
        checkpointer = new Checkpointer(storage, config, segments, flushes, checkpoints, copies, kept);
        reader = new LogReader(config, segments, flushes, cache, tail, live, checkpointer);
        maintenance =
                new SegmentMaintenance(storage, config, segments, space, flushes, checkpoints, copies, reader, cache);
        cutMarker = recovered.marker().orElse(null);
        openedEnd = recovered.endPosition();
    }

    /**
     * Opens and recovers the log in a directory that this process has locked: finds the newest valid checkpoint, reads
     * the batches after it and truncates a torn tail. Blocks on the disk. Call it before the owner's loop runs, then
     * call {@link OpenedLog#replay}.
     *
     * <p>On return the whole log is fsynced. A failed call loses nothing and can be repeated.
     *
     * @throws CorruptLogException if fsynced data is damaged or missing
     */
    public static OpenedLog open(Storage storage, LogConfig config) throws IOException {
        return new LogRecovery(storage, config, false).run();
    }

    /**
     * Like {@link #open}, for a log that has other replicas. A flipped bit in the last batches is reported as corruption
     * instead of being truncated as a torn write: the replica may have acknowledged them, and can fetch them again.
     */
    public static OpenedLog openReplica(Storage storage, LogConfig config) throws IOException {
        return new LogRecovery(storage, config, true).run();
    }

    /** The unresolved truncation that {@link #openReplica} made or found. */
    public Optional<CutMarker> cutMarker() {
        return Optional.ofNullable(cutMarker);
    }

    /** The directory, for messages. */
    public String location() {
        return storage.location();
    }

    public LogConfig config() {
        return config;
    }

    // Appending

    /**
     * Begins an epoch, which is stamped on all later batches. The open batch is sealed with the old one.
     *
     * @param epoch higher than every earlier epoch, including those found by recovery
     */
    public void beginEpoch(long epoch) {
        requireUsable();
        tail.beginEpoch(epoch);
    }

    /** The current epoch; before the first {@link #beginEpoch}, the highest one that recovery found. */
    public long epoch() {
        return tail.epoch();
    }

    /**
     * Appends one record to the open batch. It is neither readable nor durable before its batch is sealed and flushed.
     *
     * <p>The bytes are copied once. If the batch is full, it is sealed and another begun.
     *
     * @param nowMs the owner's clock, milliseconds since 1970; becomes the base timestamp if this record begins a batch
     * @param head first bytes of the record; its position is unchanged
     * @param body the bytes after them, may be empty; its position is unchanged
     * @return the record's index in the batch at {@link #appendPosition()}
     * @throws IllegalArgumentException if the record is longer than {@link LogConfig#maxRecordBytes()}
     * @throws LogFullException if all prepared space is used up; nothing was appended. Check {@link #admission()} first
     * @throws LogFailedException if the disk failed
     * @throws IllegalStateException if no epoch has begun, or the log was not replayed to its end
     */
    public int append(long nowMs, ByteBuffer head, ByteBuffer body, Durability durability) {
        requireAppendable();
        return tail.append(nowMs, head, body, durability);
    }

    /** Appends a record from a single buffer; see {@link #append(long, ByteBuffer, ByteBuffer, Durability)}. */
    public int append(long nowMs, ByteBuffer record, Durability durability) {
        return append(nowMs, record, NOTHING, durability);
    }

    /**
     * The base timestamp of the batch that would receive a record of this length, for encoding relative times. Begins a
     * new batch if needed.
     *
     * @throws LogFullException as {@link #append(long, ByteBuffer, ByteBuffer, Durability)} would
     */
    public long baseTimestampFor(long nowMs, int recordBytes) {
        requireAppendable();
        return tail.batchFor(nowMs, recordBytes).baseTimestampMs();
    }

    /**
     * Ensures that the next records go into one batch, which is written, replicated and recovered whole or not at all.
     * Append them before taking a flush.
     *
     * @param recordCount at most 65,535
     * @param totalBytes their lengths plus 4 bytes each; at most {@link LogConfig#maxRecordBytes()}
     * @return the base timestamp of that batch
     * @throws LogFullException if there is no room for them
     */
    public long reserve(long nowMs, int recordCount, int totalBytes) {
        requireAppendable();
        return tail.reserve(nowMs, recordCount, totalBytes);
    }

    /**
     * Appends empty records to the open batch, for which {@link #reserve} has made room. They end the batch and share their
     * bytes. The batch still has at least as many bytes as records, so owners can derive unique numbers from positions
     */
    public void appendEmpty(int count) {
        requireAppendable();
        tail.appendEmpty(count);
    }

    private void requireAppendable() {
        requireUsable();
        if (!tail.hasBegunEpoch() || !isCaughtUp()) {
            throw new IllegalStateException("replay the log and begin an epoch before appending to it");
        }
    }

    private boolean isCaughtUp() {
        return replicated || live.appliedPosition() >= openedEnd;
    }

    // Replication (Raft §5.3)

    /** Records that the owner has inspected the recovered batches and will apply them once they are committed. */
    void onInspected() {
        replicated = true;
    }

    /**
     * Appends another replica's batch unchanged. It is readable immediately and durable after a flush. Local appends
     * then require another {@link #beginEpoch}.
     *
     * @param batch begins at {@link #endPosition()}; its epoch is at least that of the previous batch
     * @throws LogFullException if no prepared space is left; nothing was appended. Check {@link #hasRoomFor} first
     * @throws LogFailedException if the disk failed
     */
    public void appendCopy(RecordBatch batch) {
        requireUsable();
        if (!isCaughtUp()) {
            throw new IllegalStateException("replay the log before appending to it");
        }
        tail.appendCopy(batch);
    }

    /** Whether a replicated batch fits. It may be longer than what {@link #admission()} guarantees room for. */
    public boolean hasRoomFor(RecordBatch batch) {
        return tail.hasRoomFor(batch.lengthBytes());
    }

    /**
     * Removes everything after a position, because the leader's log differs there. Reads and appends see the effect
     * immediately; the files are truncated before the next write.
     *
     * @param position a batch boundary, not below {@link #appliedPosition()}, since applied batches are committed
     * @param epoch of the batch that ends there, 0 at the beginning of the log
     */
    public void truncate(long position, long epoch) {
        requireUsable();
        if (position < live.appliedPosition() || position > tail.sealedEnd() || config.isTransient()) {
            throw new IllegalArgumentException("cannot truncate to " + position + ": applied up to "
                    + live.appliedPosition() + ", ends at " + tail.sealedEnd());
        }
        reader.onTruncated();
        tail.truncate(position, epoch);
    }

    /**
     * Records that all other replicas have fsynced up to a position. Each batch carries the fsynced position at the
     * time it was sealed, to detect corruption, and that value must hold on every replica.
     */
    public void onFsyncedElsewhere(long position) {
        tail.onFsyncedElsewhere(position);
    }

    /** Retains the log from a position on, because another replica may need to read it. */
    public void keepFrom(long position) {
        tail.keepFrom(position);
    }

    /** Like {@link #keepFrom}, for a reader that is not a replica. The lower of the two positions applies. */
    public void keepForMirror(long position) {
        tail.keepForMirror(position);
    }

    /** Lets the cache evict written batches before they are applied, for an owner that may apply them much later. */
    public void evictUnapplied() {
        live.evictUnapplied();
    }

    /** Position of the batch that the last append went to; -1 before the first. */
    public long appendPosition() {
        return tail.appendPosition();
    }

    /** Position after the last appended record. */
    public long endPosition() {
        return tail.endPosition();
    }

    /** Position below which everything is fsynced. */
    public long fsyncedPosition() {
        return flushes.fsyncedPosition();
    }

    /** Position below which everything was written to the page cache or skipped as dead. */
    public long writtenPosition() {
        return flushes.writtenPosition();
    }

    // Flushing

    /**
     * Seals the open batch and returns a task for the waiting batches, up to {@link LogConfig#maxFlushBytes()}. Returns
     * null if a flush is in progress or nothing waits. Call it after every round of appends and after
     * {@link #onFlushed}: appends made during one flush form the next, so no timer is needed.
     *
     * @throws LogFailedException if the disk failed
     */
    public @Nullable FlushTask takeFlush() {
        return takeFlush(false);
    }

    /** Like {@link #takeFlush()}, but fsyncs even if no record requires it. For interval-based fsync policies. */
    public @Nullable FlushTask takeFsyncFlush() {
        return takeFlush(true);
    }

    private @Nullable FlushTask takeFlush(boolean fsync) {
        requireUsable();
        if (!flushes.isFlushing()) {
            tail.seal();
        }
        return takeFlushOfSealed(fsync);
    }

    /**
     * Like {@link #takeFlush()}, but the open batch goes on filling.
     *
     * @param fsync whether to fsync even if no record requires it
     */
    public @Nullable FlushTask takeFlushOfSealed(boolean fsync) {
        requireUsable();
        if (flushes.isFlushing()) {
            return null;
        }
        if (config.isTransient()) {
            flushes.skipDead(segment -> segment.isDead(live.appliedPosition()));
            if (space.isDiskFull() || flushes.unwrittenBytes() <= config.writeBehindBytes()) {
                return null;
            }
        }
        return flushes.take(storage, config.maxFlushBytes(), !config.isTransient(), fsync && !config.isTransient());
    }

    public void onFlushed(FlushTask.Result result) {
        flushes.onFlushed(result, reader::onCreated);
        reader.closeSurplus();
        live.trimTail();
    }

    /** Fails the log permanently. A transient log on a full disk instead keeps its batches until space is free. */
    public void onFlushFailed(IOException cause) {
        if (config.isTransient() && cause instanceof DiskFullException) {
            LOG.warn("disk full, transient log keeps its batches in memory: directory={}", storage.location(), cause);
            flushes.requeue();
            space.onDiskFull();
            return;
        }
        fail("a flush failed", cause);
    }

    private void fail(String what, Throwable cause) {
        if (failure == null) {
            failure = cause;
            LOG.error("log failed: {}; directory={}", what, storage.location(), cause);
        }
    }

    /** Whether a disk error has failed this log. */
    public boolean isFailed() {
        return failure != null;
    }

    private void requireUsable() {
        if (failure != null) {
            throw new LogFailedException(
                    "the log in " + storage.location() + " has failed; open it again to recover what is on the disk",
                    failure);
        }
    }

    // Reading

    /** Reads sealed batches from the cache, or makes tasks that read them from the disk. */
    public LogReader reader() {
        return reader;
    }

    /** Seals the open batch, so that it can be read, replicated and applied before it is written. */
    public void sealForRead() {
        requireUsable();
        tail.seal();
    }

    /** Position after the last sealed batch. Batches below it are available from the {@link #reader}. */
    public long sealedPosition() {
        return tail.sealedEnd();
    }

    // Live records

    /**
     * Records that the owner has applied all batches below a position and counted their live records. They may now be
     * evicted, and the next checkpoint covers them.
     *
     * @param position end of a sealed batch, not lower than before
     */
    public void onApplied(long position) {
        live.onApplied(position);
    }

    /** Like {@link #onApplied(long)} for one batch that need not be cached, such as a recovered one. */
    public void onApplied(RecordBatch batch) {
        live.onApplied(batch);
    }

    /** Position below which the owner has applied everything. */
    public long appliedPosition() {
        return live.appliedPosition();
    }

    /** Epoch of the last batch that the owner has applied; 0 before the first. */
    public long appliedEpoch() {
        return live.appliedEpoch();
    }

    /** Counts the records that the owner still needs. */
    public LiveRecords live() {
        return live;
    }

    /** All segments, oldest first. */
    public List<SegmentInfo> segments() {
        return segments.infos();
    }

    /**
     * Sealed segments, oldest first, whose live fraction is above 0 and below {@link LogConfig#relocateBelowShare()}.
     * The owner appends their live records again and releases the originals.
     */
    public List<SegmentInfo> relocationCandidates() {
        return live.sparseSegments(config.relocateBelowShare());
    }

    // Space

    /** The spare segments, and whether the disk is full. */
    public SegmentSpace space() {
        return space;
    }

    /**
     * Whether new work may be appended. {@link Admission#OPEN} guarantees room for the longest record, and for short
     * records up to the smaller of {@link LogConfig#reserveBytes()} and half a segment. Check it before each unit of
     * work, and repeatedly during work that appends without bound.
     */
    public Admission admission() {
        return tail.admission();
    }

    /** The prepared space above the reserve; negative if the reserve is in use. */
    public long usableBytes() {
        return tail.usableBytes();
    }

    /** {@link #preparedBytes()} plus the unused reserve segments. */
    public long roomBytes() {
        return preparedBytes() + space.reserveBytes();
    }

    /** Whether a batch of this length fits, if need be into a reserve segment. */
    public boolean fitsWithReserve(long batchBytes) {
        return tail.remainingBytes() >= batchBytes || space.has(batchBytes) || space.hasInReserve(batchBytes);
    }

    /** Bytes of short records that can be appended before another segment must be prepared, or the reserve is used. */
    public long preparedBytes() {
        return tail.remainingBytes() + space.spareBytes();
    }

    // Checkpoints and maintenance

    /**
     * Returns a task that checkpoints the applied state, or null while another checkpoint or a truncation is pending. A
     * checkpoint holds the owner's state, the required segments and their live counts. The two newest are kept.
     *
     * <p>A final checkpoint, taken when everything is flushed and applied, also lets recovery detect damage at the end
     * of the log.
     *
     * @param state the owner's state as of {@link #appliedPosition()}, immutable
     */
    public @Nullable CheckpointTask checkpoint(CheckpointState state) {
        requireUsable();
        if (appliedPosition() > writtenPosition()) {
            throw new IllegalStateException(
                    "applied up to " + appliedPosition() + ", but only written up to " + writtenPosition());
        }
        return beginCheckpoint(state) ? takeCheckpoint() : null;
    }

    /**
     * Like {@link #checkpoint}, for an owner that applies batches before they are written. {@link #takeCheckpoint} gives
     * the task.
     *
     * @return false while another checkpoint or a truncation is pending
     */
    public boolean beginCheckpoint(CheckpointState state) {
        requireUsable();
        return checkpointer.begin(state, live.appliedPosition(), live.appliedEpoch(), replicated);
    }

    /** Returns the task of the begun checkpoint once, when the log is written up to its position; otherwise null. */
    public @Nullable CheckpointTask takeCheckpoint() {
        return checkpointer.take();
    }

    /** Whether a checkpoint has begun and not ended. */
    public boolean isCheckpointing() {
        return checkpointer.isWriting();
    }

    public void onCheckpointed(CheckpointTask.Result result) {
        checkpointer.end(result);
        if (result.logFsyncFailed()) {
            fail("the fsync before a checkpoint failed", result.failure().orElseThrow());
        }
    }

    /**
     * Reads a kept checkpoint entry. May block on the disk. The newest successful checkpoint must contain the entry or
     * refer to it.
     *
     * @throws CorruptLogException if the entry is damaged
     */
    public ByteBuffer read(KeptEntry entry) throws IOException {
        return kept.read(entry);
    }

    /** Position below which nothing would be replayed if the log were opened now. */
    public long checkpointPosition() {
        return checkpoints.appliedPosition();
    }

    /** Size of the dead segments that await checkpoints. They can be deleted after two more. */
    public long deadBytesAwaitingCheckpoints() {
        return maintenance.deadBytesAwaitingCheckpoints(live.appliedPosition());
    }

    /**
     * Returns a background task that deletes dead segments or prepares the next one, or null if there is no work or a
     * task is running. Call it after {@link #onMaintained} and {@link #onCheckpointed}, and about once a second.
     *
     * @param nowMs the owner's clock, paces the attempts on a full disk
     */
    public @Nullable MaintenanceTask takeMaintenance(long nowMs) {
        return failure == null
                ? maintenance.begin(nowMs, live.appliedPosition(), tail.keptFrom(), tail.usableBytes())
                : null;
    }

    /**
     * Whether appends are using up the space faster than the next segment is preallocated. Writers that wait while this
     * is true have many short waits, instead of one for the whole segment. No event reports its end.
     */
    public boolean isOutrunningPreallocation() {
        return maintenance.isBehind(tail.usableBytes());
    }

    public void onMaintained(MaintenanceTask.Result result) {
        maintenance.end(result);
    }

    /** The checkpoints in use and the applied parts of all segments, for {@link LogRepair#verify}. */
    public List<LogExtent> extents() {
        return LogExtent.of(checkpoints, segments, Math.min(live.appliedPosition(), flushes.writtenPosition()));
    }

    // Copying the log

    /**
     * Takes a snapshot of the log up to {@link #appliedPosition()}, which other threads can read while the log runs.
     * Its files remain until {@link #release}, which is required even if the copy is never read.
     *
     * @return null if four are held already
     */
    public @Nullable LogCopy copy() {
        requireUsable();
        if (config.isTransient()) {
            throw new IllegalStateException("the log in " + storage.location() + " is transient and cannot be copied");
        }
        return copies.take(segments, checkpoints, live.appliedPosition(), reader.unwritten());
    }

    /** Releases a finished or abandoned copy. */
    public void release(LogCopy copy) {
        copies.release(copy);
    }

    /**
     * Begins receiving a copy that will replace this log. Blocks on the disk and may be called on any thread. This log
     * is unaffected until the owner closes it and calls {@link ReceivedCopy#install} and {@link #open}.
     *
     * @param files as {@link LogCopy#files()} lists them
     * @throws IOException if they are not log files, or the disk is full
     */
    public ReceivedCopy receive(List<CopiedFile> files) throws IOException {
        return ReceivedCopy.begin(storage, files);
    }

    /** Closes the files. No task may be running. Unflushed records are lost. */
    public void close() throws IOException {
        for (Segment segment : segments.all()) {
            segment.file.close();
        }
        kept.closeAllBut(Set.of());
    }
}
