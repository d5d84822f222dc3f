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
        AdminOperation step = steps.apply(Completion.of(
                rows -> {
                    if (dryRun) {
                        String obstacle = AdminColumn.DETAIL.textIn(rows.get(0));
                        if (obstacle.isEmpty()) {
                            report(queue, wanted, 0, roomIn(rows.get(0), wanted));
                        } else {
                            report(queue, 0, count, obstacle);
                        }
                    } else {
                        Map<String, String> moved = PartitionedRows.affected(request.verb(), rows);
                        report(
                                queue,
                                AdminColumn.AFFECTED.numberIn(moved),
                                AdminColumn.SKIPPED.numberIn(moved),
                                AdminColumn.DETAIL.textIn(moved));
                    }
                    then.run();
                },
                failure -> {
                    if (AdminSteps.MISSING.contains(failure.code()) || failure.code() == ErrorCode.INVALID_ARGUMENT) {
                        report(queue, 0, count, failure.text());
                        then.run();
                    } else {
                        boolean moved = !dryRun && AdminColumn.AFFECTED.sumOf(result) > 0;
                        completion.onFailed(
                                AdminClient.interrupted(request, moved ? AdminSteps.partlyDone(failure) : failure));
                    }
                }));
        if (dryRun) {
            step.execute(AdminRequest.statOf(queue));
        } else {
            AdminRequest toQueue =
                    with(Map.of(AdminArgument.ONLY_TO.key(), queue, AdminArgument.LIMIT.key(), String.valueOf(wanted)));
            step.moveTo(toQueue, queue);
        }
    }

    /** For a dry run, which reads no lengths and reserves no room. */
    private static String roomIn(Map<String, String> target, long wanted) {
        String most = target.getOrDefault(DestinationSetting.MAX_MESSAGES.key(), "unlimited");
        boolean mayStop = !target.getOrDefault(DestinationSetting.MAX_BYTES.key(), "unlimited")
                        .equals("unlimited")
                || (!most.equals("unlimited") && AdminColumn.MESSAGES.numberIn(target) + wanted > Long.parseLong(most));
        return mayStop ? "the retry stops when the queue reaches its max-messages or max-bytes" : "";
    }

    private AdminRequest with(Map<String, String> changes) {
        Map<String, String> arguments = new TreeMap<>(request.arguments());
        arguments.putAll(changes);
        return new AdminRequest(request.verb(), arguments);
    }

    private void report(String target, long affected, long skipped, String detail) {
        left -= affected;
        result.add(new Row(request.verb())
                .set(AdminColumn.TARGET, target)
                .set(AdminColumn.AFFECTED, affected)
                .set(AdminColumn.SKIPPED, skipped)
                .set(AdminColumn.DETAIL, detail));
    }
}
