package io.corduroy.client.engine.admin;

import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.admin.Attempt.Step;
import io.corduroy.protocol.AdminArgument;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.operation.OperationCall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Deletes a durable subscription on all its shares, for a partition that has received an {@code Unsubscribe} frame.
 *
 * @param asker that partition
 * @param ticket by which the asker checks that its client still waits; empty if the subscription is deleted for being idle
 */
record Unsubscription(Steps steps, AdminRequest request, int asker, String ticket) {
    private static final Set<ErrorCode> MISSING = Set.of(ErrorCode.DESTINATION_UNKNOWN, ErrorCode.SUBSCRIPTION_UNKNOWN);

    /** The search takes no lock, so the partitions that have nothing to do wait for no deletion. */
    void start() {
        Steps found = new Steps(steps.engine(), Completion.of(rows -> delete(), steps.completion()::onFailed));
        order(found, false, attempt -> attempt.steps().statHome(topic(), info -> requireFirst(attempt.steps(), info)));
    }

    private void requireFirst(Steps search, DestinationInfo topic) {
        if (!topic.layout().partitions().contains(asker)) {
            refuseAsStray(search);
            return;
        }
        Map<String, String> arguments = new LinkedHashMap<>(request.arguments());
        arguments.remove(AdminArgument.IF_IDLE.key());
        arguments.remove(AdminArgument.WITH_MESSAGES.key());
        Steps.inTurn(
                topic.shares().iterator(),
                (share, next) ->
                        search.askEach(List.of(share), AdminVerb.SUBSCRIPTION_STAT, arguments, MISSING, rows -> {
                            if (rows.isEmpty()) {
                                next.run();
                            } else if (share.partition() == asker) {
                                search.finish(List.of());
                            } else {
                                search.refuse(
                                        ErrorCode.SUBSCRIPTION_UNKNOWN,
                                        topic(),
                                        "has the subscription's first partition on log partition " + share.partition());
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
                        attempt.carryOut(List.of(
                                topic.shares().stream().map(this::stepOn).toList()));
                    } else {
                        refuseAsStray(attempt.steps());
                    }
                }));
    }

    private Step stepOn(Recipient share) {
        Map<String, String> arguments = new TreeMap<>(request.arguments());
        if (share.partition() == asker) {
            arguments.put(OperationCall.TICKET, ticket);
        }
        return new Step(share, request.verb(), arguments);
    }

    private void order(Steps outcome, boolean exclusive, Consumer<Attempt> work) {
        new Attempt.Order(outcome, topic(), Attempt.Lock.changeIf(exclusive), work).start();
    }

    /** The asker then deletes only its own shares. */
    private void refuseAsStray(Steps outcome) {
        outcome.refuse(ErrorCode.DESTINATION_UNKNOWN, topic(), "cannot record a deletion for partition " + asker);
    }

    private DestinationName topic() {
        return new DestinationName(DestinationName.Kind.TOPIC, request.required(AdminArgument.TOPIC));
    }
}
