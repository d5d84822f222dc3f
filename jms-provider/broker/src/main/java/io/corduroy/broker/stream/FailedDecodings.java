package io.corduroy.broker.stream;

import io.corduroy.broker.limit.WarningRate;
import io.corduroy.log.ReadTask;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored Kafka batches that this node could not decode, as when it cannot load a compression library. Their bytes are intact,
 * so the partition goes on. After a pause, a stream read fails with the reason, and any other reader tries again.
 */
public final class FailedDecodings {
    private static final Logger LOG = LoggerFactory.getLogger(FailedDecodings.class);
    private static final int PAUSE_MS = 1_000;

    private final int partition;
    private final ArrayDeque<Failure> pausing = new ArrayDeque<>();
    private final WarningRate warnings = new WarningRate();

    private record Failure(ReadTask task, String reason, long dueMs) {}

    public FailedDecodings(int partition) {
        this.partition = partition;
    }

    public void add(ReadTask task, IOException cause, long nowMs) {
        String reason = String.valueOf(cause.getMessage());
        pausing.add(new Failure(task, reason, nowMs + PAUSE_MS));
        if (warnings.allows(0, nowMs)) {
            LOG.error(
                    "some records of a stream cannot be read until the server is restarted with that library; if java.io.tmpdir is read-only"
                            + " or noexec, change it: partition={} position={} reason={}",
                    partition,
                    task.position(),
                    reason);
        }
    }

    /** Ends the reads whose pause is over, with no batches. */
    public void run(long nowMs, Consumer<ReadTask.Result> ended) {
        while (nextDueMs() <= nowMs) {
            ended.accept(new ReadTask.Result(pausing.element().task, List.of()));
            pausing.remove();
        }
    }

    public long nextDueMs() {
        return pausing.isEmpty() ? Long.MAX_VALUE : pausing.element().dueMs;
    }

    /** For a reader that is being told of the end of its read: why that has failed, if it has. */
    Optional<String> reasonAt(long position) {
        return Optional.ofNullable(pausing.peek())
                .filter(first -> first.task.position() == position)
                .map(Failure::reason);
    }
}
