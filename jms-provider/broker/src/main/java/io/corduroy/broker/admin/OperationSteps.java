package io.corduroy.broker.admin;

import io.corduroy.broker.access.Permissions;
import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.record.DecidedOperation;
import io.corduroy.broker.record.PreparedStep;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.RowPages;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Prepares, commits and releases this partition's steps of operations. A step is recorded before it is checked, so what
 * the check finds stays true. If a step is not released, the partition asks the operation's home about it.
 */
final class OperationSteps {
    private static final int ASK_MS = 1_000;

    private final int partition;
    private final PartitionState state;
    private final Journal journal;
    private final PartitionEffects shell;
    private final StepVerbs verbs;
    /** By operation. */
    private final Map<String, Watch> watches = new HashMap<>();

    private long nextAskMs = Long.MAX_VALUE;

    private static final class Watch {
        final long sinceMs;
        /** {@link Long#MAX_VALUE} while a query to the home is pending. */
        long askMs;

        Watch(long sinceMs) {
            this.sinceMs = sinceMs;
            this.askMs = sinceMs + ASK_MS;
        }
    }

    /** Work on a request that may be refused. */
    @FunctionalInterface
    interface Work {
        void run() throws RequestRefused, InvalidArgumentException;

        /** Runs the work, and responds if it is refused. */
        static void attempt(AttachedClient.LinkSide link, long requestId, Work work) {
            try {
                work.run();
            } catch (InvalidArgumentException e) {
                link.failed(requestId, ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()));
            } catch (RequestRefused e) {
                link.failed(requestId, e.code, String.valueOf(e.getMessage()));
            }
        }
    }

    OperationSteps(int partition, PartitionState state, Journal journal, PartitionEffects shell, StepVerbs verbs) {
        this.partition = partition;
        this.state = state;
        this.journal = journal;
        this.shell = shell;
        this.verbs = verbs;
    }

    static void requireFit(ByteBuffer record, Journal journal) throws RequestRefused {
        if (record.remaining() > journal.maxRecordBytes()) {
            throw RequestRefused.invalid(
                    "the request is too long to be recorded: at most " + journal.maxRecordBytes() + " bytes");
        }
    }

    void prepare(
            PreparedStep.Key key,
            int home,
            String verb,
            Map<String, String> arguments,
            AttachedClient.LinkSide link,
            long requestId)
            throws RequestRefused, InvalidArgumentException {
        AdminCall call = asked(verb, arguments, link, requestId);
        DestinationName queuePartition = DestinationVerbs.queuePartitionOf(call);
        // The queue or stream partition's creation may be appended already.
        afterApplied(call, () -> {
            Destination present = state.destination(queuePartition);
            verbs.survey(
                    call,
                    (findings, rows) -> Work.attempt(link, requestId, () -> {
                        Map<String, String> all = new HashMap<>(arguments);
                        all.putAll(findings);
                        StepVerbs.dropConditions(all);
                        ByteBuffer record = new PreparedStep(
                                        key, home, queuePartition, present == null ? 0 : present.id(), verb, all)
                                .prepared();
                        requireFit(record, journal);
                        journal.append(record);
                        // The second wait is for what was appended before the step took effect.
                        journal.whenApplied(() -> afterApplied(call, () -> {
                            journal.applyTransient();
                            verbs.check(call, rows);
                        }));
                    }));
        });
    }

    /** A former leader may lack the step, or see no work in it, so the leadership is proved first. */
    void commit(PreparedStep.Key key, AttachedClient.LinkSide link, long requestId) {
        journal.append(DecidedOperation.leadershipProof());
        journal.whenApplied(() -> Work.attempt(link, requestId, () -> {
            PreparedStep step = state.operations().prepared(key).orElse(null);
            if (step == null || isReplaced(step)) {
                link.done(requestId);
                return;
            }
            Map<String, String> arguments = new LinkedHashMap<>(step.arguments());
            Map<String, String> findings = StepVerbs.takeFindings(arguments);
            verbs.commit(asked(step.verb(), arguments, link, requestId), findings);
        }));
    }

    /** A destination that was created again under the same name is not the one that the step was meant for. */
    private boolean isReplaced(PreparedStep step) {
        Destination present = state.destination(step.queuePartition());
        return present != null && step.destinationId() != 0 && present.id() != step.destinationId();
    }

    void release(PreparedStep.Key key, AttachedClient.LinkSide link, long requestId) {
        journal.append(key.released());
        journal.doneWhenApplied(link, requestId);
    }

    private void afterApplied(AdminCall call, Work work) {
        journal.whenApplied(() -> Work.attempt(call.link(), call.requestId(), work));
    }

    private AdminCall asked(String verb, Map<String, String> arguments, AttachedClient.LinkSide link, long requestId)
            throws InvalidArgumentException {
        Map<String, String> own = new LinkedHashMap<>(arguments);
        QueuePartitionAddress address = QueuePartitionAddress.takeFrom(own);
        return new AdminCall(
                partition,
                link,
                requestId,
                AdminRequest.parse(verb, own),
                address,
                Permissions.ALL,
                new RowPages(partition, requestId, Integer.MAX_VALUE),
                () -> {});
    }

    /** When this leader first saw a step's operation. */
    long sinceMs(PreparedStep step) {
        return watch(step).sinceMs;
    }

    private Watch watch(PreparedStep step) {
        return watches.computeIfAbsent(step.key().operation(), id -> new Watch(journal.nowMs()));
    }

    /** Called on every turn of the leader. */
    void run() {
        nextAskMs = Long.MAX_VALUE;
        if (watches.isEmpty() && state.operations().prepared().isEmpty()) {
            return;
        }
        Map<String, Watch> current = new HashMap<>();
        for (PreparedStep step : state.operations().prepared()) {
            Watch watch = watch(step);
            current.put(step.key().operation(), watch);
            if (watch.askMs <= journal.nowMs()) {
                ask(step.home(), step.key().operation(), watch);
            }
            nextAskMs = Math.min(nextAskMs, watch.askMs);
        }
        watches.keySet().retainAll(current.keySet());
    }

    private void ask(int home, String operation, Watch watch) {
        watch.askMs = Long.MAX_VALUE;
        shell.forwarder().orElseThrow().call(home, OperationCall.STATUS, Map.of(OperationCall.ID, operation), reply -> {
            watch.askMs = journal.nowMs() + ASK_MS;
            if (reply.failure().isEmpty() && reply.rows().isEmpty()) {
                List<PreparedStep> steps = state.operations().prepared().stream()
                        .filter(each -> each.key().operation().equals(operation))
                        .toList();
                steps.forEach(each -> journal.append(each.key().released()));
            }
            shell.continueSoon();
        });
    }

    long nextDueMs() {
        return nextAskMs;
    }
}
