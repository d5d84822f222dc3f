package io.corduroy.broker.storage;

import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateReader;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.SegmentInfo;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;

/** Rebuilds the state from the newest checkpoint and the log after it. */
public record StateRecovery(int partition, PartitionLog log, PartitionState state) {

    /**
     * Reads the checkpoint and replays the log.
     *
     * @param opened the log
     * @throws IOException if it cannot be read
     */
    public void run(OpenedLog opened) throws IOException {
        restore(opened, entry -> {});
        opened.replay(batch -> {
            state.apply(batch);
            state.releaseAllLeftovers();
            state.laneMemory().trim();
        });
    }

    /**
     * Reads the checkpoint only.
     *
     * @param replicas receives the entry that belongs to {@code ReplicationStatus}
     */
    public void restore(OpenedLog opened, Consumer<ByteBuffer> replicas) throws IOException {
        restore(opened, replicas, false);
    }

    /** The same; with {@code auditsAll} it checks every page. */
    void restore(OpenedLog opened, Consumer<ByteBuffer> replicas, boolean auditsAll) throws IOException {
        StateReader reader = new StateReader(state);
        opened.restore(entry -> {
            if (entry.hasRemaining() && entry.get(entry.position()) == 0) {
                replicas.accept(entry);
            } else {
                reader.accept(entry);
            }
        });
        if (opened.hasCheckpoint()) {
            if (!reader.hasEnded()) {
                throw new IllegalStateException("the checkpoint of partition " + partition + " ends too early");
            }
            forgetTransientNeeds();
            state.audit().onRestored(log, auditsAll);
        }
    }

    /** The segment that a position is in. */
    private static int indexOf(List<SegmentInfo> segments, long position) {
        int low = 0;
        int high = segments.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (segments.get(middle).basePosition() <= position) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Releases the records that only non-durable subscriptions needed at the time of the checkpoint. */
    private void forgetTransientNeeds() {
        List<SegmentInfo> segments = log.segments();
        long[] needed = new long[segments.size()];
        state.holders().visitNeeds((lowest, highest, count) -> {
            int segment = indexOf(segments, lowest);
            if (segment != indexOf(segments, highest)) {
                return false;
            }
            needed[segment] += count;
            return true;
        });
        for (int i = 0; i < needed.length; i++) {
            SegmentInfo segment = segments.get(i);
            if (segment.liveRecords() < needed[i]) {
                throw new IllegalStateException("segment " + segment.basePosition() + " of partition " + partition
                        + " counts " + segment.liveRecords() + " live records, but " + needed[i] + " are needed");
            }
            for (long surplus = segment.liveRecords() - needed[i]; surplus > 0; surplus--) {
                log.live().remove(segment.basePosition());
            }
        }
    }
}
