package io.corduroy.server.operation;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rewinds or forks every queue partition of a destination. All queue partitions are checked first. Within an {@link
 * AtomicAttempt} it is atomic.
 */
final class ReplayOperation {
    private final ClientEngine engine;
    private final AdminRequest request;
    private final Completion<List<Map<String, String>>> completion;
    private final boolean forks;
    private final String pointKey;
    private final List<QueuePartitionCall> queuePartitions = new ArrayList<>();

    /** The request to one queue partition, and its last result. */
    private static final class QueuePartitionCall {
        final int partition;
        final Map<String, String> arguments;
        Map<String, String> row = Map.of();
        Optional<Failure> failure = Optional.empty();

        QueuePartitionCall(int partition, Map<String, String> arguments) {
            this.partition = partition;
            this.arguments = new LinkedHashMap<>(arguments);
        }
    }

    ReplayOperation(ClientEngine engine, AdminRequest request, Completion<List<Map<String, String>>> completion) {
        this.engine = engine;
        this.request = request;
        this.completion = completion;
        forks = request.verb() == AdminVerb.QUEUE_FORK;
        pointKey = (forks ? AdminArgument.FORK_FROM : AdminArgument.REWIND_TO).key();
    }

    /** Carries out a request that changes nothing, or the rewind of a single queue partition. */
    void start(DestinationInfo source) {
        check(source, () -> {
            if (request.flag(AdminArgument.CHECK)) {
                respond();
            } else if (forks) {
                requireNoTarget(() -> askAll(false, this::respond));
            } else {
                askAll(false, this::respond);
            }
        });
    }

    /** Carries out the request on all queue partitions or on none. */
    void start(DestinationInfo source, AtomicAttempt attempt) {
        if (!forks && source.others().isEmpty()) {
            new ReplayOperation(engine, request, attempt.once().completion()).start(source);
            return;
        }
        check(source, () -> {
            List<AtomicAttempt.Step> creation = forks
                    ? List.of(new AtomicAttempt.Step(
                            Recipient.on(engine.partitionOfName(request.required(AdminArgument.FORK_NAME))),
                            AdminVerb.QUEUE_CREATE,
                            targetOf(source)))
                    : List.of();
            List<AtomicAttempt.Step> replays = queuePartitions.stream()
                    .map(queuePartition -> new AtomicAttempt.Step(
                            Recipient.on(queuePartition.partition), request.verb(), queuePartition.arguments))
                    .toList();
            attempt.prepare(
                    creation,
                    free -> attempt.prepare(replays, prepared -> {
                        if (prepared.missing().isEmpty()) {
                            attempt.decideCounted(ReplayOperation::merge);
                        } else {
                            completion.onFailed(prepared.missing().get(0));
                        }
                    }));
        });
    }

    private void check(DestinationInfo source, Runnable then) {
        QueueLayout layout = source.layout();
        for (int number = 0; number < layout.size(); number++) {
            String text = Integer.toString(number);
            if (request.text(AdminArgument.REWIND_PARTITION).orElse(text).equals(text)) {
                Recipient queuePartition = source.queuePartitions().get(number);
                queuePartitions.add(new QueuePartitionCall(
                        queuePartition.partition(), queuePartition.addressed(request.arguments())));
            }
        }
        if (queuePartitions.isEmpty()) {
            refuse("stream-partition must be from 0 to " + (layout.size() - 1));
            return;
        }
        check(then);
    }

    /** Only one queue partition has the message that an ID names. The others start at its time. */
    private void check(Runnable then) {
        askAll(true, () -> {
            List<QueuePartitionCall> neverCreated = failedWith(ErrorCode.DESTINATION_UNKNOWN);
            if (neverCreated.size() < queuePartitions.size()) {
                queuePartitions.removeAll(neverCreated);
            }
            List<QueuePartitionCall> withoutMessage = failedWith(ErrorCode.DELIVERY_UNKNOWN);
            List<QueuePartitionCall> others = queuePartitions.stream()
                    .filter(queuePartition -> !withoutMessage.contains(queuePartition))
                    .toList();
            Optional<Failure> failure = firstFailure(others);
            if (failure.isPresent()) {
                completion.onFailed(failure.get());
            } else if (others.isEmpty()) {
                refuse(firstFailure(queuePartitions).orElseThrow().text());
            } else if (withoutMessage.isEmpty()) {
                then.run();
            } else {
                withoutMessage.forEach(queuePartition ->
                        queuePartition.arguments.put(pointKey, AdminColumn.TIME.textIn(others.get(0).row)));
                check(then);
            }
        });
    }

