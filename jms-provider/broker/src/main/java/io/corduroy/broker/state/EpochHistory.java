package io.corduroy.broker.state;

import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.checkpoint.ItemType;
import io.corduroy.broker.state.checkpoint.ItemWriter;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.value.LogPoint;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * When and where the latest epochs of the log started, to tell whether the log still has what a client has seen of it. An older
 * checkpoint has no such list, so the state hash omits it and applying a record never reads it.
 */
public final class EpochHistory {
    private final int capacity;

    /** By epoch, with the position of its first batch. */
    private final NavigableMap<Long, LogPoint> starts = new TreeMap<>();

    private LogPoint latest = LogPoint.NONE;

    EpochHistory(Tuning tuning) {
        capacity = tuning.get(Threshold.REMEMBERED_EPOCHS);
    }

    void onStarted(long epoch, long startedMs, long position) {
        latest = new LogPoint(epoch, startedMs, position);
        starts.put(epoch, latest);
        if (starts.size() > capacity) {
            starts.pollFirstEntry();
        }
    }

    /** A position in the latest epoch. */
    public LogPoint at(long position) {
        return new LogPoint(latest.epoch(), latest.epochStartedMs(), position);
    }

    /**
     * Whether the log is known not to contain a point.
     *
     * @param endPosition where the latest epoch has got to
     */
    public boolean lacks(LogPoint point, long endPosition) {
        if (starts.isEmpty() || point.epoch() < starts.firstKey()) {
            return false;
        }
        LogPoint start = starts.get(point.epoch());
        Map.Entry<Long, LogPoint> next = starts.higherEntry(point.epoch());
        return start == null
                || start.epochStartedMs() != point.epochStartedMs()
                || point.position()
                        > (next == null ? endPosition : next.getValue().position());
    }

    void write(ItemWriter items) {
        for (LogPoint start : starts.values()) {
            items.begin(ItemType.EPOCH, 0);
            Varints.put(items.out, start.epoch());
            Varints.putZigzag(items.out, start.epochStartedMs());
            Varints.put(items.out, start.position());
        }
    }

    void read(ByteBuffer in) {
        onStarted(Varints.get(in), Varints.getZigzag(in), Varints.get(in));
    }
}
