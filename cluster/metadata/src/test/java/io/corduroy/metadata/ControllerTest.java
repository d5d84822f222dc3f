package io.corduroy.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.metadata.MetadataRecord.Draining;
import io.corduroy.metadata.MetadataRecord.Held;
import io.corduroy.metadata.MetadataRecord.Leaving;
import io.corduroy.metadata.MetadataRecord.NodeCame;
import io.corduroy.metadata.MetadataRecord.Nominated;
import io.corduroy.metadata.MetadataRecord.Nomination;
import io.corduroy.metadata.MetadataRecord.Placed;
import io.corduroy.metadata.MetadataRecord.Rebalancing;
import io.corduroy.metadata.MetadataRecord.Upgraded;
import io.corduroy.metadata.Report.OfReplica;
import io.corduroy.replication.Release;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ControllerTest {
    private static final int FLOOR = Release.LEVEL_FLOOR;

    @Test
    void spreadsLeadersWhenAClusterBegins() {
        ClusterTwin cluster = new ClusterTwin(3, 6);

        int servedAfterMs = cluster.run(1_000);

        assertThat(servedAfterMs).isBetween(1, 100);
        assertThat(cluster.loads()).isEqualTo(Map.of(1, 2, 2, 2, 3, 2));
    }

    @Test
    void nominatesNoLeaderBeforeAllInitialReplicasAreThere() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.kill(3);

        cluster.run(3_000);
        assertThat(cluster.records).noneMatch(Nominated.class::isInstance);

        cluster.start(3);
        assertThat(cluster.run(1_000)).isBetween(1, 300);
    }

    @Test
    void spreadsWhatADeadNodeLedOverTheOthersWithOneRecord() {
        ClusterTwin cluster = new ClusterTwin(3, 12);
        cluster.run(1_000);
        cluster.records.clear();

        cluster.kill(1);
        int servedAfterMs = cluster.run(2_000);

        assertThat(servedAfterMs).isBetween(1, 100);
        assertThat(cluster.loads()).isEqualTo(Map.of(2, 6, 3, 6));
        assertThat(cluster.records).filteredOn(Nominated.class::isInstance).hasSize(1);
    }

    /** A stopping node hands over its partitions and then the controller. Another nomination would move them twice. */
    @Test
    void aNewControllerLetsTheLastNomineeHaveItsTurn() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.run(1_000);
        cluster.kill(1);
        List<MetadataRecord> decided = cluster.decide();
        assertThat(decided).anyMatch(Nominated.class::isInstance);
        cluster.applyLate(decided, 10);

        cluster.changeController();
        cluster.report();

        assertThat(cluster.decide()).noneMatch(Nominated.class::isInstance);
        assertThat(cluster.run(2_000)).isPositive();
    }

    @Test
    void doesNotWaitForAViewToDropASilentNode() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.run(1_000);

        cluster.stop(2);

        assertThat(cluster.run(3_000)).isBetween(1_400, 2_000);
        assertThat(cluster.loads()).doesNotContainKey(2);
    }

    @Test
    void takesANodeForGoneThatStaysSilentInTheView() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.run(1_000);

        cluster.stop(2);
        cluster.run(3_000);
        assertThat(cluster.image.isPresent(2)).isTrue();
        cluster.run(3_000);

        assertThat(cluster.image.isPresent(2)).isFalse();
    }

    @Test
    void givesANodeThatIsBackItsPartitionsOneAfterTheOther() {
        ClusterTwin cluster = new ClusterTwin(3, 6);
        cluster.run(1_000);
        cluster.kill(3);
        cluster.run(1_000);
        cluster.start(3);

        cluster.run(5_000);
        assertThat(cluster.loads()).doesNotContainKey(3);

        cluster.run(20_000);
        assertThat(cluster.loads()).isEqualTo(Map.of(1, 2, 2, 2, 3, 2));
    }

    @Test
    void triesNowAndThenWhetherANodeThatIsBackCanLead() {
        ClusterTwin cluster = new ClusterTwin(3, 6);
        cluster.run(1_000);
        cluster.kill(3);
        cluster.run(1_000);
        cluster.behind.add(3);
        cluster.start(3);
        cluster.records.clear();

        cluster.run(60_000);
        assertThat(cluster.records).filteredOn(Nominated.class::isInstance).hasSizeBetween(2, 10);
        assertThat(cluster.loads()).isEqualTo(Map.of(1, 3, 2, 3));

        cluster.behind.clear();
        cluster.run(20_000);
        assertThat(cluster.loads()).isEqualTo(Map.of(1, 2, 2, 2, 3, 2));
    }

    @Test
    void asksAnotherOneToTakeOverWhenTheFirstLacksSomething() {
        ClusterTwin cluster = new ClusterTwin(3, 6);
        cluster.run(1_000);
        cluster.behind.add(2);

        cluster.tell(new Draining(1, true));
        cluster.run(10_000);

        assertThat(cluster.loads()).doesNotContainKey(1);
    }

    @Test
    void letsANodeThatIsAboutToLeaveLeadNothing() {
        ClusterTwin cluster = new ClusterTwin(3, 6);
        cluster.run(1_000);

        cluster.leaving.add(1);
        cluster.run(1_000);

        assertThat(cluster.isServed()).isTrue();
        assertThat(cluster.loads()).doesNotContainKey(1);
    }

    @Test
    void letsALeavingNodeLeadIfNoOtherCan() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.run(1_000);

        cluster.tell(new Leaving(1, true));
        cluster.tell(new Draining(2, true));
        cluster.kill(3);
        cluster.run(3_000);

        assertThat(cluster.isServed()).isTrue();
        assertThat(cluster.image.partitions().values())
                .as("until somebody can take over")
                .allMatch(partition -> partition.leader() >= 0);
    }

    @Test
    void nominatesADrainedNodeIfItHasTheLongestLog() {
        List<MetadataRecord> known = List.of(
                new Placed(1, List.of(1, 2, 3)),
                new NodeCame(1, 1, "", ""),
                new NodeCame(2, 1, "", ""),
                new NodeCame(3, 1, "", ""),
                new Draining(1, true),
                new Draining(2, true),
                new Nominated(List.of(new Nomination(1, 5, 3))));
        ClusterImage image = ClusterImage.EMPTY.with(known, 1);
        Controller controller = new Controller(0);
        controller.onView(List.of(1, 2, 3));
        for (int node = 1; node <= 3; node++) {
            int better = node == 3 ? 1 : ClusterImage.NOBODY;
            controller.onReport(
                    new Report(
                            node,
                            1,
                            false,
                            "",
                            "",
                            List.of(new OfReplica(1, 5, 0, 0, better, ActualReplicas.UNKNOWN)),
                            ClusterTwin.release(FLOOR),
                            Map.of(),
                            "",
                            DiskCondition.HEALTHY,
                            true),
                    0);
        }

        assertThat(controller.decide(image, 1)).contains(new Nominated(List.of(new Nomination(1, 6, 1))));
    }

    /** The nominee was a batch behind when it first asked. A second change would flag what clients have prefetched. */
    @Test
    void aTransferGoesOnThoughItsNomineeOnceFoundABetterCandidate() {
        List<MetadataRecord> known = List.of(
                new Placed(1, List.of(1, 2, 3)),
                new NodeCame(1, 1, "", ""),
                new NodeCame(2, 1, "", ""),
                new NodeCame(3, 1, "", ""),
                new MetadataRecord.Leads(1, 5, 1, 100),
                new Draining(1, true));
        ClusterImage image = ClusterImage.EMPTY.with(known, 1);
        Controller controller = new Controller(0);
        controller.onView(List.of(1, 2, 3));
        for (int node = 1; node <= 3; node++) {
            controller.onReport(reportOf(node, node == 1 ? 5 : 0, ClusterImage.NOBODY), 0);
        }
        List<MetadataRecord> transfer = controller.decide(image, 1);
        assertThat(transfer).contains(new Nominated(List.of(new Nomination(1, 6, 2))));
        image = image.with(transfer, 2);
        controller.onApplied(2);

        controller.onReport(reportOf(1, 0, ClusterImage.NOBODY), 3);
        controller.onReport(reportOf(2, 0, 3), 3);

        assertThat(controller.decide(image, 4)).noneMatch(Nominated.class::isInstance);
        assertThat(controller.decide(image, 1_000_000_000)).noneMatch(Nominated.class::isInstance);
    }

    private static Report reportOf(int node, long leadingEpoch, int better) {
        OfReplica replica = new OfReplica(1, 5, leadingEpoch, 100, better, ActualReplicas.UNKNOWN);
        return new Report(
                node,
                1,
                false,
                "",
                "",
                List.of(replica),
                ClusterTwin.release(FLOOR),
                Map.of(),
                "",
                DiskCondition.HEALTHY,
                true);
    }

    @Test
    void leavesEverythingAsItIsWhenAnotherNodeDecides() {
        ClusterTwin cluster = new ClusterTwin(3, 6);
        cluster.run(1_000);
        cluster.records.clear();

        cluster.changeController();
        cluster.run(30_000);

        assertThat(cluster.records).isEmpty();
    }

    @Test
    void nominatesAgainAsLongAsNoMajorityIsThere() {
        ClusterTwin cluster = new ClusterTwin(3, 1);
        cluster.run(1_000);
        cluster.kill(1);
        cluster.kill(2);

        cluster.run(5_000);
        assertThat(ClusterTwin.partition(cluster.image, 1).leader()).isEqualTo(ClusterImage.NOBODY);

        cluster.start(2);
        assertThat(cluster.run(2_000)).isBetween(1, 1_000);
    }

    /** A large cluster: the cost of deciding, and the time until every partition has a leader again. */
    @Test
    void servesAThousandPartitionsSoonAfterAThirdOfAHundredNodesIsGone() {
        ClusterTwin cluster = new ClusterTwin(100, 1_000);
        cluster.run(1_000);
        assertThat(cluster.isServed()).isTrue();

        cluster.kill(7);
        assertThat(cluster.run(3_000)).isBetween(1, 3_000);

        for (int node = 1; node <= 100; node += 3) {
            cluster.kill(node);
        }
        assertThat(cluster.run(10_000)).isBetween(1, 10_000);
    }

    @Test
    void aNodeThatHasComeGetsItsShareWhenThatIsWanted() {
        ClusterTwin cluster = new ClusterTwin(3, 8);
        cluster.run(1_000);
        cluster.start(4);
        cluster.run(20_000);
        assertThat(cluster.held()).doesNotContainKey(4);

        cluster.tell(new Rebalancing(true));
        cluster.run(200_000);

        assertThat(cluster.held()).isEqualTo(Map.of(1, 6, 2, 6, 3, 6, 4, 6));
        assertThat(cluster.loads()).isEqualTo(Map.of(1, 2, 2, 2, 3, 2, 4, 2));
        assertThat(cluster.image.rebalancing()).isFalse();
        assertThat(cluster.image.partitions().values()).noneMatch(ClusterImage.Partition::isMoving);
    }

    @Test
    void aNodeLeavesWhenOthersHaveWhatItHad() {
        ClusterTwin cluster = new ClusterTwin(4, 8);
        cluster.run(1_000);

        cluster.tell(new Leaving(2, true));
        cluster.run(5_000);

        assertThat(cluster.held()).isEqualTo(Map.of(1, 8, 3, 8, 4, 8));
        assertThat(cluster.image.nodes()).containsOnlyKeys(1, 3, 4);
        assertThat(cluster.isServed()).isTrue();

        cluster.run(5_000);
        assertThat(cluster.image.nodes())
                .as("it is still there, and belongs to nobody")
                .doesNotContainKey(2);

        cluster.start(2);
        cluster.run(1_000);
        assertThat(cluster.image.nodes())
                .as("another process of it is a new node")
                .containsKey(2);
    }

    /**
     * Two of four voters would be lost: one with its disk, and one by leaving before the metadata recorded its vote.
     */
    @Test
    void aNodeDoesNotLeaveWhileALeaderMayHaveGivenItAVote() {
        ClusterTwin cluster = new ClusterTwin(4, 1);
        cluster.run(1_000);
        int spare = List.of(1, 2, 3, 4).stream()
                .filter(node -> !cluster.image.isNeeded(node))
                .findFirst()
                .orElseThrow();
        cluster.changing.add(1);

        cluster.tell(new Leaving(spare, true));
        cluster.run(5_000);
        assertThat(cluster.image.nodes()).containsKey(spare);

        cluster.changing.clear();
        cluster.run(1_000);
        assertThat(cluster.image.nodes()).doesNotContainKey(spare);
    }

    /** A node that had a replica in between keeps it as long as its own log is newer than the metadata. */
    @Test
    void aReplicaReportIsSentEvenIfUnchanged() {
        ClusterTwin cluster = new ClusterTwin(4, 1);
        cluster.run(1_000);
        long before = ClusterTwin.partition(cluster.image, 1).copies().position();

        cluster.changeReplicasAndBack(1);
        cluster.run(1_000);

        assertThat(ClusterTwin.partition(cluster.image, 1).copies().position()).isEqualTo(before + 2);
    }

    @Test
    void aLeavingNodeWaitsForTheOnlyNodeThatCanTakeItsReplicas() {
        ClusterTwin cluster = new ClusterTwin(4, 8);
        cluster.run(1_000);
        cluster.kill(4);

        cluster.tell(new Leaving(2, true));
        cluster.run(5_000);
        assertThat(cluster.image.nodes()).containsKey(2);
        assertThat(cluster.image.partitions().values())
                .allMatch(partition -> partition.replicas().size() == 3);

        cluster.start(4);
        cluster.run(5_000);
        assertThat(cluster.image.nodes()).containsOnlyKeys(1, 3, 4);
        assertThat(cluster.image.partitions().values())
                .allMatch(partition -> partition.replicas().size() == 3);
    }

    @Test
    void whatADeadNodeHadIsCopiedFromOthersWhenItIsToLeave() {
        ClusterTwin cluster = new ClusterTwin(5, 10);
        cluster.run(1_000);
        cluster.kill(5);
        cluster.run(1_000);

        cluster.tell(new Leaving(5, true));
        cluster.run(5_000);

        assertThat(cluster.held()).doesNotContainKey(5);
        assertThat(cluster.image.partitions().values())
                .allMatch(partition -> partition.copies().voters().size() == 3);
        assertThat(cluster.image.nodes()).containsOnlyKeys(1, 2, 3, 4);
    }

    @Test
    void movesNothingToANodeThatHasLeftSinceThePlan() {
        ClusterTwin cluster = new ClusterTwin(4, 1);
        cluster.run(1_000);
        Placed wish = new Placed(1, List.of(4, 2, 3));
        assertThat(ReassignmentPlanner.isPossible(wish, cluster.image)).isTrue();

        cluster.tell(new Leaving(4, true));
        cluster.run(1_000);

        assertThat(cluster.image.nodes()).doesNotContainKey(4);
        assertThat(ReassignmentPlanner.isPossible(wish, cluster.image)).isFalse();
    }

    @Test
    void movesFewPartitionsAtOnce() {
        ClusterTwin cluster = new ClusterTwin(4, 12);
        cluster.run(1_000);
        ClusterImage image = cluster.image.with(List.of(new Leaving(1, true)), 0);

        int moves = 0;
        for (List<Placed> next = ReassignmentPlanner.next(image);
                !next.isEmpty();
                next = ReassignmentPlanner.next(image)) {
            image = image.with(List.copyOf(next), 0);
            moves += next.size();
        }
        assertThat(moves).as("until somebody has made them").isEqualTo(2);

        Placed first = ReassignmentPlanner.next(cluster.image.with(List.of(new Leaving(1, true)), 0))
                .get(0);
        ActualReplicas done = new ActualReplicas(1_000, first.replicas(), List.of(), 100);
        assertThat(ReassignmentPlanner.next(image.with(List.of(new Held(first.partition(), done)), 0)))
                .hasSize(1);
    }

    @Test
    void aClusterStartsAtTheLevelThatAllFoundersCanRead() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.releases.put(1, ClusterTwin.release(FLOOR + 2));
        cluster.releases.put(2, ClusterTwin.release(FLOOR + 1));
        cluster.releases.put(3, ClusterTwin.release(FLOOR + 2));
        cluster.kill(2);

        cluster.run(1_000);
        assertThat(cluster.image.releases().level()).as("somebody is missing").isZero();

        cluster.start(2);
        cluster.run(1_000);
        assertThat(cluster.image.releases().level()).isEqualTo(FLOOR + 1);
        assertThat(cluster.records.indexOf(new Upgraded(FLOOR + 1)))
                .as("before anybody leads, and writes")
                .isBetween(
                        0,
                        cluster.records.stream()
                                .filter(Nominated.class::isInstance)
                                .map(cluster.records::indexOf)
                                .findFirst()
                                .orElseThrow());
    }

    @Test
    void aNodeThatJoinedAndIsDownDoesNotDelayTheFirstLevel() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        List.of(1, 2, 3).forEach(node -> cluster.releases.put(node, ClusterTwin.release(FLOOR + 2)));
        cluster.releases.put(4, ClusterTwin.release(FLOOR + 1));
        cluster.kill(3);
        cluster.start(4);
        cluster.run(1_000);

        cluster.kill(4);
        cluster.start(3);

        assertThat(cluster.run(1_000)).isPositive();
        assertThat(cluster.image.releases().level()).isEqualTo(FLOOR + 1);
    }

    @Test
    void noPartitionGetsItsFirstLeaderBeforeTheClusterHasALevel() {
        ClusterTwin cluster = new ClusterTwin(5, 10);
        cluster.kill(5);

        cluster.run(5_000);
        assertThat(cluster.records).noneMatch(Nominated.class::isInstance);

        cluster.start(5);
        assertThat(cluster.run(1_000)).isPositive();
    }

    @Test
    void newerProgramsChangeNothingUntilAnAdministratorSaysSo() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.run(1_000);
        for (int node = 1; node <= 3; node++) {
            assertThat(cluster.image.possibleLevel()).isEqualTo(FLOOR);
            cluster.kill(node);
            cluster.run(1_000);
            assertThat(cluster.image.possibleLevel())
                    .as("who is away may come back as it was")
                    .isEqualTo(FLOOR);
            cluster.releases.put(node, ClusterTwin.release(FLOOR + 1));
            cluster.start(node);
            cluster.run(1_000);
        }

        assertThat(cluster.image.releases().level()).isEqualTo(FLOOR);
        assertThat(cluster.image.possibleLevel()).isEqualTo(FLOOR + 1);
        assertThat(cluster.image.releases().byNode().get(3)).isEqualTo(ClusterTwin.release(FLOOR + 1));
    }

    @Test
    void whoCannotReadWhatIsWrittenDoesNotComeBack() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        for (int node = 1; node <= 3; node++) {
            cluster.releases.put(node, ClusterTwin.release(FLOOR + 1));
        }
        cluster.run(1_000);
        cluster.kill(3);
        cluster.run(1_000);

        cluster.releases.remove(3);
        cluster.start(3);
        cluster.run(1_000);

        assertThat(cluster.image.isPresent(3)).isFalse();
    }

    @Test
    void aLevelBelowTheFloorIsRaisedFirstAlsoWithoutAnOfflineNode() {
        ClusterTwin cluster = new ClusterTwin(3, 3);
        cluster.tell(new Upgraded(1));
        cluster.tell(new MetadataRecord.NodeCame(3, 1, "", ""));
        cluster.tell(new MetadataRecord.Runs(3, ClusterTwin.release(1)));
        cluster.kill(3);

        cluster.run(1_000);

        assertThat(cluster.records).startsWith(new Upgraded(FLOOR)).containsOnlyOnce(new Upgraded(FLOOR));
        assertThat(cluster.image.releases().level()).isEqualTo(FLOOR);
    }

    @Test
    void nomineesThatReportAnOfflineBetterCandidateDoNotRunThroughEpochs() {
        ClusterTwin cluster = new ClusterTwin(3, 1);
        cluster.run(1_000);
        cluster.behind.addAll(List.of(2, 3));

        cluster.kill(1);
        cluster.run(5_000);

        assertThat(ClusterTwin.partition(cluster.image, 1).nominatedEpoch()).isBetween(5L, 15L);
        cluster.behind.clear();
        assertThat(cluster.run(1_000)).isBetween(1, 600);
    }
}
