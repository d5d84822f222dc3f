package io.corduroy.server.operation;

import io.corduroy.client.engine.ClientEngine;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.operation.OperationPlan;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * One attempt to make a change on several partitions atomic. The requester prepares a step on each queue partition,
 * then has the destination's home record the decision. From there on the home finishes the operation, whatever happens
 * to the requester. Before that nothing has changed, so an attempt that a failover interrupts is replaced by a new one.
 */
final class AtomicAttempt {
    private static final int MAX_ATTEMPTS = 5;

    private final Order order;
    private final ClientEngine engine;
    private final int home;
    private final int number;
    private final List<List<Integer>> stages = new ArrayList<>();
    /** The partition of each step. */
    private final List<Integer> participants = new ArrayList<>();

    private String id = "";

    /** Which other operations on its destination an operation waits for. The home keeps the locks. */
    enum Lock {
        NONE,
        /** Other changes of the destination. The wait is limited. */
        CHANGE,
        /** Other moves into the destination, which would take the same room. It waits as long as they run. */
        ROOM;

        static Lock changeIf(boolean exclusive) {
            return exclusive ? CHANGE : NONE;
        }

        String nameFor(DestinationName subject) {
            return switch (this) {
                case NONE -> "";
                case CHANGE -> subject.toString();
                case ROOM -> "the room in " + subject;
            };
        }
    }

    /**
     * The operation to attempt.
     *
     * @param steps gets the outcome
     */
    record Order(AdminSteps steps, DestinationName subject, Lock lock, Consumer<AtomicAttempt> work) {
        void start() {
            new AtomicAttempt(this, 1).begin();
        }
    }

    /** A request that one queue partition carries out if the operation is decided. */
    record Step(Recipient queuePartition, AdminVerb verb, Map<String, String> arguments) {
        static List<Step> onEach(List<Recipient> queuePartitions, AdminVerb verb, Map<String, String> arguments) {
            return queuePartitions.stream()
                    .map(each -> new Step(each, verb, arguments))
                    .toList();
        }
    }

    /**
     * The queue partitions' responses to a prepare.
     *
     * @param missing the responses of those that lack the destination or subscription
     */
    record Prepared(List<Map<String, String>> rows, List<Failure> missing) {}

    private AtomicAttempt(Order order, int number) {
        this.order = order;
        this.engine = order.steps().engine();
        this.home = order.steps().homeOf(order.subject()).partition();
        this.number = number;
    }

    private void begin() {
        call(
                home,
                OperationCall.BEGIN,
                Map.of(OperationCall.LOCK, order.lock().nameFor(order.subject())),
                Completion.of(
                        rows -> {
                            id = rows.get(0).getOrDefault(OperationCall.ID, "");
                            order.work().accept(this);
                        },
                        failure -> {
                            if (failure.code() == ErrorCode.IN_USE && order.lock() == Lock.ROOM) {
                                begin();
                            } else {
                                repeatOrFail(failure);
                            }
                        }));
    }

    /** For requests that are safe to repeat in the next attempt. Finishing or failing ends this one. */
    AdminSteps steps() {
        return new AdminSteps(engine, Completion.of(this::finish, failure -> giveUp(() -> repeatOrFail(failure))));
    }

    /** For a change that needs no decision, because a single record makes it or it is not atomic. It is not repeated. */
    AdminSteps once() {
        return new AdminSteps(engine, Completion.of(this::finish, failure -> giveUp(() -> fail(failure))));
    }

    /** Prepares steps that are carried out together, after those that were prepared before. */
    void prepare(List<Step> stage, Consumer<Prepared> then) {
        Prepared prepared = new Prepared(new ArrayList<>(), new ArrayList<>());
        Map<Integer, Failure> failures = new TreeMap<>();
        Runnable onResponse = afterAll(stage.size(), () -> {
            Optional<Failure> refusal = failures.values().stream()
                    .filter(each -> !AdminSteps.MISSING.contains(each.code()))
                    .findFirst();
            prepared.missing().addAll(failures.values());
            refusal.ifPresentOrElse(steps().completion()::onFailed, () -> then.accept(prepared));
        });
        int next = participants.size();
        stages.add(stage.stream().map(each -> each.queuePartition().partition()).toList());
        participants.addAll(stages.get(stages.size() - 1));
        for (Step step : stage) {
            int index = next++;
            Map<String, String> arguments = step.queuePartition().addressed(step.arguments());
            arguments.putAll(keyOf(index));
            arguments.put(OperationCall.HOME, String.valueOf(home));
            engine.admin(
                    step.queuePartition().partition(),
                    step.verb().key(),
                    arguments,
                    Completion.of(
                            rows -> {
                                prepared.rows().addAll(rows);
                                onResponse.run();
                            },
                            failure -> {
                                failures.put(index, failure);
                                onResponse.run();
                            }));
        }
    }

