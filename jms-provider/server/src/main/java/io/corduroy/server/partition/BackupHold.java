package io.corduroy.server.partition;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Holds back a partition's output until the ends of all logs are taken, for a backup or a mirror. The partition keeps
 * running, but a receiver of its output could act on another partition, whose copy would then contain an effect without
 * its cause. Owned by the partition's loop.
 */
final class BackupHold {

    private static final int MAX_HOLD_MS = 200;

    private final int partition;
    private final EngineTurns turns;
    private final Queue<Runnable> output = new ArrayDeque<>();
    private @Nullable Long heldFor;

    BackupHold(int partition, EngineTurns turns) {
        this.partition = partition;
        this.turns = turns;
    }

    /** Holds back output until {@link #end} or the timeout. */
    void begin(long cut) throws IOException {
        if (!turns.isConfirmedLeader() || isOn()) {
            throw new IOException("partition " + partition
                    + " is offline on this node, has another leader, or is part of another backup");
        }
        heldFor = cut;
        turns.loop.schedule(MAX_HOLD_MS, () -> end(cut));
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
    boolean end(long cut) {
        if (heldFor == null || heldFor != cut) {
            return false;
        }
        cancel();
        return turns.isConfirmedLeader();
    }

    /** Sends the held output, so that the cut has to be taken again. */
    void cancel() {
        heldFor = null;
        while (!output.isEmpty()) {
            output.remove().run();
        }
    }
}
