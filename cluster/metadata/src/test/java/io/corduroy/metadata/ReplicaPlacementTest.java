package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.NodeCame;
import io.corduroy.metadata.MetadataRecord.NodeLeft;
import io.corduroy.metadata.MetadataRecord.NodeWent;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.replication.Membership;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaPlacementTest {

    @ParameterizedTest
    @CsvSource({"1, 4", "2, 4", "3, 9", "5, 20", "7, 100"})
    void spreadsLeadersAndReplicasEvenly(int nodeCount, int partitions) {
        List<Integer> nodes = IntStream.rangeClosed(1, nodeCount).boxed().toList();
        Map<Integer, Integer> leaders = new TreeMap<>();
        Map<Integer, Integer> replicas = new TreeMap<>();

        ReplicaPlacement.spread(partitions, nodes).values().forEach(placed -> {
            assertThat(placed).hasSize(Math.min(3, nodeCount)).hasSameSizeAs(new HashSet<>(placed));
            leaders.merge(placed.get(0), 1, Integer::sum);
            placed.forEach(node -> replicas.merge(node, 1, Integer::sum));
        });

        int fair = partitions / nodeCount;
        assertThat(leaders.values()).allMatch(count -> count >= fair && count <= fair + 1);
        int fairReplicas = partitions * Math.min(3, nodeCount) / nodeCount;
        assertThat(replicas.values())
                .allMatch(count -> Math.abs(count - fairReplicas) <= Math.max(2, fairReplicas / 4));
    }

    @Test
    void threeVoteOrFive() {
        assertThat(ReplicaPlacement.voters(List.of(4))).containsExactly(4);
        assertThat(ReplicaPlacement.voters(List.of(1, 2, 3, 4))).containsExactly(1, 2, 3);
        assertThat(ReplicaPlacement.voters(List.of(1, 2, 3, 4, 5, 6))).containsExactly(1, 2, 3, 4, 5);
    }

    private static ClusterImage nodes(int count) {
        List<MetadataRecord> came = new ArrayList<>();
        for (int node = 1; node <= count; node++) {
            came.add(new NodeCame(node, node, "", ""));
        }
        return ClusterImage.EMPTY.with(came, 0);
    }

    @Test
    void whoComesLearnsUntilFiveCanVote() {
        Membership three = Membership.of(1, 2, 3);

        assertThat(ReplicaPlacement.ofZero(three, ClusterImage.EMPTY)).isEqualTo(three);
        assertThat(ReplicaPlacement.ofZero(three, nodes(4))).isEqualTo(new Membership(List.of(1, 2, 3), List.of(4)));
        assertThat(ReplicaPlacement.ofZero(three, nodes(6)))
                .isEqualTo(new Membership(List.of(1, 2, 3, 4, 5), List.of(6)));
    }

    @Test
    void anotherNodeReplacesALeavingVoter() {
        Membership now = new Membership(List.of(1, 2, 3), List.of(4));
        ClusterImage leaving = nodes(4).with(List.of(new NodeWent(2), new Leaving(2, true)), 0);

        assertThat(ReplicaPlacement.ofZero(now, nodes(4).with(List.of(new NodeWent(2)), 0)))
                .as("who is away may come back")
                .isEqualTo(now);
        assertThat(ReplicaPlacement.ofZero(now, leaving)).isEqualTo(new Membership(List.of(1, 3, 4), List.of(2)));
        assertThat(ReplicaPlacement.ofZero(now, leaving.with(List.of(new NodeLeft(2)), 0)))
                .isEqualTo(Membership.of(1, 3, 4));
    }

    /** Two nodes may be told to leave at once, or the one that was to take over may leave afterwards. */
    @Test
    void aLeavingNodeThatKeepsReplicasIsNotDroppedToLeaveTwoVoters() {
        Membership now = Membership.of(1, 2, 3);
        ClusterImage stuck = nodes(3).with(List.of(new Placed(1, List.of(1, 2, 3)), new Leaving(1, true)), 0);
        ClusterImage forced = stuck.with(List.of(new Placed(1, List.of(2, 3))), 0);

        assertThat(ReplicaPlacement.ofZero(now, stuck)).isEqualTo(now);
        assertThat(ReplicaPlacement.ofZero(now, forced)).isEqualTo(new Membership(List.of(2, 3), List.of(1)));
    }
}
