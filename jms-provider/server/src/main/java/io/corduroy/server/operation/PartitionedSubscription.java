package io.corduroy.server.operation;

import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Set;

/**
 * Reads a durable subscription on all stream partitions of its topic, and creates one on a topic that has one stream
 * partition.
 */
record PartitionedSubscription(AdminSteps steps, AdminRequest request) {

    void create(DestinationInfo topic) {
        steps.changing().askEach(topic.queuePartitions(), request.verb(), request.arguments(), Set.of(), existing -> {
            if (existing.size() == topic.layout().size()) {
                refuseAsExisting(topic);
            } else {
                steps.statHome(
                        topic.name(), now -> createOnAdded(now, topic.layout().size()));
            }
        });
    }

    void refuseAsExisting(DestinationInfo topic) {
        steps.refuse(
                ErrorCode.SUBSCRIPTION_CONFLICT,
                topic.name(),
                "has subscription \"" + request.required(AdminArgument.SUBSCRIPTION) + "\" already");
    }

    /** A widening that began earlier may have missed the subscription on stream partition 0. */
    private void createOnAdded(DestinationInfo topic, int from) {
        List<Recipient> added = topic.queuePartitions().stream().skip(from).toList();
        if (added.isEmpty()) {
            steps.finish(List.of());
        } else {
            steps.openQueuePartitions(
                    topic.name(),
                    () -> steps.askEach(
                            added, request.verb(), request.arguments(), Set.of(), existing -> steps.finish(List.of())));
        }
    }

    /** Asks stream partition 0 last; only its failure means that the subscription is unknown. */
    void stat(DestinationInfo topic) {
        List<Recipient> queuePartitions = topic.queuePartitions();
        steps.askEach(
                queuePartitions.subList(1, queuePartitions.size()),
                request.verb(),
                request.arguments(),
                AdminSteps.MISSING,
                rows -> steps.ask(queuePartitions.get(0), request.verb(), request.arguments(), first -> {
                    rows.addAll(0, first);
                    steps.finish(List.of(PartitionedRows.merge(rows)));
                }));
    }
}
