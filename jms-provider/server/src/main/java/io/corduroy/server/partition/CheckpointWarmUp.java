package io.corduroy.server.partition;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.message.LiveRecordCounter;

/** Loads and links the code of a checkpoint, which the first one would otherwise do on its partition's loop, under load. */
public final class CheckpointWarmUp {
    private CheckpointWarmUp() {}

    /** Encodes an empty state on the calling thread, and writes no file. */
    public static void run() {
        LiveRecordCounter uncounted = new LiveRecordCounter() {
            @Override
            public void addLive(long batchPosition) {}

            @Override
            public void removeLive(long batchPosition) {}
        };
        long unused = new PartitionState(uncounted, uncounted, LaneMemory.unlimited()).stateHash();
    }
}
