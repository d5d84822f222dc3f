package io.corduroy.broker.journal;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.port.ReplicaView;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.KafkaBatchRecord;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.settings.SettingsResolver;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.Admission;
import io.corduroy.log.Durability;
import io.corduroy.log.LogFullException;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendChunk;
import io.corduroy.protocol.value.LaneRange;
import io.corduroy.protocol.value.LogPoint;
import io.corduroy.protocol.value.Times;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Appends the leader's records to the log and applies them to the state, in order, once they are committed. */
public final class Journal {

    private static final long MS_PER_S = 1_000;

    public final RecordWriter write = new RecordWriter(this::level);
    public final DiskReserve space;
    public final SettingsResolver settings;
    public final MessageCopies copies;
    public final DestinationCreator creator;
    public final UnappliedChanges unapplied;
    private final PartitionLog log;
    private final PartitionLog transientLog;
    private final PartitionState state;
    private final PartitionSettings config;
    private final PartitionEffects shell;
    private final PendingResponses completions = new PendingResponses();
    private final List<Runnable> afterTransient = new ArrayList<>();
    private final OverflowBuffer overflow;
    private final BatchSeparation separation;
    private final ReplicaView replication;
    private final LingerPolicy linger = new LingerPolicy();
    private long nowMs;
    private long wallClockMs;
    private int appendedLevel = ClusterLevel.L1;
    /** Records appended and applied by this epoch's leader. */
    private long appendedRecords;

    private long appliedRecords;

    public Journal(
            PartitionLog log,
            PartitionLog transientLog,
            PartitionState state,
            PartitionSettings config,
            ReplicaView replication,
            PartitionEffects shell) {
        this.shell = shell;
        this.log = log;
        this.transientLog = transientLog;
        this.state = state;
        this.config = config;
        this.replication = replication;
        this.settings = new SettingsResolver(config);
        this.space = new DiskReserve(log, replication);
        this.copies = new MessageCopies(log, state, this);
        this.creator = new DestinationCreator(this, state, shell);
        this.unapplied = new UnappliedChanges(this, state);
        this.overflow = new OverflowBuffer(log, space);
        this.separation = new BatchSeparation(log);
    }

    /**
     * Sets the time, between commands. A message's age counts from the start of its batch, rounded up to a second, so a
     * batch that waits for a slow flush is sealed when that second has passed.
     */
    public void setNow(long newWallClockMs) {
        if ((newWallClockMs - 1) / MS_PER_S != (wallClockMs - 1) / MS_PER_S && !log.isFailed()) {
            log.sealForRead();
        }
        wallClockMs = newWallClockMs;
        nowMs = shell.monotonicMs(newWallClockMs);
        state.uses().setNow(nowMs);
    }

    /** The monotonic clock, for every interval, sweep and timeout. Its times mean nothing outside this process. */
    public long nowMs() {
        return nowMs;
    }

    /** Milliseconds since 1970, for the times of messages and other stored times. It can jump in both directions. */
    public long wallClockMs() {
        return wallClockMs;
    }

    /** When, by {@link #nowMs}, the wall clock reaches a time unless it is set before. {@link Long#MAX_VALUE} means never. */
    public long whenWallClockReaches(long timeMs) {
        return timeMs == Long.MAX_VALUE ? timeMs : Times.plus(nowMs, Times.until(wallClockMs, timeMs));
    }

    /** The cluster level at the end of the log: the level at which a record appended now will be applied. */
    public int level() {
        return Math.max(appendedLevel, state.level());
    }

    /** Records the cluster's level if it is above the log's. */
    public void raiseLevel() {
        int allowed = Math.min(replication.level(), ClusterLevel.NEWEST);
        if (allowed > level()) {
            appendedLevel = allowed;
            append(write.levelRaised(allowed));
        }
    }

    private void beforeAppend(ByteBuffer record) {
        int type = record.get(record.position());
        unapplied.onAppending(record, appendedRecords + 1);
        if (ClusterLevel.ofRecord(type) > level()) {
            throw new IllegalStateException(ClusterLevel.required("record type " + type, ClusterLevel.ofRecord(type)));
        }
    }

