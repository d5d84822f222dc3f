package io.corduroy.protocol.mirror;

import io.corduroy.protocol.field.FieldInput;
import io.corduroy.protocol.field.FieldOutput;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * The ends of logs at one moment: none contains an effect whose cause another lacks. A leader reports its own logs, and
 * the mirror gets all of them, partition 1 first.
 *
 * @param id names the pinned logs in later requests
 * @param hashModulus the original number of partitions
 * @param active the partitions that clients see
 * @param created all partitions
 */
public record Cut(long id, int hashModulus, int active, int created, List<LogEnd> logs) {

    public Cut {
        logs = List.copyOf(logs);
    }

    public boolean hasPinnedLogs() {
        return logs.stream().anyMatch(LogEnd::pinned);
    }

    public ByteBuffer encode() {
        return new FieldOutput()
                .longNumber(id)
                .number(hashModulus)
                .number(active)
                .number(created)
                .list(
                        logs,
                        (out, log) -> out.number(log.partition())
                                .longNumber(log.logId())
                                .longNumber(log.restoreNumber())
                                .number(log.level())
                                .longNumber(log.position())
                                .longNumber(log.fence())
                                .number(log.pinned() ? 1 : 0))
                .finish();
    }

    /**
     * Reads a cut and advances the buffer.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    public static Cut decode(ByteBuffer bytes) {
        FieldInput in = new FieldInput(bytes, "a recovery point");
        return new Cut(
                in.longNumber(),
                in.number(),
                in.number(),
                in.number(),
                in.list(() -> new LogEnd(
                        in.number(),
                        in.longNumber(),
                        in.longNumber(),
                        in.number(),
                        in.longNumber(),
                        in.longNumber(),
                        in.number() != 0)));
    }
}
