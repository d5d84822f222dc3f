package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One partition's log, as its owner sees it: append records, learn how far the disk has come, find batches again, say what is live.
 *
 * <p>It owns no thread, reads no clock and never touches the disk: whatever blocks is a task that the owner takes from it, a shell runs on another
 * thread, and whose outcome comes back through an {@code on…} method. All methods of this class are for the one thread that owns the partition.
 *
 * <p>The life of a record: {@link #append} puts it into the open batch; {@link #takeFlush} seals that batch and hands it to the disk, while the next one
 * fills; {@link #onFlushed} moves {@link #writtenPosition()} and {@link #forcedPosition()}; the owner applies the batch and says so by
 * {@link #onApplied}; {@link #addLive} and {@link #removeLive} count what is still needed; a segment in which nothing is live is deleted once
 * checkpoints cover it. A record is durable when the position of its batch is below the forced position.
 */
public final class PartitionLog {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLog.class);
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final Storage storage;
    private final LogConfig config;
    private final SegmentTable segments;
    private final SegmentSpace space;
    private final FlushQueue flushes;
    private final BatchCache cache;
    private final Checkpoints checkpoints;
    private final SegmentReads reads;
    private final Checkpointer checkpointer;
    private final SegmentMaintenance maintenance;
    private final KeptEntries kept;
    private final LogTail tail;
    private final HeldCopies copies;
    private final @Nullable CutMarker cutMarker;

    private @Nullable Throwable failure;
    private final long openedEnd;
    private boolean replicated;
    private long appliedPosition;
    private long appliedEpoch;

    PartitionLog(Recovery.Recovered recovered, Storage storage, LogConfig config) {
        this.storage = storage;
        this.config = config;
        kept = new KeptEntries(storage);
        copies = new HeldCopies(storage);
        segments = recovered.segments();
        space = recovered.space();
        flushes = new FlushQueue(recovered.endPosition());
        cache = new BatchCache(config.tailCacheBytes(), config.readCacheBytes());
        checkpoints = recovered.checkpoints();
        tail = new LogTail(recovered, storage, config, flushes, cache);
        reads = new SegmentReads(segments, flushes);
        checkpointer = new Checkpointer(storage, config, segments, flushes, checkpoints, copies, kept);
        maintenance =
                new SegmentMaintenance(storage, config, segments, space, flushes, checkpoints, copies, reads, cache);
        cutMarker = recovered.marker().orElse(null);
        openedEnd = recovered.endPosition();
        appliedPosition = recovered.appliedPosition();
        appliedEpoch = recovered.appliedEpoch();
    }

    /**
     * Opens the log in a directory, which must be locked for this process, and recovers it: finds the newest valid checkpoint, reads every batch after it, and
     * cuts what a crash left torn at the end. Blocks on the disk; call it before the owner's loop runs, then {@link OpenedLog#replay}.
     *
     * <p>On return everything that is left is forced. If this fails, nothing was lost by it and it can be called again.
     *
     * @throws CorruptLogException if bytes that were once forced are damaged or missing
     */
    public static OpenedLog open(Storage storage, LogConfig config) throws IOException {
        return new Recovery(storage, config, false).run();
    }

    /**
     * Like {@link #open}, for a log that has other replicas. A flipped bit in the last batches is reported as corruption
     * instead of being truncated as a torn write: the replica may have acknowledged them, and can fetch them again.
     */
    public static OpenedLog openReplica(Storage storage, LogConfig config) throws IOException {
        return new Recovery(storage, config, true).run();
    }

    /** The unresolved truncation that {@link #openReplica} made or found. */
    public Optional<CutMarker> cutMarker() {
        return Optional.ofNullable(cutMarker);
    }

    public LogConfig config() {
        return config;
    }

    // Appending

    /**
     * Begins a reign: its number is stamped on all batches from now on. What was appended before is sealed with the old one.
     *
     * @param epoch higher than any before, also than any found at opening
     */
    public void beginEpoch(long epoch) {
        requireUsable();
        tail.beginEpoch(epoch);
    }

    /** The number of the current reign, or before the first {@link #beginEpoch} the highest one that was found. */
    public long epoch() {
        return tail.epoch();
    }

    /**
     * Appends one record to the open batch. It is neither readable nor durable before its batch is sealed and flushed.
     *
     * <p>The bytes are copied once. If the batch is full, it is sealed and another begun.
     *
     * @param nowMs the owner's clock, milliseconds since 1970; becomes the base timestamp if this record begins a batch
     * @param head first bytes of the record; its position is left alone
     * @param body the bytes after them, may be empty; its position is left alone
     * @return the record's index in the batch at {@link #appendPosition()}
     * @throws IllegalArgumentException if the record is longer than {@link LogConfig#maxRecordBytes()}
     * @throws LogFullException if all prepared space is used up; nothing was appended. Ask {@link #admission()} before
     * @throws LogFailedException if the disk failed
     * @throws IllegalStateException if no epoch has begun, or the log was not replayed to its end
     */
    public int append(long nowMs, ByteBuffer head, ByteBuffer body, Durability durability) {
        requireAppendable();
        return tail.append(nowMs, head, body, durability);
    }

    /** Appends one record that is in one piece; see {@link #append(long, ByteBuffer, ByteBuffer, Durability)}. */
    public int append(long nowMs, ByteBuffer record, Durability durability) {
        return append(nowMs, record, NOTHING, durability);
    }

    /**
     * The base timestamp of the batch to which a record of that length would be appended now, so that records can be coded relative to it.
     * If that is a new batch, it begins it.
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
        if (recordCount > BatchFormat.MAX_RECORDS) {
            throw new IllegalArgumentException(recordCount + " records do not fit into one batch");
        }
        if (tail.batchFor(nowMs, totalBytes).recordCount() + recordCount > BatchFormat.MAX_RECORDS) {
            tail.seal();
        }
        return tail.batchFor(nowMs, totalBytes).baseTimestampMs();
    }

    private void requireAppendable() {
        requireUsable();
        if (!tail.hasBegunEpoch() || !isCaughtUp()) {
            throw new IllegalStateException("replay the log and begin an epoch before appending to it");
        }
    }

    private boolean isCaughtUp() {
        return replicated || appliedPosition >= openedEnd;
    }

    // Being one of several replicas (Raft §5.3)

    /** The owner has seen all that was found at opening, and applies it when it knows what of it is committed. */
    void onInspected() {
        replicated = true;
    }

    /**
     * Appends a batch as another replica wrote it, byte for byte. As with {@link #append} it is readable at once and durable after a flush. The reign is the other's:
     * nothing can be appended here before another {@link #beginEpoch}.
     *
     * @param batch begins at {@link #endPosition()}; of the epoch of the batch before it or a later one
     * @throws LogFullException if no prepared space is left; nothing was appended. {@link #hasRoomFor} tells before
     * @throws LogFailedException if the disk failed
     */
    public void appendCopy(RecordBatch batch) {
        requireUsable();
        if (!isCaughtUp()) {
            throw new IllegalStateException("replay the log before appending to it");
        }
        tail.appendCopy(batch);
    }

    /** Whether a batch of that length can be appended as it is: others' may be longer than what {@link #admission()} promises room for. */
    public boolean hasRoomFor(RecordBatch batch) {
        return tail.hasRoomFor(batch.lengthBytes());
    }

    /**
     * Takes back everything behind a position: what another leader's log has not. It is gone at once for whoever reads or appends, and from the disk before anything else is written there.
     *
     * @param position where a batch ends, not below {@link #appliedPosition()}: what was applied was committed, and that is for ever
     * @param epoch of the batch that ends there, 0 at the beginning of the log
     */
    public void truncate(long position, long epoch) {
        requireUsable();
        if (position < appliedPosition || position > tail.sealedEnd() || config.isTransient()) {
            throw new IllegalArgumentException("cannot truncate to " + position + ": applied up to " + appliedPosition
                    + ", ends at " + tail.sealedEnd());
        }
        reads.onTruncated();
        tail.truncate(position, epoch);
    }

    /**
     * Everything below a position is on the device of every other replica, too. Each batch says up to where the log was forced when it was sealed, as a witness against damage;
     * that has to be true on whatever disk the batch comes to lie.
     */
    public void onForcedElsewhere(long position) {
        tail.onForcedElsewhere(position);
    }

    /** What lies behind a position is not deleted, though nobody here needs it: another replica may have to read it. */
    public void keepFrom(long position) {
        tail.keepFrom(position);
    }

    /** Position of the batch that the last append went to; -1 before the first. */
    public long appendPosition() {
        return tail.appendPosition();
    }

    /** Position behind the last appended record. */
    public long endPosition() {
        return tail.endPosition();
    }

    /** Everything below is on the device. */
    public long forcedPosition() {
        return flushes.forcedPosition();
    }

    /** Everything below was handed to the operating system, or never needed it. */
    public long writtenPosition() {
        return flushes.writtenPosition();
    }

    // Flushing

    /**
     * Seals the open batch and takes what waits for the disk, up to {@link LogConfig#maxFlushBytes()}; null while a flush is in progress or if nothing waits. Call it
     * after every round of appends and after every {@link #onFlushed}: what is appended while a flush runs makes up the next one, so there is no timer.
     *
     * @throws LogFailedException if the disk failed
     */
    public @Nullable FlushTask takeFlush() {
        return takeFlush(false);
    }

    /** Like {@link #takeFlush()}, but forces whatever was written, also if no record asked for it: for policies that force within an interval. */
    public @Nullable FlushTask takeForcedFlush() {
        return takeFlush(true);
    }

    private @Nullable FlushTask takeFlush(boolean force) {
        requireUsable();
        if (flushes.isFlushing()) {
            return null;
        }
        tail.seal();
        if (config.isTransient()) {
            flushes.skipDead(segment -> segment.isDead(appliedPosition));
            if (space.isDiskFull() || flushes.unwrittenBytes() <= config.writeBehindBytes()) {
                return null;
            }
        }
        return flushes.take(storage, config.maxFlushBytes(), !config.isTransient(), force && !config.isTransient());
    }

    public void onFlushed(FlushTask.Result result) {
        flushes.onFlushed(result);
        trimTail();
    }

    /**
     * The flush failed. The log is failed from now on, for good, unless it is transient and the disk was merely full: then its batches wait until
     * there is room.
     */
    public void onFlushFailed(IOException cause) {
        if (config.isTransient() && cause instanceof DiskFullException) {
            LOG.warn("disk full, transient log keeps its batches in memory: directory={}", storage.location(), cause);
            flushes.putBack();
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

    /** Whether the disk failed under this log. */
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

    /**
     * The batch at a position if it is in memory, else null: then it is on the disk, see {@link #read}. A sealed batch is in memory from the moment it is sealed until
     * it is both written and applied, and after that for as long as the caches have room.
     */
    public @Nullable RecordBatch cached(long batchPosition) {
        return cache.get(batchPosition);
    }

    /** Whether a batch is in memory, for those who do not need it yet. */
    public boolean isCached(long batchPosition) {
        return cache.has(batchPosition);
    }

    /** Seals the open batch, so that what was appended can be read and applied before it is written: for the transient log. */
    public void sealForRead() {
        requireUsable();
        tail.seal();
    }

    /** Position behind the last sealed batch: batches below it can be had from {@link #cached} or {@link #read}. */
    public long sealedPosition() {
        return tail.sealedEnd();
    }

    /**
     * A task that reads the batch at a position and those that follow it in the same segment.
     *
     * @param batchPosition position of a batch below {@link #writtenPosition()}
     * @param readAheadBytes how far to read on; the batch itself is always read whole
     * @throws DeletedPositionException if the position was deleted
     * @throws IllegalArgumentException if nothing is written there yet
     */
    public ReadTask read(long batchPosition, int readAheadBytes) {
        return reads.begin(batchPosition, readAheadBytes);
    }

    public void onRead(ReadTask.Result result) {
        reads.end(result.task(), checkpointer.isWriting());
        if (reads.isCurrent(result.task())) {
            cache.wereRead(result.batches());
        }
    }

    /** A read that ended in an exception, or was never run. */
    public void onReadFailed(ReadTask task) {
        reads.end(task, checkpointer.isWriting());
    }

    // What is live

    /**
     * The owner has applied all batches below a position, in order, and counted what is live in them. They may leave the memory now, and a checkpoint taken
     * now covers them.
     *
     * @param position end of a sealed batch, not lower than before
     */
    public void onApplied(long position) {
        if (position < appliedPosition || position > tail.sealedEnd()) {
            throw new IllegalArgumentException(
                    "position " + position + " is not from " + appliedPosition + " to " + tail.sealedEnd());
        }
        cache.forEachInTail(appliedPosition, position, this::count);
        appliedPosition = position;
        trimTail();
    }

    /** Like {@link #onApplied(long)} for one batch, which need not be in memory: for what was found at opening. */
    public void onApplied(RecordBatch batch) {
        if (batch.position() != appliedPosition) {
            throw new IllegalArgumentException(batch + " is not the next one to apply, at " + appliedPosition);
        }
        count(batch);
        appliedPosition = batch.endPosition();
        trimTail();
    }

    private void count(RecordBatch batch) {
        Segment segment = segments.find(batch.position());
        if (segment == null) {
            throw new IllegalStateException("applied a batch of a deleted segment, position " + batch.position());
        }
        segment.total += batch.recordCount();
        appliedEpoch = batch.epoch();
    }

    /** Position below which the owner has applied everything. */
    public long appliedPosition() {
        return appliedPosition;
    }

    /** Epoch of the last batch that the owner has applied; 0 before the first. */
    public long appliedEpoch() {
        return appliedEpoch;
    }

    /**
     * One record of the batch is live: its segment stays until {@link #removeLive} was called as often.
     *
     * @throws DeletedPositionException if the segment is gone already
     */
    public void addLive(long batchPosition) {
        segmentOf(batchPosition).live++;
    }

    /** One record of the batch is not needed any more. */
    public void removeLive(long batchPosition) {
        Segment segment = segmentOf(batchPosition);
        if (segment.live == 0) {
            throw new IllegalStateException(
                    "more records of segment " + segment.base + " were released than were live");
        }
        segment.live--;
    }

    private Segment segmentOf(long batchPosition) {
        Segment segment = segments.find(batchPosition);
        if (segment == null) {
            throw new DeletedPositionException(batchPosition);
        }
        return segment;
    }

    /** All segments, oldest first. */
    public List<SegmentInfo> segments() {
        return segments.infos();
    }

    /**
     * Sealed segments, oldest first, that would be worth emptying: something in them is live, but less than {@link LogConfig#relocateBelowShare()}. The owner
     * appends those records again and then removes the old ones' liveness.
     */
    public List<SegmentInfo> relocationCandidates() {
        return segments.infos().stream()
                .filter(s -> s.sealed()
                        && s.endPosition() <= appliedPosition
                        && s.liveRecords() > 0
                        && s.liveShare() < config.relocateBelowShare())
                .toList();
    }

    // Space

    /**
     * Whether new work may be appended. {@link Admission#OPEN} promises room for the longest record, and for the smaller of {@link LogConfig#reserveBytes()} and half a
     * segment in short ones. So ask once per piece of work, before its first record, and again within work that appends without bound.
     */
    public Admission admission() {
        if (space.isDiskFull()) {
            return Admission.RESERVE_ONLY;
        }
        if (flushes.unwrittenBytes() > config.maxUnwrittenBytes()) {
            return Admission.BUSY;
        }
        long remaining = tail.remainingBytes();
        long reserve = Math.min(config.reserveBytes(), tail.activeBytes() / 2);
        boolean roomForOne = space.spareBytes() > 0
                || remaining >= LogConfig.longestBatchBytes(config.maxRecordBytes(), config.alignmentBytes());
        return roomForOne && remaining + space.spareBytes() > reserve ? Admission.OPEN : Admission.BUSY;
    }

    /** Room that is prepared and not used: what can be appended, in short records, before another segment is prepared. */
    public long preparedBytes() {
        return tail.remainingBytes() + space.spareBytes();
    }

    /**
     * A checkpoint of everything that is applied now, or null while another is being written or a truncation has not reached the disk. It holds the owner's state, the segments that must exist and what is live in
     * them. The two newest are kept.
     *
     * <p>A checkpoint that the owner takes last of all, when nothing is unflushed or unapplied, also protects the end of the log: recovery then knows how far it reached.
     *
     * @param state the owner's state as of {@link #appliedPosition()}, immutable
     */
    public @Nullable CheckpointTask checkpoint(CheckpointState state) {
        requireUsable();
        return checkpointer.begin(state, appliedPosition, appliedEpoch, replicated);
    }

    public void onCheckpointed(CheckpointTask.Result result) {
        checkpointer.end(result);
        if (result.logForceFailed()) {
            fail("the fsync before a checkpoint failed", result.failure().orElseThrow());
        }
    }

    /**
     * Reads what a checkpoint keeps for the owner. Blocks on the disk if the system has it not in memory; the owner refers to what its newest successful checkpoint
     * kept or referred to, and to nothing older.
     *
     * @throws CorruptLogException if it is not what was kept
     */
    public ByteBuffer read(KeptEntry entry) throws IOException {
        return kept.read(entry);
    }

    /** Position below which nothing would be replayed if the log were opened now. */
    public long checkpointPosition() {
        CheckpointHeader newest = checkpoints.newest();
        return newest == null ? 0 : newest.appliedPosition();
    }

    /**
     * Size of the segments in which nothing is live and that wait for checkpoints to say so: two more, and they are deleted.
     */
    public long deadBytesAwaitingCheckpoints() {
        return maintenance.deadBytesAwaitingCheckpoints(appliedPosition);
    }

    /**
     * What the background thread should do now: delete what is dead, prepare the next segment. Null if there is nothing, or while a task is under way.
     * Ask after {@link #onMaintained} and {@link #onCheckpointed}, and about once a second.
     *
     * @param nowMs the owner's clock, paces the attempts on a full disk
     */
    public @Nullable MaintenanceTask takeMaintenance(long nowMs) {
        return failure == null ? maintenance.begin(nowMs, appliedPosition, tail.keptFrom()) : null;
    }

    public void onMaintained(MaintenanceTask.Result result) {
        maintenance.end(result);
    }

    /** The checkpoints in use and the applied parts of all segments, for {@link LogRepair#verify}. */
    public List<LogExtent> extents() {
        long end = Math.min(appliedPosition, flushes.writtenPosition());
        List<LogExtent> extents = new ArrayList<>();
        for (long generation : checkpoints.inUse()) {
            extents.add(new LogExtent(FileNames.checkpoint(generation), 0, Long.MAX_VALUE));
        }
        for (Segment segment : segments.all()) {
            if (segment.placed && segment.base < Math.min(segment.end, end)) {
                extents.add(new LogExtent(segment.file.name(), segment.base, Math.min(segment.end, end)));
            }
        }
        return extents;
    }

    // Being copied

    /**
     * Holds together what makes up the log up to {@link #appliedPosition()}, so that threads which may block can copy it while everything here goes on. What it needs
     * stays on the disk until {@link #release}, though nobody else needs it any more: release it also when the copy is not asked for.
     *
     * @return null if four are held already
     */
    public @Nullable LogCopy copy() {
        requireUsable();
        if (config.isTransient() || appliedPosition > flushes.writtenPosition()) {
            throw new IllegalStateException(
                    "the log in " + storage.location() + " has not written all that was applied");
        }
        return copies.take(segments, checkpoints, appliedPosition);
    }

    /** A copy is complete, or nobody wants it. */
    public void release(LogCopy copy) {
        copies.release(copy);
    }

    /**
     * Begins to take over another log, which will replace this one. Blocks on the disk, and may be called on any thread; the log goes on as if nothing was until it is closed, then
     * {@link ReceivedCopy#install} and {@link #open} come.
     *
     * @param files as {@link LogCopy#files()} lists them
     * @throws IOException if they are not those of a log, or there is no room
     */
    public ReceivedCopy receive(List<CopiedFile> files) throws IOException {
        return ReceivedCopy.begin(storage, files);
    }

    /** Gives the files back, when no task is under way. What is not flushed is not in them. */
    public void close() throws IOException {
        for (Segment segment : segments.all()) {
            segment.file.close();
        }
        kept.closeAllBut(Set.of());
    }

    private void trimTail() {
        cache.trimTail(Math.min(appliedPosition, flushes.writtenPosition()));
    }
}
