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
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();
    private long bytes;

    private record Waiting(ByteBuffer record, Durability durability) {}

    OverflowBuffer(PartitionLog log) {
        this.log = log;
    }

    /** Appends a record to the log, or buffers it if the log is full or others are waiting. */
    void append(long nowMs, ByteBuffer record, Durability durability) {
        if (waiting.isEmpty() && placed(nowMs, record, durability)) {
            return;
        }
        ByteBuffer copy = ByteBuffer.allocate(record.remaining());
        waiting.add(new Waiting(copy.put(record.duplicate()).flip(), durability));
        bytes += copy.limit();
    }

    private boolean placed(long nowMs, ByteBuffer record, Durability durability) {
        try {
            log.append(nowMs, record, durability);
            return true;
        } catch (LogFullException e) {
            if (waiting.isEmpty()) {
                LOG.error("disk reserve exhausted; the partition waits for free space: {}", e.getMessage());
            }
            return false;
        }
    }

    /** Appends as many buffered records as fit. */
    void drain(long nowMs) {
        if (waiting.isEmpty()) {
            return;
        }
        int before = waiting.size();
        for (Waiting next = waiting.peek(); next != null; next = waiting.peek()) {
            if (!placed(nowMs, next.record, next.durability)) {
                return;
            }
            waiting.remove();
            bytes -= next.record.limit();
        }
        LOG.info("disk space is available; the partition resumes: recordsThatWaited={}", before);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    long bytes() {
        return bytes;
    }
}
