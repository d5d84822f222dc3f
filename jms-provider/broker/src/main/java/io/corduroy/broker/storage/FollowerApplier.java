package io.corduroy.broker.storage;

import io.corduroy.broker.port.LogKind;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.port.ReplicaView;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.RecordBatch;

/** Applies committed batches on a follower, so that it can become leader at any time. It appends nothing. */
public final class FollowerApplier {

    private final PartitionLog log;
    private final PartitionState state;
    private final ReplicaView replication;
    private final LogMaintenance maintenance;
    private final PartitionEffects shell;
    private boolean reading;

    public FollowerApplier(
            PartitionLog log,
            PartitionState state,
            ReplicaView replication,
            LogMaintenance maintenance,
            PartitionEffects shell) {
        this.log = log;
        this.state = state;
        this.replication = replication;
        this.maintenance = maintenance;
        this.shell = shell;
    }

    /**
     * Applies a slice of the batches that are committed and written locally. It waits while paging is behind, as the leader
     * did when it wrote them: a few short records can change more index pages than the heap holds. It also waits until
     * the leftovers are released, because a later record may need that done.
     */
    public void run() {
        long commit = Math.min(replication.commitPosition(), log.writtenPosition());
        long lastVisit = state.visits() + state.tuning().get(Threshold.VISITS_PER_TURN);
        for (int i = 0;
                i < state.tuning().get(Threshold.APPLIED_BATCHES_PER_TURN)
                        && state.visits() < lastVisit
                        && log.appliedPosition() < commit
                        && !reading;
                i++) {
            if (state.hasLeftovers()) {
                return; // each of their slices starts another turn
            }
            if (maintenance.mustWaitForPaging()) {
                return; // the end of the checkpoint starts another turn
            }
            RecordBatch batch = log.reader().cached(log.appliedPosition());
            if (batch == null) { // written before the restart, or evicted
                reading = true;
                shell.submitRead(
                        LogKind.DURABLE,
                        log.reader().read(log.appliedPosition(), state.tuning().get(Threshold.LOG_BYTES_PER_STEP)));
            } else {
                state.apply(batch);
                log.onApplied(batch);
                state.laneMemory().trim();
            }
        }
        if (log.appliedPosition() < commit && !reading) {
            shell.continueSoon();
        }
    }

    /** A read has ended; it may be another requester's. */
    public void onRead(long position) {
        reading &= position != log.appliedPosition();
    }
}
