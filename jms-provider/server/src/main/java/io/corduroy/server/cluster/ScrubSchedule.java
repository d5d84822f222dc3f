package io.corduroy.server.cluster;

import io.corduroy.log.LogExtent;
import io.corduroy.log.LogRepair;
import io.corduroy.log.PartitionLog;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Chooses what to verify next in one replica: suspect files at once, everything else in throttled passes. */
final class ScrubSchedule {
    private static final long SUSPECT_STEP_BYTES = 16 << 20;

    private final ScrubBudget budget;
    private final Deque<LogExtent> pass = new ArrayDeque<>();
    private final Deque<LogExtent> suspects = new ArrayDeque<>();
    private long dueNs;

    /** One step; its outcome goes to {@link #onDone} before the next one is taken. */
    record Step(LogExtent extent, long maxBytes, boolean urgent) {}

    ScrubSchedule(ScrubBudget budget, long nowNs) {
        this.budget = budget;
        dueNs = nowNs;
    }

    /** Verifies a file soon, from a batch on or, with 0, from its start. */
    void suspect(PartitionLog log, String file, long fromPosition) {
        if (suspects.stream().noneMatch(extent -> extent.file().equals(file))) {
            log.extents().stream()
                    .filter(extent -> extent.file().equals(file) && fromPosition < extent.endPosition())
                    .forEach(extent -> suspects.add(
                            new LogExtent(file, Math.max(fromPosition, extent.startPosition()), extent.endPosition())));
        }
    }

    Optional<Step> next(PartitionLog log, long nowNs) {
        if (!suspects.isEmpty()) {
            return Optional.of(new Step(suspects.remove(), SUSPECT_STEP_BYTES, true));
        }
        if (!budget.isEnabled() || nowNs - dueNs < 0) {
            return Optional.empty();
        }
        if (pass.isEmpty()) {
            pass.addAll(log.extents());
        }
        return Optional.ofNullable(pass.poll()).map(extent -> new Step(extent, budget.stepBytes(), false));
    }

    void onDone(Step step, LogRepair.Verified verified, long nowNs) {
        LogExtent extent = step.extent();
        if (verified.nextPosition() < extent.endPosition()) {
            (step.urgent() ? suspects : pass)
                    .addFirst(new LogExtent(extent.file(), verified.nextPosition(), extent.endPosition()));
        }
        if (!step.urgent()) {
            dueNs = budget.spend(verified.readBytes(), nowNs) + (pass.isEmpty() ? budget.intervalNs() : 0);
        }
    }
}
