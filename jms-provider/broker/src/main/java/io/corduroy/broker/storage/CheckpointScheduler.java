package io.corduroy.broker.storage;

import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.PartitionSettings;
import io.corduroy.broker.port.ReplicaView;
import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateSnapshot;
import io.corduroy.log.Admission;
import io.corduroy.log.CheckpointState;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts a checkpoint when the log has grown enough to slow a restart, when lanes must be paged out, after a repair, or when it frees
 * disk space: a dead segment is deleted only after two checkpoints.
 */
final class CheckpointScheduler {
    /** A large state is written less often, so that checkpoints never dominate disk writes. */
    private static final int GROWTH_PER_STATE = 4;
    /** Under steady traffic, two checkpoint distances of dead segments are always waiting. */
    private static final int DISTANCES_OF_DEAD_SEGMENTS = 4;

    /** Pageable state grows by this part of the heap share before a checkpoint begins, and by as much while it runs. */
    private static final int PAGING_PART = 64;

    /** How long dead segments wait for a checkpoint in a log with a compacted stream, whose size on disk is promised. */
    private static final long DEAD_SEGMENTS_WAIT_MS = 15_000;

    private static final long PAUSE_AFTER_FAILURE_MS = 5_000;

    private final PartitionSettings config;
    private final PartitionLog log;
    private final PartitionState state;
    private final PartitionEffects shell;
    private final ReplicaView replication;
    private final HeapFootprint footprint;
    private long pagingStepBytes;
    private @Nullable StateSnapshot running;
    private long lastStateBytes;
    private long excessBytesAtBegin;
    private boolean failedBefore;
    private long lastEndedMs;
    private long notBeforeMs = Long.MIN_VALUE;

    // The audit's findings and the cluster level when the last checkpoint began
    private long savedFindings;
    private int savedLevel;

    CheckpointScheduler(
            PartitionSettings config,
            PartitionLog log,
            PartitionState state,
            PartitionEffects shell,
            ReplicaView replication) {
        this.config = config;
        this.log = log;
        this.state = state;
        this.shell = shell;
        this.replication = replication;
        this.footprint = new HeapFootprint(state);
        resize(config.memoryBytes());
    }

    void resize(long memoryBytes) {
        pagingStepBytes = memoryBytes / PAGING_PART;
    }

    /** Begins a checkpoint if one is due. */
    void consider(long nowMs, boolean needsSpace) {
        if (running == null && mayBegin(nowMs) && isWorthwhile(nowMs, needsSpace)) {
            begin();
        }
    }

    /** Begins a checkpoint if memory cannot wait for the next round of maintenance; cheap enough for every turn. */
    void considerPaging(long nowMs) {
        boolean needed = footprint.pageableDelayedBytes() > pagingStepBytes
                || (state.laneMemory().wantsCheckpoint() && excessBytes() > pagingStepBytes);
        if (needed && mayBegin(nowMs) && log.appliedPosition() > log.checkpointPosition()) {
            begin();
        }
    }

    /** A snapshot would release all leftovers in one turn. */
    private boolean mayBegin(long nowMs) {
        return nowMs >= notBeforeMs && !state.hasLeftovers();
    }

    /** Whether pageable state grows faster than checkpoints write it. */
    boolean isPagingBehind() {
        return running != null && excessBytes() - excessBytesAtBegin > pagingStepBytes;
    }

    /** Heap that the next checkpoint would free. */
    private long excessBytes() {
        return footprint.pageableDelayedBytes()
                + Math.max(
                        0, state.laneMemory().usedBytes() - state.laneMemory().allowedBytes());
    }

    /** Each start repeats a repair until a checkpoint has it, and some until that checkpoint has a higher level. */
    private boolean hasUnsavedRepair() {
        long findings = state.audit().findingCount();
        return findings > 0 && (failedBefore || findings != savedFindings || state.level() != savedLevel);
    }

    private boolean isWorthwhile(long nowMs, boolean needsSpace) {
        long grown = log.appliedPosition() - log.checkpointPosition();
        long distance = Math.max(config.checkpointBytes(), GROWTH_PER_STATE * lastStateBytes);
        if (grown >= distance
                || hasUnsavedRepair()
                || (grown > 0 && state.laneMemory().wantsCheckpoint())) {
            return true;
        }
        long dead = log.deadBytesAwaitingCheckpoints();
        return dead > 0
                && (needsSpace
                        || (shell.isSpaceScarce() && dead >= GROWTH_PER_STATE * lastStateBytes)
                        || dead >= DISTANCES_OF_DEAD_SEGMENTS * distance
                        || (nowMs - lastEndedMs >= DEAD_SEGMENTS_WAIT_MS && hasCompactedStream()));
    }

    private boolean hasCompactedStream() {
        boolean[] found = {false};
        state.retention()
                .destinations()
                .forEach(each -> found[0] |= each.settings().compacts());
        return found[0];
    }

    /** Begins a checkpoint of the applied state, unless one is running. */
    void begin() {
        if (running != null) {
            return;
        }
        StateSnapshot snapshot = state.checkpoint(!failedBefore
                && log.admission() == Admission.OPEN
                && !log.space().isShort());
        if (log.beginCheckpoint(withHistory(snapshot))) {
            running = snapshot;
            savedFindings = state.audit().findingCount();
            savedLevel = state.level();
            excessBytesAtBegin = excessBytes();
            submitIfWritten();
        }
    }

    /** A leader's state can be ahead of its files. Its checkpoint then waits for them, while the partition goes on. */
    void submitIfWritten() {
        CheckpointTask task = log.takeCheckpoint();
        if (task != null) {
            shell.submitCheckpoint(task);
        }
    }

    private CheckpointState withHistory(StateSnapshot snapshot) {
        long first = log.segments().stream()
                .mapToLong(SegmentInfo::basePosition)
                .findFirst()
                .orElse(0);
        Optional<ByteBuffer> history = replication.history(log.appliedPosition(), first);
        return history.isEmpty()
                ? snapshot
                : new CheckpointState() {
                    @Override
                    public List<Long> references() {
                        return snapshot.references();
                    }

                    @Override
                    public void writeTo(Sink sink) throws IOException {
                        sink.write(history.get().duplicate());
                        snapshot.writeTo(sink);
                    }
                };
    }

    void onEnded(CheckpointTask.Result result, long nowMs) {
        StateSnapshot written = running;
        running = null;
        lastEndedMs = nowMs;
        log.onCheckpointed(result);
        failedBefore = result.failure().isPresent();
        if (failedBefore) {
            notBeforeMs = nowMs + PAUSE_AFTER_FAILURE_MS;
        } else if (written != null) {
            lastStateBytes = written.writtenBytes();
            state.onCheckpointed(written);
        }
    }
}