    /** Appends a record and requests a flush. If the log is full, the record is buffered; see {@link #isWaitingForSpace}. */
    public void append(ByteBuffer record) {
        appendLingering(record);
        linger.requestFlush();
    }

    /** Appends a record that may linger until the next flush; see {@link LingerPolicy}. */
    public void appendLingering(ByteBuffer record) {
        appendLingering(record, config.durability());
    }

    private void appendLingering(ByteBuffer record, Durability durability) {
        beforeAppend(record);
        overflow.append(wallClockMs, record, durability);
        appendedRecords++;
        linger.begin(nowMs);
    }

    /** Appends a record with some durability and requests a flush. */
    public void append(ByteBuffer record, Durability durability) {
        appendLingering(record, durability);
        linger.requestFlush();
    }

    /** Appends a record with the destination's durability and requests a flush. */
    public void append(ByteBuffer record, Destination destination) {
        appendLingering(record, destination);
        linger.requestFlush();
    }

    /** Appends a record with the destination's durability; it may linger. */
    public void appendLingering(ByteBuffer record, Destination destination) {
        appendLingering(record, durabilityOf(destination.settings()));
    }

    /** Appends a step of a transaction and requests a flush. Without {@code fsync} it has the node's durability. */
    public void appendDecision(ByteBuffer record, boolean fsync) {
        appendLingering(record, fsync ? Durability.FSYNCED : config.durability());
        linger.requestFlush();
    }

    /**
     * Whether the destination's records are fsynced before they are confirmed. That holds for every outbox: its target may require
     * it, and would get a duplicate if the outbox forgot a transfer.
     */
    public boolean fsyncs(Destination destination) {
        return durabilityOf(destination.settings()) == Durability.FSYNCED
                || destination.name().isOutbox();
    }

    /** Appends the record for some ranges, or several records in their order if one cannot hold them all. */
    public void append(List<LaneRange> ranges, Function<List<LaneRange>, ByteBuffer> record) {
        split(ranges, record, this::append);
    }

    /** The same; without {@code fsync} the records have the node's durability. */
    public void append(List<LaneRange> ranges, Function<List<LaneRange>, ByteBuffer> record, boolean fsync) {
        split(ranges, record, each -> appendDecision(each, fsync));
    }

    /** With the destination's durability; the records may linger. */
    public void appendLingering(
            List<LaneRange> ranges, Function<List<LaneRange>, ByteBuffer> record, Destination destination) {
        split(ranges, record, each -> appendLingering(each, destination));
    }

    private void split(
            List<LaneRange> ranges, Function<List<LaneRange>, ByteBuffer> record, Consumer<ByteBuffer> append) {
        ByteBuffer whole = record.apply(ranges);
        if (ranges.size() < 2 || whole.remaining() <= maxRecordBytes()) {
            append.accept(whole);
            return;
        }
        int half = ranges.size() / 2;
        split(ranges.subList(0, half), record, append);
        split(ranges.subList(half, ranges.size()), record, append);
    }

    public Durability durabilityOf(DestinationSettings settings) {
        return switch (settings.durability()) {
            case NODE -> config.durability();
            case FSYNC -> Durability.FSYNCED;
            case REPLICATED, OS -> Durability.WRITTEN;
        };
    }

    /**
     * Appends a message to the durable log, copying its bytes once.
     *
     * @return the length of the record's head
     * @throws LogFullException if there is no room for it
     */
    public int appendMessage(
            Send send, long transaction, boolean repeated, boolean hasDuplicateId, Durability durability) {
        separation.beforeMessage(send.destinationId(), send.message().remaining());
        int headBytes = appendMessage(log, send, transaction, repeated, hasDuplicateId, durability);
        appendedRecords++;
        if (transaction == 0) {
            linger.requestFlush();
        } else {
            linger.begin(nowMs); // the commit will request the flush
        }
        return headBytes;
    }

