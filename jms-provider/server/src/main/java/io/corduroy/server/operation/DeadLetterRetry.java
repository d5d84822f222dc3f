package io.corduroy.server.operation;

import io.corduroy.client.engine.AdminClient;
import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.frame.Row;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Moves dead letters back: counts them by original destination, then moves that many to one queue after the other. The count
 * bounds the work even if the messages fail again and return meanwhile.
 */
final class DeadLetterRetry {
    private static final String NO_ROOM = "the queue's max-messages or max-bytes leaves no room for the rest";

    private final AdminRequest request;
    private final Function<Completion<List<Map<String, String>>>, AdminOperation> steps;
    private final Completion<List<Map<String, String>>> completion;
    private final List<Map<String, String>> result = new ArrayList<>();
    private long left;

    /** An original destination and, unless empty, why messages cannot return to it. */
    private record Target(String name, String obstacle) {}

    DeadLetterRetry(
            AdminRequest request,
            Function<Completion<List<Map<String, String>>>, AdminOperation> steps,
            Completion<List<Map<String, String>>> completion) {
        this.request = request;
        this.steps = steps;
        this.completion = completion;
        this.left = request.limit();
    }

    void start() {
        steps.apply(completion.after(this::onCounted))
                .askQueuePartitions(with(Map.of(AdminArgument.DRY_RUN.key(), "true")));
    }

    private void onCounted(List<Map<String, String>> rows) {
        Optional<String> only = request.text(AdminArgument.ONLY_TO);
        if (rows.isEmpty() && only.isPresent()) {
            // A misspelled queue must not look like one without dead letters.
            steps.apply(completion.after(exists -> completion.onDone(result))).execute(AdminRequest.statOf(only.get()));
            return;
        }
        Map<Target, Long> counts = new LinkedHashMap<>();
        for (Map<String, String> row : rows) {
            Target target = new Target(AdminColumn.TARGET.textIn(row), AdminColumn.DETAIL.textIn(row));
            counts.merge(target, AdminColumn.MESSAGES.numberIn(row), Long::sum);
        }
        next(counts.entrySet().iterator());
    }

    private void next(Iterator<Map.Entry<Target, Long>> counts) {
        while (counts.hasNext() && left > 0) {
            Map.Entry<Target, Long> count = counts.next();
            Target target = count.getKey();
            if (target.obstacle().isEmpty()) {
                move(target.name(), count.getValue(), () -> next(counts));
                return;
            }
            report(target.name(), 0, count.getValue(), target.obstacle());
        }
        completion.onDone(result);
    }

    private void move(String queue, long count, Runnable then) {
        boolean dryRun = request.flag(AdminArgument.DRY_RUN);
        long wanted = Math.min(count, left);
        AdminRequest toQueue =
                with(Map.of(AdminArgument.ONLY_TO.key(), queue, AdminArgument.LIMIT.key(), String.valueOf(wanted)));
        Completion<List<Map<String, String>>> moved = Completion.of(
                rows -> {
                    Map<String, String> total = PartitionedRows.affected(request.verb(), rows);
                    report(
                            queue,
                            AdminColumn.AFFECTED.numberIn(total),
                            AdminColumn.SKIPPED.numberIn(total),
                            AdminColumn.DETAIL.textIn(total));
                    then.run();
                },
                failure -> {
                    if (AdminSteps.MISSING.contains(failure.code()) || failure.code() == ErrorCode.INVALID_ARGUMENT) {
                        report(queue, 0, count, failure.text());
                        then.run();
                    } else {
                        boolean begun = !dryRun && AdminColumn.AFFECTED.sumOf(result) > 0;
                        completion.onFailed(
                                AdminClient.interrupted(request, begun ? AdminSteps.partlyDone(failure) : failure));
                    }
                });
        if (dryRun) {
            steps.apply(moved.after(rows -> predict(toQueue, count, rows.get(0), moved)))
                    .execute(AdminRequest.statOf(queue));
        } else {
            steps.apply(moved).moveTo(toQueue, queue);
        }
    }

    /** The result that a move would have. Only for a target with a limit are the messages looked at again. */
    private void predict(
            AdminRequest toQueue, long count, Map<String, String> target, Completion<List<Map<String, String>>> moved) {
        long wanted = toQueue.limit();
        String obstacle = AdminColumn.DETAIL.textIn(target);
        if (!obstacle.isEmpty()) {
            moved.onDone(List.of(outcome(0, count, obstacle)));
        } else if (limitIn(target, DestinationSetting.MAX_MESSAGES).isEmpty()
                && limitIn(target, DestinationSetting.MAX_BYTES).isEmpty()) {
            moved.onDone(List.of(outcome(wanted, 0, "")));
        } else {
            steps.apply(moved.after(rows -> {
                        long fitting = AdminColumn.MESSAGES.sumOf(rows) - AdminColumn.SKIPPED.sumOf(rows);
                        // Each partition of the source has counted with all the room.
                        long affected = Math.min(wanted, Math.min(fitting, roomIn(target)));
                        moved.onDone(List.of(outcome(affected, wanted - affected, affected < wanted ? NO_ROOM : "")));
                    }))
                    .askQueuePartitions(toQueue);
        }
    }

    private static Optional<String> limitIn(Map<String, String> target, DestinationSetting limit) {
        return Optional.ofNullable(target.get(limit.key())).filter(text -> !text.equals("unlimited"));
    }

    /** How many more messages all partitions of a queue take together. */
    private static long roomIn(Map<String, String> target) {
        long partitions = Long.parseLong(target.getOrDefault(DestinationSetting.PARTITIONS.key(), "1"));
        return limitIn(target, DestinationSetting.MAX_MESSAGES)
                .map(most -> Math.min(Long.parseLong(most), Long.MAX_VALUE / partitions) * partitions)
                .map(most -> Math.max(0, most - AdminColumn.MESSAGES.numberIn(target)))
                .orElse(Long.MAX_VALUE);
    }

    private AdminRequest with(Map<String, String> changes) {
        Map<String, String> arguments = new TreeMap<>(request.arguments());
        arguments.putAll(changes);
        return new AdminRequest(request.verb(), arguments);
    }

    private void report(String target, long affected, long skipped, String detail) {
        left -= affected;
        result.add(outcome(affected, skipped, detail).set(AdminColumn.TARGET, target));
    }

    private Row outcome(long affected, long skipped, String detail) {
        return new Row(request.verb())
                .set(AdminColumn.AFFECTED, affected)
                .set(AdminColumn.SKIPPED, skipped)
                .set(AdminColumn.DETAIL, detail);
    }
}