    /** A dry run fails where the fork itself would. */
    private void requireNoTarget(Runnable then) {
        AdminSteps steps = new AdminSteps(engine, completion);
        DestinationName target =
                new DestinationName(DestinationName.Kind.QUEUE, request.required(AdminArgument.FORK_NAME));
        steps.askEach(List.of(steps.homeOf(target)), AdminVerb.QUEUE_STAT, AdminSteps.named(target), rows -> {
            if (rows.isEmpty()) {
                then.run();
            } else {
                steps.refuse(ErrorCode.DESTINATION_CONFLICT, target, "exists already");
            }
        });
    }

    /** The arguments that create a fork's queue. */
    private Map<String, String> targetOf(DestinationInfo source) {
        QueueLayout layout = source.layout();
        String target = request.required(AdminArgument.FORK_NAME);
        Map<String, String> settings = source.settings();
        settings.remove(DestinationSetting.PAUSED.key());
        settings.remove(DestinationSetting.LAYOUT.key());
        settings.put(AdminArgument.NAME.key(), target);
        settings.put(DestinationSetting.PARTITIONS.key(), Integer.toString(layout.size()));
        // The fork must lie on its source's partitions.
        if (layout.isExplicit() || engine.partitionOfName(target) != source.homePartition()) {
            settings.put(
                    DestinationSetting.LAYOUT.key(), new QueueLayout(layout.partitions(), layout.size(), "").text());
        }
        return settings;
    }

    private void askAll(boolean checkOnly, Runnable then) {
        List<QueuePartitionCall> waiting = new ArrayList<>(queuePartitions);
        for (QueuePartitionCall queuePartition : List.copyOf(queuePartitions)) {
            Map<String, String> arguments = new LinkedHashMap<>(queuePartition.arguments);
            arguments.put(AdminArgument.CHECK.key(), String.valueOf(checkOnly));
            Consumer<Optional<Failure>> ended = failure -> {
                queuePartition.failure = failure;
                if (waiting.remove(queuePartition) && waiting.isEmpty()) {
                    then.run();
                }
            };
            engine.admin(
                    queuePartition.partition,
                    request.verb().key(),
                    arguments,
                    Completion.of(
                            rows -> {
                                queuePartition.row = rows.get(0);
                                ended.accept(Optional.empty());
                            },
                            failure -> ended.accept(Optional.of(failure))));
        }
    }

    private void respond() {
        Optional<Failure> failure = firstFailure(queuePartitions);
        if (failure.isPresent()) {
            completion.onFailed(request.flag(AdminArgument.DRY_RUN) ? failure.get() : incomplete(failure.get()));
            return;
        }
        completion.onDone(merge(queuePartitions.stream()
                .map(queuePartition -> queuePartition.row)
                .toList()));
    }

    private static List<Map<String, String>> merge(List<Map<String, String>> rows) {
        Map<String, String> whole = new LinkedHashMap<>(rows.isEmpty() ? Map.of() : rows.get(0));
        for (AdminColumn column : List.of(AdminColumn.AFFECTED, AdminColumn.SKIPPED)) {
            whole.put(column.key(), Long.toString(column.sumOf(rows)));
        }
        whole.put(
                AdminColumn.DETAIL.key(),
                rows.stream()
                        .flatMap(row -> Stream.of(AdminColumn.DETAIL.textIn(row).split("; ", -1)))
                        .filter(note -> !note.isEmpty())
                        .distinct()
                        .collect(Collectors.joining("; ")));
        return List.of(whole);
    }

    private Failure incomplete(Failure cause) {
        long done = queuePartitions.stream()
                .filter(queuePartition -> queuePartition.failure.isEmpty())
                .count();
        Failure failure = new Failure(
                cause.kind(),
                cause.code(),
                cause.text() + "; confirmed on " + done + " of " + queuePartitions.size() + " partitions: "
                        + (forks ? "delete the new queue and fork again" : "repeat the rewind before consumers start"));
        return forks || done > 0 ? AdminSteps.partlyDone(failure) : failure;
    }

    private List<QueuePartitionCall> failedWith(ErrorCode code) {
        return queuePartitions.stream()
                .filter(queuePartition -> queuePartition
                        .failure
                        .filter(failure -> failure.code() == code)
                        .isPresent())
                .toList();
    }

    private static Optional<Failure> firstFailure(List<QueuePartitionCall> among) {
        return among.stream()
                .flatMap(queuePartition -> queuePartition.failure.stream())
                .findFirst();
    }

    private void refuse(String text) {
        completion.onFailed(Failure.invalid(text));
    }
}
