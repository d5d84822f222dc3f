package io.corduroy.server.operation;

import io.corduroy.client.engine.Completion;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.operation.OperationCall;
import io.corduroy.protocol.value.ErrorCode;
import io.corduroy.server.operation.AtomicAttempt.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Deletes a durable subscription on all its stream partitions, for a partition that has received an {@code Unsubscribe}
 * frame.
 *
 * @param asker that partition
 * @param ticket by which the asker checks that its client still waits; empty if the subscription is deleted for being
 *     idle
 */
record Unsubscription(AdminSteps steps, AdminRequest request, int asker, String ticket) {

    /** The search takes no lock, so the partitions that have nothing to do wait for no deletion. */
    void start() {
        AdminSteps found =
                new AdminSteps(steps.engine(), Completion.of(rows -> delete(), steps.completion()::onFailed));
        order(found, false, attempt -> attempt.steps().statHome(topic(), info -> requireFirst(attempt.steps(), info)));
    }

    private void requireFirst(AdminSteps search, DestinationInfo topic) {
        if (!topic.layout().partitions().contains(asker)) {
            refuseAsStray(search);
            return;
        }
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.remove(AdminArgument.IF_IDLE.key());
        arguments.remove(AdminArgument.WITH_MESSAGES.key());
        AdminSteps.inTurn(
                topic.queuePartitions().iterator(),
                (queuePartition, next) -> search.askEach(
                        List.of(queuePartition), AdminVerb.SUBSCRIPTION_STAT, arguments, AdminSteps.MISSING, rows -> {
                            if (rows.isEmpty()) {
                                next.run();
                            } else if (queuePartition.partition() == asker) {
                                search.finish(List.of());
                            } else {
                                search.refuse(
                                        ErrorCode.SUBSCRIPTION_UNKNOWN,
                                        topic(),
                                        "has the subscription's first partition on log partition "
                                                + queuePartition.partition());
                            }
                        }),
                () -> refuseAsStray(search));
    }

    private void delete() {
        order(
                steps,
                true,
                attempt -> attempt.steps().statHome(topic(), topic -> {
                    if (topic.layout().partitions().contains(asker)) {
                        attempt.carryOut(List.of(topic.queuePartitions().stream()
                                .map(this::stepOn)
                                .toList()));
                    } else {
                        refuseAsStray(attempt.steps());
                    }
                }));
    }

    private Step stepOn(Recipient queuePartition) {
        Map<String, String> arguments = new TreeMap<>(request.arguments());
        if (queuePartition.partition() == asker) {
            arguments.put(OperationCall.TICKET, ticket);
        }
        return new Step(queuePartition, request.verb(), arguments);
    }

    private void order(AdminSteps outcome, boolean exclusive, Consumer<AtomicAttempt> work) {
        new AtomicAttempt.Order(outcome, topic(), AtomicAttempt.Lock.changeIf(exclusive), work).start();
    }

    /** The asker then deletes only its own stream partitions. */
    private void refuseAsStray(AdminSteps outcome) {
        outcome.refuse(ErrorCode.DESTINATION_UNKNOWN, topic(), "cannot record a deletion for partition " + asker);
    }

    private DestinationName topic() {
        return new DestinationName(DestinationName.Kind.TOPIC, request.required(AdminArgument.TOPIC));
    }
}
