package io.corduroy.kafka.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.server.cluster.Topology.PartitionReplicas;
import java.util.List;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.junit.jupiter.api.Test;

class ReplicaAssignmentsTest {

    private static final List<PartitionReplicas> LOGS = List.of(log(1, 1, 2), log(2, 2, 3), log(3, 3, 1), log(4, 1, 3));

    private static PartitionReplicas log(int partition, Integer... nodes) {
        return new PartitionReplicas(partition, nodes[0], 1, List.of(nodes), List.of(nodes));
    }

    @Test
    void prefersTheWantedLeaderAndThenTheLeastUsedLog() {
        assertThat(ReplicaAssignments.place(List.of(List.of(1), List.of(1), List.of(3)), LOGS))
                .containsExactly(1, 4, 3);
        assertThat(ReplicaAssignments.place(List.of(List.of(2, 1)), LOGS)).containsExactly(1);
    }

    @Test
    void refusesFewerReplicasThanWereAskedFor() {
        assertThatThrownBy(() -> ReplicaAssignments.place(List.of(List.of(1, 2, 3)), LOGS))
                .isInstanceOf(InvalidReplicaAssignmentException.class);
        assertThatThrownBy(() -> ReplicaAssignments.requireHarmless(List.of(List.of(1)), 1, LOGS))
                .isInstanceOf(InvalidReplicaAssignmentException.class);
    }
}
