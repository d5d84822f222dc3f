package io.corduroy.server.operation;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.admin.RuleRows;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.operation.AtomicAttempt.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Turns a request into the steps of an {@link AtomicAttempt}. A change that needs only one record is sent directly. */
record AtomicChanges(AtomicAttempt attempt, AdminRequest request, AdminOperation.Timer timer) {

    private static final String PARTITIONS = DestinationSetting.PARTITIONS.key();

    private DestinationChanges direct(AdminSteps steps) {
        return new DestinationChanges(steps, request, timer);
    }

    /**
     * Deletes a queue's bindings first, or they would re-create the queue; then the home, so that no client
     * finds the other queue partitions.
     */
    void delete(DestinationName name) {
        AdminSteps steps = attempt.steps();
        steps.stat(
                name,
                found -> unbinding(found, unbind -> {
                    // Only a prepared step keeps clients out between the check of the idle time and the deletion.
                    boolean ifIdle = request.text(AdminArgument.IF_IDLE).isPresent();
                    if (found.others().isEmpty() && unbind.isEmpty() && !ifIdle) {
                        direct(attempt.once()).delete(found);
                    } else if (ifIdle
                            || request.flag(AdminArgument.FORCE)
                            || !direct(steps).refusesAsUsed(found)) {
                        attempt.carryOut(List.of(
                                unbind,
                                onEach(List.of(found.home()), request.arguments()),
                                onEach(found.others(), request.arguments())));
                    }
                }));
    }

    private void unbinding(DestinationInfo queue, Consumer<List<Step>> then) {
        List<Step> all = new ArrayList<>();
        RoutingSteps.findBindings(
                attempt.steps(),
                queue,
                bindings -> AdminSteps.inTurn(
                        bindings.iterator(),
                        (binding, next) -> addUnbinding(binding, all, next),
                        () -> then.accept(all)));
    }

    private void addUnbinding(Map<String, String> binding, List<Step> all, Runnable next) {
        AdminSteps steps = attempt.steps();
        Map<String, String> forced = new TreeMap<>(binding);
        forced.put(AdminArgument.FORCE.key(), "true");
        AdminRequest deletion = new AdminRequest(AdminVerb.SUBSCRIPTION_DELETE, forced);
        new AdminSteps(steps.engine(), Completion.of(steps::finish, failure -> {
                    if (failure.code() == ErrorCode.DESTINATION_UNKNOWN) {
                        next.run();
                    } else {
                        steps.completion().onFailed(failure);
                    }
                }))
                .statHome(deletion.destination(), topic -> {
                    all.addAll(Step.onEach(topic.queuePartitions(), deletion.verb(), forced));
                    next.run();
                });
    }

    /** As {@link #alter}, unless a command has meanwhile set one of the settings to unset. */
    void followRules(DestinationName name) {
        AdminSteps steps = attempt.steps();
        steps.statHome(name, found -> {
            List<String> sources =
                    List.of(AdminColumn.SOURCES.textIn(found.rows().get(0)).split("; ", -1));
            if (Stream.of(request.required(AdminArgument.UNSET).split(",", -1))
                    .allMatch(key -> sources.contains(key + "=" + RuleRows.FOLLOWS_RULES))) {
                alter(name);
            } else {
                steps.refuse(ErrorCode.IN_USE, name, "was altered meanwhile");
            }
        });
    }

    void alter(DestinationName name) {
        AdminSteps steps = attempt.steps();
        steps.stat(name, found -> {
            DestinationChanges changes = direct(steps);
            if (changes.widens(found)) {
                changes.prepareWidening(
                        found, (listed, count) -> steps.stat(name, stream -> whole(stream, all -> widen(all, count))));
            } else if (found.isStream()) {
                // Even with one queue partition: only a decision proves that no widening has ended since the layout was
                // read.
                whole(found, all -> attempt.carryOut(alteration(all)));
            } else if (found.others().isEmpty() || !changes.keepsLayout(found)) {
                direct(attempt.once()).alter(found);
            } else {
                changes.withAllQueuePartitions(found, () -> attempt.carryOut(alteration(found)));
            }
        });
    }

