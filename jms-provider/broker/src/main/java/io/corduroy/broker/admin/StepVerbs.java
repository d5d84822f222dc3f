package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.RequestRefused;
import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.port.PartitionEffects;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.DelayedScan;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.protocol.value.LaneRange;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Checks and idempotently executes each verb as a step of an operation. */
record StepVerbs(
        PartitionState state,
        Journal journal,
        PartitionEffects shell,
        IncrementalTasks chores,
        DestinationVerbs destinations,
        SubscriptionVerbs subscriptions,
        MessageVerbs messages,
        IdleRules idle,
        Executor executor) {

    /** By lane, the sequence at which a removal ends. */
    private static final String ENDS = "step.ends";

    /** The epoch of those sequences: the transient lanes begin anew with each leader. */
    private static final String EPOCH = "step.epoch";

    /** Where the delayed messages of a purge end: the ordinals of both schedules in that epoch, and for a later one the log position and the first undecided transaction. */
    private static final String DELAYED_ENDS = "step.delayed-ends";

    /** Carries out an ordinary request. */
    @FunctionalInterface
    interface Executor {
        void execute(AdminCall call) throws RequestRefused, InvalidArgumentException;
    }

    /** Removes what {@link #survey} has found from the recorded arguments of a step. */
    static Map<String, String> takeFindings(Map<String, String> arguments) {
        Map<String, String> findings = new HashMap<>(arguments);
        findings.keySet().retainAll(List.of(ENDS, EPOCH, DELAYED_ENDS));
        arguments.keySet().removeAll(findings.keySet());
        return findings;
    }

    /**
     * Calls back with what must be recorded with a step, and the rows for the requester. A removal is fixed to the messages
     * that are there now, so that a late or repeated commit takes no others.
     */
    void survey(AdminCall call, BiConsumer<Map<String, String>, List<Map<String, String>>> then) throws RequestRefused {
        switch (call.verb()) {
            case MESSAGE_PURGE, MESSAGE_MOVE, MESSAGE_RETRY -> {
                MessageRemoval removal = removal(call);
                Map<String, String> findings = new HashMap<>(Map.of(EPOCH, Long.toString(state.epoch())));
                long undecided = firstUndecidedIn(destinations.destination(
                        call, call.request().spec().destinationArgument().orElseThrow()));
                messages.delayedEnds(call)
                        .ifPresent(ends -> findings.put(
                                DELAYED_ENDS,
                                textOf(
                                        ends.durableOrdinal(),
                                        ends.transientOrdinal(),
                                        journal.appliedPosition(),
                                        undecided)));
                BiConsumer<long[], Long> found = (ends, count) -> {
                    findings.put(ENDS, textOf(ends));
                    then.accept(findings, List.of(Map.of(AdminColumn.AFFECTED.key(), String.valueOf(count))));
                };
                if (call.request().count(AdminArgument.LIMIT).isPresent()) {
                    chores.add(removal.onlyCount(found));
                } else {
                    found.accept(removal.ends(), 0L);
                }
            }
            default -> then.accept(Map.of(), List.of());
        }
    }

    private long firstUndecidedIn(Destination queue) {
        return state.uncommittedSendsTo(queue::equals).keySet().stream()
                .min(Long::compare)
                .orElse(Long.MAX_VALUE);
    }

    private MessageRemoval removal(AdminCall call) throws RequestRefused {
        return switch (call.verb()) {
            case MESSAGE_MOVE -> messages.move(call, AdminArgument.TO, false);
            case MESSAGE_RETRY -> messages.retry(call, false);
            default -> messages.purge(call, count -> messages.respondAffected(call, count));
        };
    }

    /** Refuses a step, or responds that it can be done. Changes nothing. */
    void check(AdminCall call, List<Map<String, String>> surveyed) throws RequestRefused, InvalidArgumentException {
        switch (call.verb()) {
            case QUEUE_CREATE -> destinations.checkCreation(call, DestinationName.Kind.QUEUE);
            case QUEUE_DELETE, TOPIC_DELETE -> {
                if (isIfIdle(call)) {
                    idle.check(call.request(), destinations.destination(call, AdminArgument.NAME));
                } else {
                    destinations.checkDeletion(call);
                }
            }
            case QUEUE_ALTER, TOPIC_ALTER -> destinations.checkAlteration(call, destinations.changesOf(call));
            case QUEUE_PAUSE, QUEUE_RESUME ->
                destinations.checkAlteration(call, Map.of(DestinationSetting.PAUSED.key(), "true"));
            case SUBSCRIPTION_DELETE -> {
                subscriptions.checkDeletion(call);
                if (isIfIdle(call)) {
                    idle.check(call.request(), subscriptions.subscription(call));
                }
            }
            case SUBSCRIPTION_CREATE -> {
                if (subscriptions.checkCreation(call)) {
                    subscriptions.respondExisting(call);
                    return;
                }
            }
            case QUEUE_REWIND, SUBSCRIPTION_REWIND, QUEUE_FORK -> {
                executor.execute(with(call, AdminArgument.CHECK));
                return;
            }
            case MESSAGE_PURGE, MESSAGE_MOVE, MESSAGE_RETRY -> {} // checked by the survey
            default -> throw RequestRefused.invalid(call.verb().key() + " cannot be a step of an operation");
        }
        call.respond(surveyed);
    }

    private static boolean isIfIdle(AdminCall call) {
        return call.request().text(AdminArgument.IF_IDLE).isPresent();
    }

    /** Removes the arguments that only {@link #check} needs. */
    static void dropConditions(Map<String, String> arguments) {
        arguments.remove(AdminArgument.IF_IDLE.key());
        arguments.remove(AdminArgument.WITH_MESSAGES.key());
    }

    /** Carries out a step, or what is left of it. */
    void commit(AdminCall call, Map<String, String> findings) throws RequestRefused, InvalidArgumentException {
        switch (call.verb()) {
            case QUEUE_CREATE -> createWithQueuePartitions(call);
            case QUEUE_DELETE, TOPIC_DELETE -> executor.execute(with(call, AdminArgument.FORCE));
            case SUBSCRIPTION_DELETE -> deleteSubscription(call);
            case SUBSCRIPTION_CREATE -> {
                if (subscriptions.exists(call) && !call.request().flag(AdminArgument.REPLACE)) {
                    call.respond(List.of());
                } else {
                    executor.execute(call);
                }
            }
            case MESSAGE_PURGE, MESSAGE_MOVE, MESSAGE_RETRY ->
                chores.add(messages.delayedFirst(
                        call, delayedEndsIn(findings), removal(call).below(endsIn(findings))));
            default -> executor.execute(call);
        }
    }

    /**
     * Other subscriptions may need the same entries, so each is visited. For a deep backlog, a purge does that in
     * slices.
     */
    private void deleteSubscription(AdminCall call) throws RequestRefused {
        Subscription subscription = subscriptions.subscription(call);
        Runnable delete = () -> {
            journal.append(journal.write.subscriptionDeleted(subscription.id()));
            journal.doneWhenApplied(call.link(), call.requestId());
        };
        if (subscription.binding().isPresent() && !call.request().flag(AdminArgument.FORCE)) {
            subscriptions.whenMoved(subscription, delete);
        } else if (isDeep(subscription)) {
            chores.add(messages.purge(call, subscription, count -> delete.run()).includingWithheld());
        } else {
            delete.run();
        }
    }

    /** Whether a backlog is too deep to be released in one turn. */
    static boolean isDeep(Subscription subscription) {
        return subscription.depth() > subscription.destination().tuning().get(Threshold.RELEASED_AT_ONCE);
    }

    private static String textOf(long... numbers) {
        return Arrays.stream(numbers).mapToObj(Long::toString).collect(Collectors.joining(","));
    }

    private static long[] numbersIn(String text) {
        return Arrays.stream(text.split(",", -1)).mapToLong(Long::parseLong).toArray();
    }

    private Optional<DelayedScan.Ends> delayedEndsIn(Map<String, String> findings) {
        List<Long> sequences = Arrays.stream(endsIn(findings)).boxed().toList();
        boolean sameEpoch = Long.toString(state.epoch()).equals(findings.get(EPOCH));
        return Optional.ofNullable(findings.get(DELAYED_ENDS))
                .map(StepVerbs::numbersIn)
                .map(ends -> sameEpoch
                        ? new DelayedScan.Ends(sequences, ends[0], ends[1])
                        : new DelayedScan.Ends(
                                sequences,
                                state.delayed().nextDurableOrdinal(),
                                0,
                                ends[2],
                                ends.length > 3 ? ends[3] : Long.MAX_VALUE));
    }

    private long[] endsIn(Map<String, String> findings) {
        long[] ends = numbersIn(findings.getOrDefault(ENDS, ""));
        if (!Long.toString(state.epoch()).equals(findings.get(EPOCH))) {
            Arrays.fill(ends, LaneRange.FIRST_TRANSIENT, ends.length, 0);
        }
        return ends;
    }

    /** The target of a fork: the steps that follow need all its partitions. */
    private void createWithQueuePartitions(AdminCall call) throws RequestRefused, InvalidArgumentException {
        DestinationName name = DestinationVerbs.queuePartitionOf(call);
        if (state.destination(name) == null) {
            destinations.create(call, name);
        }
        journal.whenApplied(() -> shell.forwarder()
                .orElseThrow()
                .openQueuePartitions(
                        name,
                        reply -> reply.failure()
                                .ifPresentOrElse(
                                        code -> call.fail(code, reply.text()), () -> call.respond(List.of()))));
    }

    private static AdminCall with(AdminCall call, AdminArgument flag) {
        Map<String, String> arguments = new HashMap<>(call.request().arguments());
        arguments.put(flag.key(), "true");
        return new AdminCall(
                call.partition(),
                call.link(),
                call.requestId(),
                new AdminRequest(call.verb(), arguments),
                call.address(),
                call.viewer(),
                call.pages(),
                call.onEnded());
    }
}
