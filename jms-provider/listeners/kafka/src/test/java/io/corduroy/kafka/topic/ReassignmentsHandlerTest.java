package io.corduroy.kafka.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.server.cluster.Topology;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.junit.jupiter.api.Test;

class ReassignmentsHandlerTest {
    private static final List<Topic> TOPICS = List.of(topic("orders", 2, 1, 2), topic("resting", 1));
    private static final Map<Integer, Topology.Move> MOVES =
            Map.of(2, new Topology.Move(List.of(1, 2, 3), List.of(4, 2, 3)));

    private static Topic topic(String name, Integer... logs) {
        return new Topic(name, "1", new QueueLayout(List.of(logs), logs.length, ""), Uuid.ZERO_UUID);
    }

    private static List<String> listed(ListPartitionReassignmentsRequestData request) {
        return ReassignmentsHandler.ongoing(request, TOPICS, MOVES).stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(each -> "%s-%d %s +%s -%s"
                                .formatted(
                                        topic.name(),
                                        each.partitionIndex(),
                                        each.replicas(),
                                        each.addingReplicas(),
                                        each.removingReplicas())))
                .toList();
    }

    @Test
    void listsTheWantedPartitionsOnMovingLogs() {
        ListPartitionReassignmentsRequestData request = new ListPartitionReassignmentsRequestData();
        assertThat(listed(request))
                .containsExactly("orders-0 [4, 2, 3, 1] +[4] -[1]", "orders-2 [4, 2, 3, 1] +[4] -[1]");

        request.setTopics(List.of(
                new ListPartitionReassignmentsTopics().setName("orders").setPartitionIndexes(List.of(1, 2, 9))));

        assertThat(listed(request)).containsExactly("orders-2 [4, 2, 3, 1] +[4] -[1]");
    }
}