    /**
     * Ensures that the next records share one log batch, and returns its base timestamp.
     *
     * @throws LogFullException if there is no room for them
     */
    public long reserve(int recordCount, int totalBytes) {
        requireNotStuck(log);
        return log.reserve(wallClockMs, recordCount, totalBytes);
    }

    /** Ends the open log batch before or after records that are to be read alone, unless padding could add a quarter to them. */
    public void separate(long recordBytes) {
        if (recordBytes >= 4L * log.config().alignmentBytes()) {
            log.sealForRead();
        }
    }

    /** Lets messages of other destinations join the open log batch, because a later record should be in it too. */
    public void keepBatchOpen() {
        separation.keepOpen();
    }

    /** Appends a further record after {@link #reserve}. The first record sets the durability of their batch. */
    public void appendReserved(ByteBuffer head, ByteBuffer body) {
        log.append(wallClockMs, head, body, Durability.WRITTEN);
        appendedRecords++;
    }

    /**
     * Appends a Kafka batch as a log batch of its own, after the record that says why.
     *
     * @throws LogFullException if there is no room for it
     */
    public void appendKafkaBatch(ByteBuffer first, KafkaBatchRecord record, Durability durability) {
        log.sealForRead();
        reserve(KafkaBatchRecord.INDEX + record.count(), record.logBytes());
        append(first, durability);
        appendReserved(record.head(), record.kafkaBatch());
        log.appendEmpty(record.count() - 1);
        appendedRecords += record.count() - 1;
        log.sealForRead();
    }

    /** How many records this epoch's leader has appended. */
    public long appendedRecords() {
        return appendedRecords;
    }

    /** The position after the last applied record. */
    public long appliedPosition() {
        return log.appliedPosition();
    }

    /** How far the log is applied and will survive a power loss, as far as the node's durability promises that. */
    public LogPoint durablePoint() {
        return state.epochs()
                .at(isStandalone() ? Math.min(log.appliedPosition(), log.fsyncedPosition()) : log.appliedPosition());
    }

    public boolean isStandalone() {
        return replication.isStandalone();
    }

    /** The position after the last appended record. */
    public long endPosition() {
        return log.endPosition();
    }

    /** Appends a message to the transient log: it is applied at the end of this turn. Returns the length of the record's head. */
    public int appendTransientMessage(Send send, long transaction, boolean repeated, boolean hasDuplicateId) {
        return appendMessage(transientLog, send, transaction, repeated, hasDuplicateId, Durability.WRITTEN);
    }

    private int appendMessage(
            PartitionLog to,
            Send send,
            long transaction,
            boolean repeated,
            boolean hasDuplicateId,
            Durability durability) {
        requireNotStuck(to);
        int bound = MessageRecord.headBound(send) + send.message().remaining();
        long base = to.baseTimestampFor(wallClockMs, bound);
        ByteBuffer head = write.messageHead(send, transaction, repeated, hasDuplicateId, base);
        int headBytes = head.remaining();
        int index = to.append(wallClockMs, head, send.message(), durability);
        if (transaction != 0 && to == log) {
            copies.onSent(send, transaction, RelocatedRecord.address(log.appendPosition(), index), head, base);
        }
        return headBytes;
    }

    /** A message must not overtake buffered records: one of them may begin its transaction. */
    private void requireNotStuck(PartitionLog to) {
        if (to == log && isWaitingForSpace()) {
            throw new IllegalStateException("a message is appended while decisions wait for space");
        }
    }

    /**
     * Appends a large-message chunk to the log that its message will use, copying its bytes once.
     *
     * @throws LogFullException if there is no room for it
     */
    public void appendChunk(SendChunk chunk) {
        requireNotStuck(chunk.persistent() ? log : transientLog);
        ByteBuffer head = write.chunkHead(chunk.producer(), chunk.sequence(), chunk.chunk());
        if (chunk.persistent()) {
            log.append(wallClockMs, head, chunk.bytes(), config.durability());
            appendedRecords++;
            linger.requestFlush();
        } else {
            transientLog.append(wallClockMs, head, chunk.bytes(), Durability.WRITTEN);
        }
    }

