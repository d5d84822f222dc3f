package io.corduroy.server.partition;

import io.corduroy.log.LogCopy;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Pins a partition's log for a backup, and holds back the partition's output until all logs are pinned. The partition
 * keeps running, but a receiver of its output could act on another partition, whose copy would then contain an effect
 * without its cause. Owned by the partition's loop.
 */
final class BackupHold {
    private static final int MAX_HOLD_MS = 200;

    private final int partition;
    private final EngineTurns turns;
    private final Queue<Runnable> output = new ArrayDeque<>();
    private @Nullable LogCopy heldFor;

    BackupHold(int partition, EngineTurns turns) {
        this.partition = partition;
        this.turns = turns;
    }

    /** Pins the log, and holds back output until {@link #end} or the timeout. */
    LogCopy begin() throws IOException {
        LogCopy copy = turns.log == null || !turns.isConfirmedLeader() || isOn() ? null : turns.log.copy();
        if (copy == null) {
            throw new IOException("partition " + partition
                    + " is offline on this node, has another leader, or has too many backups in progress");
        }
        heldFor = copy;
        turns.loop.schedule(MAX_HOLD_MS, () -> end(copy));
        return copy;
    }

    boolean isOn() {
        return heldFor != null;
    }

    /** Runs an output action, after the hold if it is on. */
    void emit(Runnable action) {
        if (isOn()) {
            output.add(action);
        } else {
            action.run();
        }
    }

    /** Sends the held output. Returns whether the hold lasted until now and this node is still the leader. */
    boolean end(LogCopy copy) {
        if (heldFor != copy) {
            return false;
        }
        cancel();
        return turns.isConfirmedLeader();
    }

    /** Sends the held output, so that the backup has to try again. */
    void cancel() {
        heldFor = null;
        while (!output.isEmpty()) {
            output.remove().run();
        }
    }

    /** Unpins a completed or abandoned copy. */
    void release(LogCopy copy) {
        end(copy);
        if (turns.log != null) {
            turns.log.release(copy);
        }
    }
}
