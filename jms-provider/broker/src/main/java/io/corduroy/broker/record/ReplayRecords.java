package io.corduroy.broker.record;

import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Writes the records of rewinds and forks. The package comment describes their fields. */
public final class ReplayRecords {
    private ReplayRecords() {}

    /**
     * Starts a rewind or a fork. It covers each given lane up to the end that the lane has when the record is applied.
     *
     * @param target the queue that a fork fills, otherwise 0
     * @param from by lane, the first sequence; negative to leave the lane out
     */
    public static ByteBuffer started(int subscription, ReplayKind kind, int target, String selector, long[] from) {
        ByteBuffer out = begin(RecordType.REPLAY_STARTED, 5 + 2 * from.length, 3 * selector.length());
        Varints.put(out, subscription);
        Varints.put(out, kind.number());
        Varints.put(out, target);
        Varints.putString(out, selector);
        Varints.put(out, Arrays.stream(from).filter(sequence -> sequence >= 0).count());
        for (int lane = 0; lane < from.length; lane++) {
            if (from[lane] >= 0) {
                Varints.put(out, lane);
                Varints.put(out, from[lane]);
            }
        }
        return out.flip();
    }

    /** Moves the cursor of a lane to {@code next}, and replays the given messages below it. */
    public static ByteBuffer advanced(int subscription, ReplayKind kind, int lane, long next, List<LaneRange> ranges) {
        ByteBuffer out = begin(RecordType.REPLAY_ADVANCED, 5 + 3 * ranges.size(), 0);
        Varints.put(out, subscription);
        Varints.put(out, kind.number());
        Varints.put(out, ranges.size());
        for (LaneRange range : ranges) {
            Varints.put(out, range.lane());
            Varints.put(out, range.firstSequence());
            Varints.put(out, range.count());
        }
        Varints.put(out, lane);
        Varints.put(out, next);
        return out.flip();
    }

    /**
     * Creates a durable subscription that starts with a retained message.
     *
     * @param created the result of {@link RecordWriter#subscriptionCreated}
     */
    public static ByteBuffer subscriptionCreatedAt(int lane, long fromSequence, ByteBuffer created) {
        ByteBuffer out = begin(RecordType.SUBSCRIPTION_CREATED_AT, 2, created.remaining());
        Varints.put(out, lane);
        Varints.put(out, fromSequence);
        return out.put(created.slice().position(1)).flip();
    }

    private static ByteBuffer begin(int type, int numbers, int bytes) {
        return ByteBuffer.allocate(1 + numbers * Varints.MAX_BYTES + bytes).put((byte) type);
    }
}
