package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.Forwarder;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.DecidedOperation;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits and releases the steps of one decided operation, stage by stage, and repeats each call until it succeeds. */
final class OperationRun {
    private static final Logger LOG = LoggerFactory.getLogger(OperationRun.class);
    private static final int RETRY_MS = 250;

    /** If a step still fails after this time, the operation is reported as unfinished. */
    private static final int RESPONSE_MS = 10_000;

    private static final int WARNING_MS = 60_000;

    private final int partition;
    private final DecidedOperation operation;
    private final Journal journal;
    private final PartitionEffects shell;
    private final Runnable whenEnded;
    private final long startMs;
    private final ArrayDeque<List<Step>> stages = new ArrayDeque<>();
    private final List<Map<String, String>> rows = new ArrayList<>();
    private AttachedClient.@Nullable LinkSide requester;
    private long requestId;
    private String repeatedBecause = "";
    private boolean warned;
    private boolean ended;

    private static final class Step {
        final int number;
        final int partition;
        OperationCall call = OperationCall.COMMIT;
        /** {@link Long#MAX_VALUE} while a call is pending. */
        long dueMs;

        Step(int number, int partition) {
            this.number = number;
            this.partition = partition;
        }
    }

    OperationRun(
            int partition, DecidedOperation operation, Journal journal, PartitionEffects shell, Runnable whenEnded) {
        this.partition = partition;
        this.operation = operation;
        this.journal = journal;
        this.shell = shell;
        this.whenEnded = whenEnded;
        this.startMs = journal.nowMs();
        int number = 0;
        for (List<Integer> partitions : operation.plan().stages()) {
            List<Step> stage = new ArrayList<>();
            for (int each : partitions) {
                stage.add(new Step(number++, each));
            }
            stages.add(stage);
        }
    }

    String lock() {
        return operation.lock();
    }

    void reportTo(AttachedClient.LinkSide link, long id) {
        requester = link;
        requestId = id;
    }

    /** Makes the calls that are due. The decision must be applied. */
    void advance() {
        while (!stages.isEmpty() && stages.element().isEmpty()) {
            stages.remove();
        }
        if (stages.isEmpty()) {
            end();
            return;
        }
        for (Step step : stages.element()) {
            if (step.dueMs <= journal.nowMs()) {
                step.dueMs = Long.MAX_VALUE;
                shell.forwarder()
                        .orElseThrow()
                        .call(
                                step.partition,
                                step.call,
                                Map.of(
                                        OperationCall.ID,
                                        operation.id(),
                                        OperationCall.STEP,
                                        String.valueOf(step.number)),
                                reply -> onReply(step, reply));
            }
        }
    }

    private void onReply(Step step, Forwarder.Reply reply) {
        shell.continueSoon();
        ErrorCode code = reply.failure().orElse(null);
        if (code != null && (step.call == OperationCall.RELEASE || passes(code))) {
            repeat(step, reply.text());
        } else if (step.call == OperationCall.RELEASE) {
            stages.element().remove(step);
        } else {
            rows.addAll(reply.rows());
            step.call = OperationCall.RELEASE;
            step.dueMs = 0;
            // What no longer exists needs no change.
            if (code != null && code != ErrorCode.DESTINATION_UNKNOWN && code != ErrorCode.SUBSCRIPTION_UNKNOWN) {
                String text = "partition " + step.partition + " could not apply the change: " + reply.text();
                LOG.warn("an operation is incomplete: operation={} reason={}", operation.id(), text);
                reportUnfinished("the operation is partly done; " + text);
            }
        }
    }

    private static boolean passes(ErrorCode code) {
        return code.passes()
                || code == ErrorCode.INTERNAL
                || code == ErrorCode.IN_USE
                || code == ErrorCode.RESOURCE_EXHAUSTED;
    }

    private void repeat(Step step, String why) {
        step.dueMs = journal.nowMs() + RETRY_MS;
        if (step.call == OperationCall.COMMIT) {
            repeatedBecause = why;
        }
        if (journal.nowMs() - startMs >= RESPONSE_MS) {
            reportUnfinished("the operation is recorded and the server will finish it, but partition " + step.partition
                    + " has not confirmed the change yet: " + why);
        }
        if (journal.nowMs() - startMs >= WARNING_MS && !warned) {
            warned = true;
            LOG.warn(
                    "cannot finish an operation, still retrying: operation={} destination={} partition={} reason={}",
                    operation.id(),
                    operation.lock(),
                    step.partition,
                    why);
        }
    }

    private void reportUnfinished(String text) {
        if (requester != null) {
            requester.failed(requestId, ErrorCode.INTERNAL, text);
            requester = null;
        }
    }

    private void end() {
        if (ended) {
            return;
        }
        ended = true;
        if (!repeatedBecause.isEmpty()) {
            rows.add(Map.of(OperationCall.REPEATED, repeatedBecause));
        }
        if (requester != null) {
            requester.send(new ServerFrame.Rows(partition, requestId, List.copyOf(rows)));
        }
        whenEnded.run();
    }

    /** When a failed call is repeated. A first call is made on the turn that makes it possible. */
    long nextDueMs() {
        return stages.isEmpty()
                ? Long.MAX_VALUE
                : stages.element().stream()
                        .mapToLong(step -> step.dueMs)
                        .filter(dueMs -> dueMs > 0)
                        .min()
                        .orElse(Long.MAX_VALUE);
    }
}