    /** Calls back with the rows of all queue partitions of a stream, after creating those that are missing. */
    private void whole(DestinationInfo stream, Consumer<DestinationInfo> then) {
        if (stream.hasAllRows()) {
            then.accept(stream);
            return;
        }
        AdminSteps steps = attempt.steps();
        steps.openQueuePartitions(
                stream.name(),
                () -> steps.stat(stream.name(), opened -> {
                    if (opened.hasAllRows()) {
                        then.accept(opened);
                    } else { // starts another attempt
                        steps.completion()
                                .onFailed(Failure.outcomeUnknown(stream.name() + " lacks a partition; try again"));
                    }
                }));
    }

    /**
     * The home goes first: a queue partition that is created later gets its settings. An attempt that has lost its lock
     * in a failover can still add partitions to a stream, and a concurrent alteration misses those. This gives them the
     * settings that they missed, before producers use them.
     */
    private List<List<Step>> alteration(DestinationInfo destination) {
        Map<String, String> changes = direct(attempt.steps()).otherSettings();
        Map<String, String> ofOthers =
                new LinkedHashMap<>(destination.isStream() ? destination.missedSettings() : Map.of());
        request.text(AdminArgument.UNSET)
                .ifPresent(keys ->
                        Stream.of(keys.split(",", -1)).map(String::strip).forEach(ofOthers::remove));
        ofOthers.putAll(changes);
        return List.of(onEach(List.of(destination.home()), changes), onEach(destination.others(), ofOthers));
    }

    /** The added queue partitions are listed and have their subscriptions, but no producer uses them yet. */
    private void widen(DestinationInfo stream, int count) {
        boolean onlyWidens = direct(attempt.steps()).otherSettings().size() == 1 // the name
                && stream.missedSettings().isEmpty();
        List<List<Step>> plan = new ArrayList<>(onlyWidens ? List.of() : alteration(stream));
        Map<String, String> raise =
                Map.of(AdminArgument.NAME.key(), stream.name().name(), PARTITIONS, String.valueOf(count));
        plan.add(onEach(List.of(stream.home()), raise));
        plan.add(onEach(stream.others(), raise));
        attempt.carryOut(plan);
    }

    void createSubscription(DestinationName name) {
        AdminSteps steps = attempt.steps();
        RoutingSteps.openIfWildcard(
                steps,
                name,
                () -> steps.statHome(name, topic -> {
                    if (topic.others().isEmpty()) {
                        new PartitionedSubscription(attempt.once(), request).create(topic);
                    } else {
                        steps.openQueuePartitions(name, () -> createOnQueuePartitions(topic));
                    }
                }));
    }

    private void createOnQueuePartitions(DestinationInfo topic) {
        AdminSteps steps = attempt.steps();
        attempt.prepare(onEach(topic.queuePartitions(), request.arguments()), prepared -> {
            if (!prepared.missing().isEmpty()) {
                steps.completion().onFailed(prepared.missing().get(0));
            } else if (prepared.rows().size() == topic.layout().size()) {
                new PartitionedSubscription(steps, request).refuseAsExisting(topic);
            } else {
                attempt.decide();
            }
        });
    }

    /** Even a single queue partition takes a step, because a step releases a deep backlog in slices. */
    void deleteSubscription(DestinationName name) {
        attempt.steps().statHome(name, topic -> {
            attempt.prepare(onEach(topic.queuePartitions(), request.arguments()), prepared -> {
                if (prepared.missing().size() == topic.layout().size()) {
                    attempt.steps().completion().onFailed(prepared.missing().get(0));
                } else {
                    attempt.decide();
                }
            });
        });
    }

    /**
     * Purges or moves the messages of one queue partition after the other. With a limit, each reports how many messages
     * it will take.
     */
    void remove(List<Recipient> queuePartitions, long left) {
        if (queuePartitions.isEmpty() || left <= 0) {
            attempt.decideCounted(rows -> List.of(PartitionedRows.affected(request.verb(), rows)));
            return;
        }
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.replace(AdminArgument.LIMIT.key(), String.valueOf(left));
        attempt.prepare(
                onEach(queuePartitions.subList(0, 1), arguments),
                prepared -> remove(
                        queuePartitions.subList(1, queuePartitions.size()),
                        left - AdminColumn.AFFECTED.sumOf(prepared.rows())));
    }

    private List<Step> onEach(List<Recipient> queuePartitions, Map<String, String> arguments) {
        return Step.onEach(queuePartitions, request.verb(), arguments);
    }
}