    /** Discards the chunks of an abandoned send. */
    public void appendChunksDropped(boolean persistent, long producer, long sequence) {
        ByteBuffer record = write.chunksDropped(producer, sequence);
        if (persistent) {
            append(record);
        } else {
            transientLog.append(wallClockMs, record, Durability.WRITTEN);
        }
    }

    /** Appends a copy of a live record; its timestamps stay relative to {@code baseTimestampMs}. */
    public void appendRelocated(
            LogKind name, int holder, long owner, int part, long item, ByteBuffer record, long baseTimestampMs) {
        PartitionLog to = name == LogKind.DURABLE ? log : transientLog;
        requireNotStuck(to);
        long base = to.baseTimestampFor(wallClockMs, RelocatedRecord.MAX_HEAD_BYTES + record.remaining());
        ByteBuffer head = write.relocatedHead(holder, owner, part, item, baseTimestampMs - base);
        if (name == LogKind.DURABLE) {
            to.append(wallClockMs, head, record, config.durability());
            appendedRecords++;
            linger.begin(nowMs);
        } else {
            to.append(wallClockMs, head, record, Durability.WRITTEN);
        }
    }

    /** Like {@link #onceApplied}, and requests a flush. */
    public void whenApplied(Runnable action) {
        onceApplied(action);
        requestFlush();
    }

    /** Runs an action when everything appended so far is applied, which may be at once. Requests no flush. */
    public void onceApplied(Runnable action) {
        if (isAllApplied()) {
            action.run();
        } else {
            completions.add(appendedRecords, action);
        }
    }

    /** Like {@link #doneOnceApplied}, and requests a flush. */
    public void doneWhenApplied(AttachedClient.LinkSide link, long requestId) {
        doneOnceApplied(link, requestId);
        requestFlush();
    }

    /** Responds with Done when everything appended so far is applied. Requests no flush. */
    public void doneOnceApplied(AttachedClient.LinkSide link, long requestId) {
        if (isAllApplied()) {
            link.done(requestId);
        } else {
            completions.addDone(appendedRecords, link, requestId);
        }
    }

    // Early responses

    /** Whether client and producer numbers may be assigned before their records are committed. */
    public boolean mayRegisterEarly() {
        return state.allowsEarlyRegistrations() && state.epoch() == log.epoch() && !isWaitingForSpace();
    }

    /** Whether the log is applied up to an earlier value of {@link #appendedRecords}. */
    public boolean isApplied(long records) {
        return records <= appliedRecords;
    }

    /** Appends the creation or deletion of a temporary destination. It lingers, and delays no other destination's clients. */
    public void appendTemporary(ByteBuffer record) {
        long before = unapplied.lastStructural;
        appendLingering(record);
        unapplied.lastStructural = before;
    }

    // Flushing

    /** Requests a flush of everything appended so far. */
    public void requestFlush() {
        if (!isAllApplied()) {
            linger.requestFlush();
        }
    }

    public boolean isFlushDue() {
        return linger.isOver(nowMs)
                || log.endPosition() - Math.max(log.writtenPosition(), log.appliedPosition())
                        > state.tuning().get(Threshold.MAX_LINGER_BYTES);
    }

    /** When the linger ends; {@link Long#MAX_VALUE} if nothing lingers or a flush is already due. */
    public long flushDueMs() {
        return linger.dueMs(nowMs);
    }

    /** A flush has ended, and its callers wait for no other replica. */
    public void onFlushedAlone() {
        linger.delay.onFlushed(nowMs);
    }

    /** A flush of the durable log has started, up to the given position. */
    public void onFlushTaken(long endPosition) {
        linger.delay.onFlushStarted(nowMs);
        if (endPosition >= log.endPosition()) {
            linger.end();
        }
    }

