package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Fsyncs a large file in steps while it is written. A device serves fsyncs roughly in order, so a sender's small fsync
 * waits for the step before it: on a fast disk 17 ms for a large step, and under 1 ms for a small one. Small steps make the
 * file much slower to write on a slow disk, so they are only for work that nothing waits for.
 */
final class IncrementalFsync {
    /** Bytes of background writes per fsync. */
    static final int STEP_BYTES = 8 << 20;

    static final int SMALL_STEP_BYTES = 256 << 10;

    private final LogFile file;
    private final BooleanSupplier isUrgent;
    private final int stepBytes;
    private long unsyncedBytes;

    IncrementalFsync(LogFile file, int stepBytes) {
        this(file, () -> true, stepBytes);
    }

    /** Takes small steps while the work is not urgent. */
    IncrementalFsync(LogFile file, BooleanSupplier isUrgent) {
        this(file, isUrgent, STEP_BYTES);
    }

    private IncrementalFsync(LogFile file, BooleanSupplier isUrgent, int stepBytes) {
        this.stepBytes = stepBytes;
        this.file = file;
        this.isUrgent = isUrgent;
    }

    /** Counts written bytes and fsyncs when they complete a step. */
    void onWritten(long bytes) throws IOException {
        unsyncedBytes += bytes;
        if (unsyncedBytes >= (isUrgent.getAsBoolean() ? stepBytes : SMALL_STEP_BYTES)) {
            unsyncedBytes = 0;
            file.fsync();
        }
    }
}
