package io.corduroy.broker.compaction;

import io.corduroy.broker.collection.NumberMap;
import io.corduroy.broker.delivery.Dispatcher;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.journal.PartitionContext;
import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.limit.WarningRate;
import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionLogs;
import io.corduroy.broker.record.CompactionMark;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.Admission;
import io.corduroy.log.PartitionLog;
import io.corduroy.protocol.stream.Streams;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compacts the stream partitions of a log partition, one at a time and one step per turn. Only the removals and the mark
 * of a complete pass are replicated, so a new leader begins an interrupted pass again.
 */
public final class Compactor implements LeaderTask {
    private static final Logger LOG = LoggerFactory.getLogger(Compactor.class);

    private static final int INTERVAL_MS = 1_000;
    private static final int RETRY_MS = 20;
    /** Checking a compacted stream may read two index pages, so it counts as this many destinations. */
    private static final int STREAM_WORK = 16;
    /** A pass that ends without a result is repeated after this multiple of its duration. */
    private static final int BACKOFF_FACTOR = 10;

    private static final long MAX_BACKOFF_MS = 600_000;
    /** Room for a batch header and a record's fixed fields. */
    private static final int RECORD_BYTES = 256;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final WarningRate warnings = new WarningRate();
    /** By stream, the earliest time of its next pass. */
    private final NumberMap<Long> notBeforeMs = new NumberMap<>();

    private CompactionWorkspace workspace;
    private long[] destinations = {};
    private int visited;
    private long nextRoundMs;
    private @Nullable CompactionPass pass;
    private boolean marking;

    /** @param perStep about how many messages a step handles */
    public Compactor(PartitionContext context, PartitionLogs logs, Dispatcher dispatcher, int perStep) {
        this.partition = context.partition();
        this.state = context.state();
        this.journal = context.journal();
        workspace = new CompactionWorkspace(
                logs,
                journal,
                dispatcher,
                new CompactionRate(),
                context.config().readAheadBytes(),
                context.config().memoryBytes(),
                perStep);
    }

    /** Fits later passes to a new heap budget. */
    public void resize(long memoryBytes) {
        workspace = workspace.withMemory(memoryBytes);
    }

    @Override
    public boolean run(Conditions conditions) {
        if (marking || conditions.isPagingBehind() || journal.unapplied.isAltering() || journal.isWaitingForSpace()) {
            return false;
        }
        return pass == null ? findStream() : step(pass);
    }

    /** When to continue without any other event. An idle compactor relies on the partition's maintenance rounds. */
    @Override
    public long nextDueMs() {
        return pass == null ? Long.MAX_VALUE : journal.nowMs() + RETRY_MS;
    }

    private boolean findStream() {
        if (visited == destinations.length && !beginRound()) {
            return false;
        }
        for (int work = 0;
                work < state.tuning().get(Threshold.ITEMS_PER_STEP) && visited < destinations.length;
                work++) {
            Destination stream = state.destination(destinations[visited++]);
            Lane lane = stream == null || !stream.settings().compacts() ? null : stream.laneIfPresent(Streams.LANE);
            if (stream == null || lane == null || notBeforeMs.get(stream.id()) != null) {
                continue;
            }
            if (!state.replays().isPinned(stream) && PassSchedule.isDue(stream, lane, journal.wallClockMs())) {
                pass = new CompactionPass(workspace, stream, lane);
                return true;
            }
            work += STREAM_WORK;
        }
        return visited < destinations.length;
    }

    private boolean beginRound() {
        long nowMs = journal.nowMs();
        if (nowMs < nextRoundMs || state.retention().destinations().isEmpty()) {
            return false;
        }
        nextRoundMs = nowMs + INTERVAL_MS;
        for (long id : notBeforeMs.sortedKeys()) {
            Long dueMs = notBeforeMs.get(id);
            if (dueMs == null || dueMs <= nowMs) {
                notBeforeMs.remove(id);
            }
        }
        destinations = state.retention().destinations().sortedKeys();
        visited = 0;
        return true;
    }

    private boolean step(CompactionPass running) {
        if (running.isObsolete() || state.replays().isPinned(running.stream)) {
            return giveUp(running, false);
        }
        PartitionLog log = workspace.logs().durable();
        long roomBytes = log.admission() == Admission.BUSY ? 0 : journal.maxRecordBytes();
        if (journal.space.isInUse()) {
            roomBytes = Math.min(journal.maxRecordBytes(), journal.space.budgetBytes());
        }
        if (roomBytes < RECORD_BYTES + RemovalWriter.RANGE_BYTES) {
            return journal.isFull(LogKind.DURABLE) && giveUp(running, true);
        }
        if (!workspace.throttle().isOpen(journal.nowMs())) {
            return false;
        }
        return switch (running.step(roomBytes - RECORD_BYTES)) {
            case MORE -> true;
            case WAITING -> false;
            case DONE -> finish(running);
        };
    }

    private boolean finish(CompactionPass done) {
        Optional<CompactionMark> mark = done.result();
        if (mark.isEmpty()) {
            return giveUp(done, done.lackedSpace());
        }
        end(done);
        LOG.debug("compacted: partition={} stream={} result={}", partition, done.stream.name(), mark.get());
        journal.append(mark.get().encode(done.stream.id()));
        marking = true;
        journal.whenApplied(() -> marking = false);
        return false;
    }

    private boolean giveUp(CompactionPass failed, boolean diskIsFull) {
        end(failed);
        long nowMs = journal.nowMs();
        long waitMs = Math.max(PassSchedule.MIN_WAIT_MS, BACKOFF_FACTOR * (nowMs - failed.begunMs));
        notBeforeMs.put(failed.stream.id(), nowMs + Math.min(MAX_BACKOFF_MS, waitMs));
        if (diskIsFull && warnings.allows(failed.stream.id(), nowMs)) {
            LOG.warn(
                    "compaction needs disk space and will be tried again: partition={} stream={}",
                    partition,
                    failed.stream.name());
        }
        return true;
    }

    private void end(CompactionPass ended) {
        ended.release();
        pass = null;
    }
}