    /** Seals the open batch for the followers, while the leader's own flush is still running. */
    public void sealForFollowers() {
        log.sealForRead();
        linger.end();
    }

    /**
     * Applies committed batches. The caller then confirms sends and calls {@link #completePending}.
     *
     * <p>A quorum need not include the leader. Batches stay in memory until they are written here, so the state runs ahead
     * of the files by at most the size of the tail cache.
     */
    public void applyCommitted() {
        long commit = Math.min(replication.commitPosition(), log.sealedPosition());
        long applied = log.appliedPosition();
        while (applied < commit) {
            RecordBatch batch = log.reader().cached(applied);
            if (batch == null) {
                throw new IllegalStateException("the committed batch at position " + applied + " is not in memory");
            }
            if (batch.endPosition() - log.writtenPosition() > log.config().tailCacheBytes()) {
                break;
            }
            state.apply(batch);
            appliedRecords += PartitionState.isOfReplicas(batch) ? 0 : batch.recordCount();
            applied = batch.endPosition();
        }
        if (applied > log.appliedPosition()) {
            linger.onEarlierCommitted(nowMs);
        }
        log.onApplied(applied);
        if (isAllApplied()) {
            linger.end(); // also cancels flush requests made during the flush
        }
    }

    /** Sends the responses and runs the actions that waited for the applied records. */
    public void completePending() {
        completions.run(appliedRecords);
    }

    /** Applies the new batches of the transient log. */
    public void applyTransient() {
        transientLog.sealForRead();
        long applied = transientLog.appliedPosition();
        long end = transientLog.sealedPosition();
        while (applied < end) {
            RecordBatch batch = transientLog.reader().cached(applied);
            if (batch == null) {
                throw new IllegalStateException("the transient batch at position " + applied + " is not in memory");
            }
            state.applyTransient(batch);
            applied = batch.endPosition();
        }
        transientLog.onApplied(applied);
        if (!afterTransient.isEmpty()) {
            afterTransient.forEach(Runnable::run);
            afterTransient.clear();
        }
    }

    /** Runs an action after the transient log is applied, at the end of this turn at the latest. */
    public void onceTransientApplied(Runnable action) {
        afterTransient.add(action);
    }

    /** Whether the disk is full and accepts no messages. */
    public boolean isFull(LogKind name) {
        return name == LogKind.DURABLE ? space.isInUse() : transientLog.admission() == Admission.RESERVE_ONLY;
    }

    /** Whether a message fits without the reserve. On a full disk, that is the rest of the active segment. */
    public boolean hasPreallocatedRoom(LogKind name, int bytes) {
        if (!isFull(name)) {
            return true;
        }
        return name == LogKind.DURABLE
                ? space.admitsMessage(bytes) && !isWaitingForSpace()
                : transientLog.preparedBytes() - bytes > transientLog.config().reserveBytes();
    }

    /** Whether the disk is full and the rest of the reserve is kept for work that frees space. */
    public boolean isReserveLow() {
        return space.isLow();
    }

    /** Whether records are waiting for disk space. Append nothing more until {@link #drainOverflow} has drained them. */
    public boolean isWaitingForSpace() {
        return !overflow.isEmpty();
    }

    /** Retries the records that are waiting for disk space. */
    public void drainOverflow() {
        if (overflow.drain(wallClockMs)) {
            linger.requestFlush(); // earlier flush requests came when there was nothing to flush
        }
    }

    /** Whether everything appended so far is applied. */
    public boolean isAllApplied() {
        return appendedRecords == appliedRecords;
    }

    /** Bytes that are appended, and not yet both applied and written. */
    public long pendingBytes() {
        return log.endPosition() - Math.min(log.appliedPosition(), log.writtenPosition()) + overflow.bytes();
    }

    public void drop() {
        completions.drop();
    }

    public Tuning tuning() {
        return state.tuning();
    }

    /** The longest record that both logs accept. */
    public int maxRecordBytes() {
        return Math.min(log.config().maxRecordBytes(), transientLog.config().maxRecordBytes());
    }
}
