package io.corduroy.kafka.topic;

import io.corduroy.broker.access.Right;
import io.corduroy.kafka.api.ApiHandler;
import io.corduroy.kafka.api.Call;
import io.corduroy.server.cluster.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.Errors;

/** ListPartitionReassignments: a stream partition is being reassigned while its log partition moves. */
record ReassignmentsHandler(Topology topology) implements ApiHandler<ListPartitionReassignmentsRequestData> {

    @Override
    public CompletableFuture<ListPartitionReassignmentsResponseData> handle(
            Call call, ListPartitionReassignmentsRequestData request) {
        ListPartitionReassignmentsResponseData response =
                new ListPartitionReassignmentsResponseData().setErrorMessage(null);
        if (!call.session().permissions().has(Right.MONITOR)) {
            throw Errors.CLUSTER_AUTHORIZATION_FAILED.exception();
        }
        Map<Integer, Topology.Move> moves = topology.moves();
        return moves.isEmpty()
                ? CompletableFuture.completedFuture(response)
                : TopicList.of(call).thenApply(list -> response.setTopics(ongoing(request, list.topics(), moves)));
    }

    static List<OngoingTopicReassignment> ongoing(
            ListPartitionReassignmentsRequestData request, List<Topic> topics, Map<Integer, Topology.Move> moves) {
        Map<String, Set<Integer>> wanted = new HashMap<>();
        if (request.topics() != null) {
            request.topics()
                    .forEach(topic -> wanted.computeIfAbsent(topic.name(), name -> new HashSet<>())
                            .addAll(topic.partitionIndexes()));
        }
        List<OngoingTopicReassignment> found = new ArrayList<>();
        for (Topic topic : topics) {
            OngoingTopicReassignment moving = new OngoingTopicReassignment().setName(topic.name());
            for (int partition = 0; partition < topic.partitionCount(); partition++) {
                Topology.Move move = moves.get(topic.layout().partitionOf(partition));
                if (move != null
                        && (request.topics() == null
                                || wanted.getOrDefault(topic.name(), Set.of()).contains(partition))) {
                    moving.partitions().add(described(move).setPartitionIndex(partition));
                }
            }
            if (!moving.partitions().isEmpty()) {
                found.add(moving);
            }
        }
        return found;
    }

    private static OngoingPartitionReassignment described(Topology.Move move) {
        return new OngoingPartitionReassignment()
                .setReplicas(Stream.concat(move.to().stream(), move.from().stream())
                        .distinct()
                        .toList())
                .setAddingReplicas(move.to().stream()
                        .filter(node -> !move.from().contains(node))
                        .toList())
                .setRemovingReplicas(move.from().stream()
                        .filter(node -> !move.to().contains(node))
                        .toList());
    }
}
