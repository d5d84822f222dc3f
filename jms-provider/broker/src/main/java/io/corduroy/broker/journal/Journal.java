package io.corduroy.broker.journal;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.port.Effects;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.port.ReplicaView;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.record.RelocatedRecord;
import io.corduroy.broker.record.StreamSettings;
import io.corduroy.broker.state.Destination;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.log.Admission;
import io.corduroy.log.Durability;
import io.corduroy.log.LogFullException;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSetting;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.LaneRange;
import io.corduroy.protocol.ShareLayout;
import io.corduroy.protocol.frame.ClientFrame.Send;
import io.corduroy.protocol.frame.ClientFrame.SendPiece;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The way of a decision: into the open batch, and when its batch is committed into the state, in order. */
public final class Journal {
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    /** So much is written at once, whether somebody waits or not. */
    private static final int PATIENT_BYTES = 256 << 10;

    public final RecordWriter write = new RecordWriter(this::level);
    private final PartitionLog log;
    private final PartitionLog transientLog;
    private final PartitionState state;
    private final PartitionSettings config;
    private final Effects shell;
    private int unappliedLayouts;
    private final PendingResponses completions = new PendingResponses();
    private final List<Runnable> afterTransient = new ArrayList<>();
    private final OverflowBuffer overflow;
    private final ReplicaView replication;
    private final LingerPolicy patience = new LingerPolicy();
    private long nowMs;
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
            Effects shell) {
        this.shell = shell;
        this.log = log;
        this.transientLog = transientLog;
        this.state = state;
        this.config = config;
        this.replication = replication;
        this.overflow = new OverflowBuffer(log);
    }

    public void setNow(long newNowMs) {
        nowMs = newNowMs;
    }

    public long nowMs() {
        return nowMs;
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

    private void requireLevel(ByteBuffer record) {
        int type = record.get(record.position());
        if (ClusterLevel.ofRecord(type) > level()) {
            throw new IllegalStateException(ClusterLevel.required("record type " + type, ClusterLevel.ofRecord(type)));
        }
    }

    /** Appends a record that {@link #write} made; on a full log it waits, and then the partition {@link #isStuck}. */
    public void append(ByteBuffer record) {
        appendPatiently(record);
        patience.hurry();
    }

    /** Appends a record that nobody waits for: it goes to the disk with the next one that somebody waits for, or a little later. */
    public void appendPatiently(ByteBuffer record) {
        requireLevel(record);
        overflow.append(nowMs, record, config.durability());
        appendedRecords++;
        patience.begin(nowMs);
    }

    /** Appends a record about what waits at a destination, as durably as its settings say. */
    public void append(ByteBuffer record, Destination destination) {
        appendPatiently(record, destination);
        patience.hurry();
    }

    /** Appends a record about what waits at a destination that nobody waits for. */
    public void appendPatiently(ByteBuffer record, Destination destination) {
        requireLevel(record);
        overflow.append(nowMs, record, durabilityOf(destination));
        appendedRecords++;
        patience.begin(nowMs);
    }

    /** Appends the record for some ranges, or several records in their order if one cannot hold them all. */
    public void append(List<LaneRange> ranges, Function<List<LaneRange>, ByteBuffer> record) {
        split(ranges, record, this::append);
    }

    /** The same for a record about a destination, which does not hurry the flush. */
    public void appendPatiently(
            List<LaneRange> ranges, Function<List<LaneRange>, ByteBuffer> record, Destination destination) {
        split(ranges, record, each -> appendPatiently(each, destination));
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

    private Durability durabilityOf(Destination destination) {
        return switch (destination.settings().durability()) {
            case NODE -> config.durability();
            case FSYNC -> Durability.FORCED;
            case REPLICATED, OS -> Durability.WRITTEN;
        };
    }

    /**
     * Creates a destination with the node's settings for new ones, but for those given.
     *
     * @param owner the client of a temporary one, else 0
     */
    public void createDestination(DestinationName name, long owner, Map<String, String> given) {
        Map<String, String> settings =
                config.newDestinations().apply(name).differencesFrom(DestinationSettings.DEFAULTS);
        settings.putAll(given);
        StreamSettings.complete(name, settings, level());

        if (level() < ClusterLevel.L2 && "true".equals(settings.remove(DestinationSetting.PAUSED.key()))) {
            LOG.warn("{} is created unpaused: {}", name, ClusterLevel.required("pausing", ClusterLevel.L2));
        }
        append(write.destinationCreated(name, owner, withoutNewer(name, withLayout(name, settings))));
        if (!ShareLayout.textIn(settings).isEmpty()) {
            unappliedLayouts++;
            onceApplied(() -> unappliedLayouts--);
        }
    }

    /** Removes the configured settings of a new destination that the cluster level does not know, with a warning. */
    public Map<String, String> withoutNewer(DestinationName name, Map<String, String> settings) {
        ClusterLevel.removeNewerDefaults(settings, level());
        for (String key : List.copyOf(settings.keySet())) {
            if (ClusterLevel.ofSetting(key) > level()) {
                settings.remove(key);
                LOG.warn(
                        "{} is created without {}: {}",
                        name,
                        key,
                        ClusterLevel.required("it", ClusterLevel.ofSetting(key)));
            }
        }
        return settings;
    }

    /** Puts the layout of a new destination into its settings, and returns them. */
    public Map<String, String> withLayout(DestinationName name, Map<String, String> settings) {
        NewLayouts.resolve(name, settings, level(), shell, newLayoutId());
        return settings;
    }

    /** Differs from the ID of every earlier destination of the same name. */
    public String newLayoutId() {
        return Long.toHexString((nowMs << 20) + (state.epoch() << 10) + appendedRecords);
    }

    /** The settings that the configuration gives to a new destination. */
    public DestinationSettings configured(DestinationName name) {
        return config.newDestinations().apply(name);
    }

    /** Whether a destination that is missing now may have an explicit layout when the next record is applied. */
    public boolean mayGetLayout(DestinationName name) {
        return unappliedLayouts > 0 || !configured(name).layout().isEmpty();
    }

    /** Creates this partition's share of a queue that is spread, with the settings that the queue has at its home. */
    public void createShare(DestinationName name, DestinationSettings ofHome) throws InvalidArgumentException {
        if (ofHome.paused() && level() < ClusterLevel.L2) {
            throw new InvalidArgumentException(ClusterLevel.required("pausing", ClusterLevel.L2));
        }
        if ((ofHome.stream() || !ofHome.layout().isEmpty()) && level() < ClusterLevel.L2) {
            throw new InvalidArgumentException(ClusterLevel.required("a layout", ClusterLevel.L2));
        }
        Map<String, String> settings = ofHome.differencesFrom(DestinationSettings.DEFAULTS);
        Optional<String> problem = ClusterLevel.problemOf(settings, level());
        if (problem.isPresent()) {
            throw new InvalidArgumentException(problem.get());
        }
        append(write.destinationCreated(name, 0, settings));
    }

    /**
     * Appends a message to the partition's log, its bytes copied once.
     *
     * @throws LogFullException if there is no room for it
     */
    public void appendMessage(
            Send send, long transaction, boolean repeated, boolean hasDuplicateId, Destination destination) {
        appendMessage(log, send, transaction, repeated, hasDuplicateId, durabilityOf(destination));
        appendedRecords++;
        if (transaction == 0) {
            patience.hurry();
        } else {
            patience.begin(nowMs); // its commit will be waited for
        }
    }

    /**
     * Ensures that the next records share one log batch, and returns its base timestamp.
     *
     * @throws LogFullException if there is no room for them
     */
    public long reserve(int recordCount, int totalBytes) {
        requireNotStuck(log);
        return log.reserve(nowMs, recordCount, totalBytes);
    }

    /** Appends a further record after {@link #reserve}. The first record sets the durability of their batch. */
    public void appendReserved(ByteBuffer head, ByteBuffer body) {
        log.append(nowMs, head, body, Durability.WRITTEN);
        appendedRecords++;
    }

    /** How many records this epoch's leader has appended. */
    public long appendedRecords() {
        return appendedRecords;
    }

    /** The position after the last appended record. */
    public long endPosition() {
        return log.endPosition();
    }

    /** Appends a message to the transient log: it is applied at the end of this turn. */
    public void appendTransientMessage(Send send, long transaction, boolean repeated, boolean hasDuplicateId) {
        appendMessage(transientLog, send, transaction, repeated, hasDuplicateId, Durability.WRITTEN);
    }

    private void appendMessage(
            PartitionLog to,
            Send send,
            long transaction,
            boolean repeated,
            boolean hasDuplicateId,
            Durability durability) {
        requireNotStuck(to);
        int bound = MessageRecord.headBound(send) + send.message().remaining();
        long base = to.baseTimestampFor(nowMs, bound);
        ByteBuffer head = write.messageHead(send, transaction, repeated, hasDuplicateId, base);
        to.append(nowMs, head, send.message(), durability);
    }

    /** A message would pass those who wait, and one of them may have begun its transaction. */
    private void requireNotStuck(PartitionLog to) {
        if (to == log && isStuck()) {
            throw new IllegalStateException("a message is appended while decisions wait for space");
        }
    }

    /**
     * Appends a piece to the log that its message will be in, its bytes copied once.
     *
     * @throws LogFullException if there is no room for it
     */
    public void appendPiece(SendPiece piece) {
        requireNotStuck(piece.persistent() ? log : transientLog);
        ByteBuffer head = write.pieceHead(piece.producer(), piece.sequence(), piece.piece());
        if (piece.persistent()) {
            log.append(nowMs, head, piece.bytes(), config.durability());
            appendedRecords++;
            patience.hurry();
        } else {
            transientLog.append(nowMs, head, piece.bytes(), Durability.WRITTEN);
        }
    }

    /** The pieces of a send that will not come go. */
    public void appendPiecesDropped(boolean persistent, long producer, long sequence) {
        ByteBuffer record = write.piecesDropped(producer, sequence);
        if (persistent) {
            append(record);
        } else {
            transientLog.append(nowMs, record, Durability.WRITTEN);
        }
    }

    /** Appends again what somebody needs, with a new address: a message as it stood, timestamps relative to a base. */
    public void appendRelocated(
            LogKind name, int holder, long owner, int part, long item, ByteBuffer record, long baseTimestampMs) {
        PartitionLog to = name == LogKind.DURABLE ? log : transientLog;
        requireNotStuck(to);
        long base = to.baseTimestampFor(nowMs, RelocatedRecord.MAX_HEAD_BYTES + record.remaining());
        ByteBuffer head = write.relocatedHead(holder, owner, part, item, baseTimestampMs - base);
        if (name == LogKind.DURABLE) {
            to.append(nowMs, head, record, config.durability());
            appendedRecords++;
            patience.begin(nowMs);
        } else {
            to.append(nowMs, head, record, Durability.WRITTEN);
        }
    }

    /** Runs an action when everything appended so far is applied, which may be at once. */
    public void whenApplied(Runnable action) {
        onceApplied(action);
        hurry();
    }

    /** Runs an action when everything appended so far is applied, which may be at once; nobody waits for it. */
    public void onceApplied(Runnable action) {
        if (isAllApplied()) {
            action.run();
        } else {
            completions.add(appendedRecords, action);
        }
    }

    /** Answers Done when everything appended so far is applied. */
    public void doneWhenApplied(AttachedClient.LinkSide link, long requestId) {
        doneOnceApplied(link, requestId);
        hurry();
    }

    /** Answers Done when everything appended so far is applied; nobody waits for it. */
    public void doneOnceApplied(AttachedClient.LinkSide link, long requestId) {
        if (isAllApplied()) {
            link.done(requestId);
        } else {
            completions.addDone(appendedRecords, link, requestId);
        }
    }

    // Flushing

    /** Somebody waits for what was appended so far. */
    public void hurry() {
        if (!isAllApplied()) {
            patience.hurry();
        }
    }

    /** Whether what was appended should go to the disk now. */
    public boolean isFlushDue() {
        return patience.isOver(nowMs) || log.endPosition() - log.writtenPosition() > PATIENT_BYTES;
    }

    /** When it will, if nothing happens until then; {@link Long#MAX_VALUE} if nothing waits or it should now. */
    public long flushDueMs() {
        return patience.dueMs(nowMs);
    }

    /** The durable log's open batch is on its way to the disk, whole or in part. */
    public void onFlushTaken(long endPosition) {
        if (endPosition >= log.endPosition()) {
            patience.end();
        }
    }

    /** Applies what is committed; {@link #answer} is next, once senders have been told. */
    public void applyCommitted() {
        long commit = Math.min(replication.commitPosition(), log.writtenPosition());
        long applied = log.appliedPosition();
        while (applied < commit) {
            RecordBatch batch = log.cached(applied);
            if (batch == null) {
                throw new IllegalStateException("the committed batch at position " + applied + " is not in memory");
            }
            state.apply(batch);
            appliedRecords += PartitionState.isOfReplicas(batch) ? 0 : batch.recordCount();
            applied = batch.endPosition();
        }
        log.onApplied(applied);
        if (isAllApplied()) {
            patience.end(); // also of those who began to wait during the flush
        }
    }

    /** Answers those who waited for what is applied. */
    public void answer() {
        completions.run(appliedRecords);
    }

    /** Applies what came to the transient log. */
    public void applyTransient() {
        transientLog.sealForRead();
        long applied = transientLog.appliedPosition();
        long end = transientLog.sealedPosition();
        while (applied < end) {
            RecordBatch batch = transientLog.cached(applied);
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

    /** Runs an action when what is in the transient log is applied, at the end of this turn at the latest. */
    public void onceTransientApplied(Runnable action) {
        afterTransient.add(action);
    }

    /** Whether the disk takes nothing more but what frees space. */
    public boolean isFull(LogKind name) {
        return (name == LogKind.DURABLE ? log : transientLog).admission() == Admission.RESERVE_ONLY;
    }

    /** Whether the disk is full, half of the reserve is used up, and no segment is about to be deleted. */
    public boolean isReserveLow() {
        return isFull(LogKind.DURABLE)
                && log.preparedBytes() < log.config().reserveBytes() / 2
                && log.deadBytesAwaitingCheckpoints() == 0;
    }

    /** Whether something decided waits for space: nothing more should be decided until {@link #goOn} has found some. */
    public boolean isStuck() {
        return !overflow.isEmpty();
    }

    /** There may be space again. */
    public void goOn() {
        if (isStuck()) {
            overflow.drain(nowMs);
            patience.hurry(); // whoever waits has waited since before, and said so when there was nothing to flush
        }
    }

    /** Whether everything appended so far is applied. */
    public boolean isAllApplied() {
        return appendedRecords == appliedRecords;
    }

    /** Bytes that are appended and not yet applied. */
    public long pendingBytes() {
        return log.endPosition() - log.appliedPosition() + overflow.bytes();
    }

    public void drop() {
        completions.drop();
    }

    /** The longest record that both logs accept. */
    public int maxRecordBytes() {
        return Math.min(log.config().maxRecordBytes(), transientLog.config().maxRecordBytes());
    }
}