    /** Prepares one stage after the other, then decides an operation that returns no rows. */
    void carryOut(List<List<Step>> plan) {
        AdminSteps.inTurn(plan.iterator(), (stage, next) -> prepare(stage, prepared -> next.run()), this::decide);
    }

    /** Decides an operation that returns no rows. */
    void decide() {
        decide(rows -> order.steps().finish(List.of()));
    }

    /** Decides an operation that counts messages, and responds with the merged rows of its steps. */
    void decideCounted(UnaryOperator<List<Map<String, String>>> merge) {
        decide(rows -> {
            if (rows.stream().anyMatch(row -> row.containsKey(OperationCall.REPEATED))) {
                fail(Failure.outcomeUnknown(
                        "the operation is complete, but a step was repeated, so the number of messages is unknown"));
            } else {
                order.steps().finish(merge.apply(rows));
            }
        });
    }

    private void decide(Consumer<List<Map<String, String>>> then) {
        call(
                home,
                OperationCall.DECIDE,
                Map.of(OperationCall.ID, id, OperationCall.PLAN, new OperationPlan(stages).text()),
                Completion.of(then, failure -> {
                    if (failure.kind() == Failure.Kind.REFUSED
                            && !failure.code().passes()) {
                        steps().completion().onFailed(failure);
                    } else {
                        // The steps must stay prepared: only the home knows whether it has decided.
                        fail(Failure.outcomeUnknown(
                                failure.text() + "; the operation takes effect on all partitions or on none"));
                    }
                }));
    }

    private void finish(List<Map<String, String>> rows) {
        giveUp(() -> order.steps().finish(rows));
    }

    /**
     * Cancels the attempt. Failures are harmless: the home cancels when the link closes, and participants ask the home.
     */
    private void giveUp(Runnable then) {
        call(home, OperationCall.CANCEL, Map.of(OperationCall.ID, id), Completion.of(rows -> {}, failure -> {}));
        Runnable onResponse = afterAll(participants.size(), then);
        for (int step = 0; step < participants.size(); step++) {
            call(
                    participants.get(step),
                    OperationCall.RELEASE,
                    keyOf(step),
                    Completion.of(rows -> onResponse.run(), failure -> onResponse.run()));
        }
    }

    private void repeatOrFail(Failure failure) {
        boolean interrupted = failure.cause() == ErrorCode.TRANSACTION_UNKNOWN
                || failure.cause().passes()
                || (failure.kind() == Failure.Kind.OUTCOME_UNKNOWN && failure.cause() == ErrorCode.INTERNAL);
        if (interrupted && number < MAX_ATTEMPTS) {
            new AtomicAttempt(order, number + 1).begin();
        } else {
            fail(failure);
        }
    }

    private void fail(Failure failure) {
        order.steps().completion().onFailed(failure);
    }

    private Map<String, String> keyOf(int step) {
        return Map.of(OperationCall.ID, id, OperationCall.STEP, String.valueOf(step));
    }

    private void call(
            int partition,
            OperationCall call,
            Map<String, String> arguments,
            Completion<List<Map<String, String>>> completion) {
        engine.admin(partition, call.key(), new TreeMap<>(arguments), completion);
    }

    /** Returns an action whose last of {@code count} calls runs another; runs that at once if the count is 0. */
    private static Runnable afterAll(int count, Runnable then) {
        int[] left = {count};
        if (count == 0) {
            then.run();
        }
        return () -> {
            if (--left[0] == 0) {
                then.run();
            }
        };
    }
}
