package io.corduroy.broker.storage;

import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.MirrorState;
import io.corduroy.log.PartitionLog;

/**
 * Keeps the log that mirrors have not copied yet, on every replica. A mirror that is too far behind, or that lacks a
 * deleted part, has to copy the whole log again, so nothing is kept for it.
 */
public record MirrorRetention(PartitionLog log, MirrorState mirrors, PartitionEffects shell) {
    /** Positions matter only by the segment. Recording each would also give an idle mirror something new to copy. */
    private static final int RECORDS_PER_SEGMENT = 4;

    private static final long MIN_STEP_BYTES = 4 << 10;

    /** Whether a mirror at a position can continue. It reads its last batch again, to compare the two logs. */
    public static boolean canContinue(PartitionLog log, long position) {
        return position > 0 && log.reader().hasAllFrom(position - 1);
    }

    /** Whether a position differs enough from the recorded one. */
    public static boolean isWorthRecording(PartitionLog log, MirrorState mirrors, long mirror, long position) {
        Long recorded = mirrors.positions().get(mirror);
        return recorded == null
                || MirrorContacts.isForgotten(recorded)
                || position < recorded
                || position - recorded >= Math.max(MIN_STEP_BYTES, log.config().segmentBytes() / RECORDS_PER_SEGMENT);
    }

    /** Call before segments are deleted. */
    void update() {
        long keptFrom = Long.MAX_VALUE;
        for (long position : mirrors.positions().values()) {
            if (log.endPosition() - position < shell.mirrorKeepBytes() && canContinue(log, position)) {
                keptFrom = Math.min(keptFrom, position - 1);
            }
        }
        log.keepForMirror(keptFrom);
    }
}
