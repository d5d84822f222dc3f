package io.corduroy.broker.journal;

import io.corduroy.log.Durability;
import io.corduroy.log.LogFullException;
import io.corduroy.log.PartitionLog;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds records while the log and its reserve are full. They are not committed, applied or confirmed before the log
 * accepts them, in order, so a crash may lose them. The partition accepts no new work meanwhile (decisions/0009), which
 * keeps the buffer small.
 */
final class OverflowBuffer {
    private static final Logger LOG = LoggerFactory.getLogger(OverflowBuffer.class);

    private final PartitionLog log;
    private final DiskReserve space;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;

    private record Waiting(ByteBuffer record, Durability durability) {}

    OverflowBuffer(PartitionLog log, DiskReserve space) {
        this.space = space;
        this.log = log;
    }

    /** Appends a record to the log, or buffers it if the log is full or others are waiting. */
    void append(long wallClockMs, ByteBuffer record, Durability durability) {
        if (waiting.isEmpty() && placed(wallClockMs, record, durability)) {
            return;
        }
        if (waiting.isEmpty()) {
            LOG.error("disk reserve exhausted; the partition waits for free space: directory={}", log.location());
        }
        ByteBuffer copy = ByteBuffer.allocate(record.remaining());
        waiting.add(new Waiting(copy.put(record.duplicate()).flip(), durability));
        bytes += copy.limit();
    }

    private boolean placed(long wallClockMs, ByteBuffer record, Durability durability) {
        if (!space.admits(record.remaining())) {
            return false;
        }
        try {
            log.append(wallClockMs, record, durability);
            return true;
        } catch (LogFullException e) {
            return false;
        }
    }

    /** Appends as many buffered records as fit; returns whether any did. */
    boolean drain(long wallClockMs) {
        if (waiting.isEmpty()) {
            return false;
        }
        int before = waiting.size();
        for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
            if (!placed(wallClockMs, next.record, next.durability)) {
                return waiting.size() < before;
            }
            waiting.remove();
            bytes -= next.record.limit();
        }
        LOG.info("disk space is available; the partition resumes: recordsThatWaited={}", before);
        return true;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    long bytes() {
        return bytes;
    }
}
