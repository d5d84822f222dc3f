package io.corduroy.broker.storage;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateMismatch;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * Compares all values that the newest checkpoint of a stopped log stores twice. It changes no file, and blocks on the
 * disk.
 */
public final class CheckpointCheck {
    private static final int ENTRIES_PER_CHUNK = 4_096;

    private CheckpointCheck() {}

    /** Reports each mismatch. A checkpoint that cannot be restored is one too. */
    public static void run(int partition, Storage directory, Consumer<StateMismatch> found) throws IOException {
        OpenedLog opened = PartitionLog.open(new UnchangedStorage(directory), LogConfig.durable());
        PartitionLog log = opened.log();
        try {
            LiveRecordCounter live = new LogLiveness(log);
            PartitionState state =
                    new PartitionState(live, live, new LaneMemory(0, ENTRIES_PER_CHUNK, Tuning.DEFAULTS, log::read));
            state.audit().reportTo(found);
            new StateRecovery(partition, log, state).restore(opened, entry -> {}, true);
        } catch (IllegalStateException | UncheckedIOException e) {
            found.accept(new StateMismatch(
                    StateMismatch.Kind.MISMATCH, String.valueOf(e.getMessage()), "a state that can be restored"));
        } finally {
            log.close();
        }
    }
}
