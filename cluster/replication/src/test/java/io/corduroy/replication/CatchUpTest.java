package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Followers that are slower than the quorum. */
class CatchUpTest extends ThreeReplicas {
    private static final Membership WITH_NODE_3 = new Membership(List.of(0, 1, 3), List.of());

    @Test
    void aFollowerContinuesAsSoonAsItsNextSegmentIsPrepared() {
        elect(0);
        node(2).holdMaintenance(true);
        for (int i = 0; i < 500; i++) {
            node(0).append("message " + i, 100);
            cluster.advance(MS);
        }
        cluster.advanceWithoutTicks(20 * MS);
        assertThat(node(2).endPosition()).isLessThan(commit(0));

        node(2).holdMaintenance(false);
        cluster.advanceWithoutTicks(200 * MS);

        assertThat(node(2).endPosition()).isEqualTo(node(0).endPosition());
    }

    @Test
    void aFollowerThatTakesLittleAtATimeIsNotSentTheWholeWindowEachTime() {
        cluster.restartWith(new ReplicaConfig(
                80 * MS, 10 * MS, 2 << 20, 64 << 10, 1 << 30, 1 << 30, false, ReplicaTuning.DEFAULTS));
        elect(0);
        cluster.isolate(2, true);
        while (node(0).endPosition() < 2 << 20) {
            node(0).append("message " + cluster.nowNs(), 900);
            cluster.advance(MS);
        }
        cluster.advance(20 * MS);
        long sentBefore = cluster.sentBatchBytes();

        cluster.isolate(2, false);
        cluster.delayTo(2, 60 * MS);
        for (int i = 0; i < 200 && commit(2) < commit(0); i++) {
            node(2).holdMaintenance(false);
            node(2).holdMaintenance(true);
            cluster.advance(400 * MS);
        }

        assertThat(commit(2)).isEqualTo(commit(0));
        assertThat(cluster.sentBatchBytes() - sentBefore).isLessThan(6 * commit(0));
    }

    @Test
    void aLearnerThatIsAlwaysAFewBatchesBehindBecomesAVoter() {
        SimulatedCluster four = SimulatedCluster.calm(4);
        SimulatedNode leader = leaderOf(four);

        appendWhileSlow(four, 3, 20, 3 * MS);
        four.wishFor(WITH_NODE_3);
        appendWhileSlow(four, 3, 400, 3 * MS);

        assertThat(leader.replica().membership()).isEqualTo(WITH_NODE_3);
    }

    @Test
    void aLearnerThatIsFarBehindDoesNot() {
        SimulatedCluster four = SimulatedCluster.calm(4);
        SimulatedNode leader = leaderOf(four);

        appendWhileSlow(four, 3, 20, 50 * MS);
        four.wishFor(WITH_NODE_3);
        appendWhileSlow(four, 3, 400, 50 * MS);

        assertThat(leader.replica().membership().learners()).containsExactly(3);
    }

    @Test
    void aSlowerVoterWithANewDiskGetsItsVoteBackUnderLoad() {
        elect(0);
        node(2).loseDisk();
        appendWhileSlow(cluster, 2, 20, 5 * MS);
        node(2).start();

        appendWhileSlow(cluster, 2, 400, 5 * MS);

        assertThat(node(2).replica().isMember()).isTrue();
    }

    private static SimulatedNode leaderOf(SimulatedCluster nodes) {
        nodes.advance(100 * MS);
        nodes.nominate(0, nodes.nextEpoch());
        nodes.advance(30 * MS);
        return nodes.nodes().get(0);
    }

    /** Node 0 appends without a pause, while everything sent to another node is delayed. */
    private static void appendWhileSlow(SimulatedCluster nodes, int slow, int count, long delayNs) {
        nodes.delayTo(slow, delayNs);
        for (int i = 0; i < count; i++) {
            nodes.nodes().get(0).append("message " + nodes.nowNs(), 10);
            nodes.advance(MS / 2);
        }
    }
}
