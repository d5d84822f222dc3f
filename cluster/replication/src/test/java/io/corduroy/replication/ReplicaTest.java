package io.corduroy.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.replication.PeerMessage.AppendAnswer;
import io.corduroy.replication.PeerMessage.AppendRequest;
import io.corduroy.replication.PeerMessage.VoteAnswer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What replicas do when one thing happens at a time. */
@Tag("slow")
class ReplicaTest extends ThreeReplicas {
    @Test
    void noReplicaLeadsWithoutANomination() {
        cluster.advance(1000 * MS);

        assertThat(cluster.nodes()).noneMatch(node -> node.replica().isLeading());
    }

    @Test
    void aNomineeLeadsAndTheOthersHaveWhatItAppends() {
        elect(1);

        node(1).append("one", 100);
        cluster.advance(30 * MS);

        assertThat(isServing(1)).isTrue();
        assertThat(commit(1)).isEqualTo(node(1).endPosition()).isGreaterThan(100);
        assertThat(List.of(commit(0), commit(2))).containsOnly(commit(1));
    }

    @Test
    void aVoterStaysIfItsQuorumWouldRestOnANodeThatHasJustGone() {
        SimulatedNode leader = elect(0);
        cluster.isolate(2, true);
        cluster.advance(MS);

        for (int i = 0; i < 100; i++) {
            leader.replica().moveTowards(new Membership(List.of(0, 2), List.of()), 0, leader.clockNs());
            cluster.advance(10 * MS);
        }

        assertThat(leader.replica().membership().voters()).containsExactly(0, 1, 2);
        assertThat(isServing(0)).isTrue();
    }

    @Test
    void aFollowerThatHasLostAnAcknowledgedBatchGetsItAgain() {
        elect(0);
        node(0).append("one", 100);
        cluster.advance(30 * MS);
        node(2).stopWithDamagedTail();
        node(2).start();
        assertThat(node(2).endPosition()).isLessThan(commit(0));

        cluster.advance(100 * MS);

        assertThat(commit(2)).isEqualTo(commit(0));
    }

    @Test
    void aFollowerWhoseLastEpochTheLeaderHasForgottenGetsACopy() {
        cluster.deleteWhatIsApplied();
        long oldEpoch = elect(0).replica().epoch();
        long end = node(2).endPosition();
        cluster.isolate(2, true);
        SimulatedNode leader = elect(1);
        cluster.advance(30 * MS);
        long epoch = leader.replica().epoch();
        // The follower acknowledges the end of the old epoch, and reports that it missed the next batch.
        node(2).receive(1, new AppendRequest(epoch, end, oldEpoch, List.of(), end, 0, leader.clockNs()));
        leader.receive(2, new AppendAnswer(epoch, false, end, end, oldEpoch, end, leader.clockNs(), node(2).disk()));
        for (int i = 0; i < 200; i++) {
            leader.append("message " + i, 100);
            cluster.advance(3 * MS);
            leader.checkpoint();
        }
        assertThat(leader.firstPosition()).isGreaterThan(end);

        cluster.isolate(2, false);
        cluster.advance(600 * MS);

        assertThat(node(2).copies()).isEqualTo(1);
        assertThat(commit(2)).isEqualTo(leader.endPosition());
    }

    @Test
    void aMajorityIsEnoughAndAnAbsentReplicaCatchesUp() {
        elect(0);
        cluster.isolate(2, true);
        for (int i = 0; i < 100; i++) {
            node(0).append("message " + i, 100);
            cluster.advance(3 * MS);
        }
        cluster.advance(10 * MS);
        long committed = commit(0);
        long behind = commit(2);

        cluster.isolate(2, false);
        cluster.advance(100 * MS);

        assertThat(committed).isEqualTo(node(0).endPosition()).isGreaterThan(behind + 10_000);
        assertThat(commit(2)).isEqualTo(committed);
    }

    @Test
    void nothingIsReadTwiceForTwoThatCatchUpFromDifferentPlaces() {
        SimulatedCluster five = SimulatedCluster.calm(5);
        five.advance(100 * MS);
        five.nominate(0, five.nextEpoch());
        five.advance(30 * MS);
        SimulatedNode leader = five.nodes().get(0);
        for (List<Integer> learners : List.of(List.of(3), List.of(3, 4))) {
            leader.replica().changeMembership(new Membership(List.of(0, 1, 2), learners), leader.clockNs());
            leader.settle();
            five.advance(100 * MS);
        }
        for (int away : List.of(3, 4)) {
            five.isolate(away, true);
            for (int i = 0; i < 300; i++) {
                leader.append("message " + i, 100);
                five.advance(MS);
            }
        }
        List<SimulatedNode> behind = five.nodes().subList(3, 5);
        long missed = behind.stream()
                .mapToLong(node -> leader.endPosition() - node.endPosition())
                .sum();

        five.isolate(3, false);
        five.isolate(4, false);
        five.advance(1_000 * MS);

        assertThat(behind).allMatch(node -> node.endPosition() == leader.endPosition());
        assertThat(leader.readCount()).isBetween(50, (int) (missed / 512));
    }

    @Test
    void whoHasNoRoomIsNotSentTheSameAgainAndAgain() {
        elect(0);
        node(2).fillDisk();
        for (int i = 0; i < 1_000; i++) {
            node(0).append("message " + i, 100);
            cluster.advance(MS);
        }
        int before = cluster.sentCount();

        cluster.advance(1_000 * MS);

        assertThat(commit(0)).isEqualTo(node(0).endPosition()).isGreaterThan(node(2).endPosition());
        assertThat(cluster.sentCount() - before)
                .as("with a heartbeat each 10 ms, and its answers")
                .isLessThan(1_500);
    }

    @Test
    void aLeaderLearnsThatNoQuorumHasSpaceAndCommitsIntoItsReserve() {
        SimulatedNode leader = elect(0);
        cluster.advance(100 * MS);
        node(2).fillDisk();
        while (!node(2).log().space().isOutOfSpace()) {
            leader.append("message", 100);
            cluster.advance(10 * MS);
        }
        cluster.advance(30 * MS);
        assertThat(leader.replica().roomEndPosition()).isEqualTo(Long.MAX_VALUE);

        cluster.isolate(1, true);
        cluster.advance(1_000 * MS);
        leader.append("acknowledgment", 100);
        cluster.advance(30 * MS);

        assertThat(commit(0)).isEqualTo(leader.endPosition());
        assertThat(leader.replica().roomEndPosition())
                .isEqualTo(leader.endPosition() + node(2).log().roomBytes());
        cluster.isolate(1, false);
        cluster.advance(100 * MS);
        assertThat(leader.replica().roomEndPosition()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void aLeaderWithoutAMajorityCommitsNothingAndStopsServing() {
        elect(0);
        long before = commit(0);
        cluster.isolate(0, true);

        node(0).append("in vain", 100);
        boolean first = isServing(0);
        cluster.advance(90 * MS);

        assertThat(first).isTrue();
        assertThat(isServing(0)).isFalse();
        assertThat(commit(0)).isEqualTo(before);
    }

    @Test
    void whatNoMajorityHadGivesWayToTheNextLeader() {
        elect(0);
        cluster.isolate(0, true);
        node(0).append("in vain", 100);
        elect(1);
        node(1).append("kept", 50);
        cluster.advance(30 * MS);

        cluster.isolate(0, false);
        cluster.advance(50 * MS);

        assertThat(node(0).replica().leader(node(0).clockNs())).isEqualTo(1);
        assertThat(node(0).endPosition()).isEqualTo(node(1).endPosition());
        assertThat(commit(0)).isEqualTo(commit(1));
    }

    @Test
    void aLeaderHandsOverWithinLessThanALease() {
        elect(0);
        node(0).append("one", 100);
        cluster.advance(10 * MS);

        cluster.nominate(2, cluster.nextEpoch());
        cluster.advance(40 * MS); // a lease is 80

        assertThat(isServing(0)).isFalse();
        assertThat(isServing(2)).isTrue();
        assertThat(commit(2)).isGreaterThan(commit(0) - 1);
    }

    @Test
    void aLeaderThatIsNotHeardIsNotThoughtToLead() {
        elect(0);
        cluster.advance(20 * MS);
        int before = node(1).replica().leader(node(1).clockNs());

        node(0).stop(false); // as if its disk had failed: its process may well be in view
        cluster.advance(200 * MS);

        assertThat(before).isZero();
        assertThat(node(1).replica().leader(node(1).clockNs())).isEqualTo(-1);
    }

    @Test
    void aResigningLeaderIsFollowedByTheReplicaWithTheLeastLag() {
        elect(0);
        cluster.isolate(1, true);
        node(0).append("one", 100);
        cluster.advance(20 * MS);

        node(0).replica().resign(node(0).clockNs());
        cluster.advance(40 * MS);

        assertThat(isServing(2)).isTrue();
        assertThat(isServing(0)).isFalse();
    }

    @Test
    void aLearnerCopiesBeforeItHasAVote() {
        SimulatedCluster five = SimulatedCluster.calm(5);
        five.advance(100 * MS);
        five.nominate(0, 1);
        five.advance(30 * MS);
        SimulatedNode leader = five.nodes().get(0);
        Membership now = leader.replica().membership();
        assertThat(now.voters()).hasSize(3);

        boolean atOnce = leader.replica().changeMembership(Membership.of(0, 1, 2, 3), leader.clockNs());
        boolean learning =
                leader.replica().changeMembership(new Membership(now.voters(), List.of(3)), leader.clockNs());
        leader.settle();
        five.advance(100 * MS);
        boolean voting = leader.replica().changeMembership(Membership.of(0, 1, 2, 3), leader.clockNs());
        leader.settle();
        five.advance(30 * MS);

        assertThat(atOnce).isFalse();
        assertThat(learning).isTrue();
        assertThat(voting).isTrue();
        assertThat(five.nodes().get(3).replica().membership()).isEqualTo(Membership.of(0, 1, 2, 3));
    }

    @Test
    void reportsTheEpochOfItsVoteAndTheReplicaWithTheLongerLog() {
        elect(0);
        node(0).append("one", 100);
        cluster.isolate(2, true);
        node(0).append("two", 100);
        cluster.advance(20 * MS);
        node(0).stop(false);
        cluster.isolate(2, false);

        elect(2);

        assertThat(node(2).replica().isLeading()).isFalse();
        assertThat(cluster.better()).contains(1);
    }

    @Test
    void theFirstLeaderNeedsAllVotersAndTheNextOneAMajority() {
        cluster.isolate(2, true);
        elect(0);
        boolean first = isServing(0);
        cluster.isolate(2, false);
        cluster.advance(50 * MS);
        boolean withAll = isServing(0);
        cluster.isolate(0, true);
        elect(1);

        assertThat(first).isFalse();
        assertThat(withAll).isTrue();
        assertThat(isServing(1)).isTrue();
    }

    @Test
    void theFirstLeaderIsFoundThoughAllNodesAreCandidates() {
        for (int delay = 0; delay < 100; delay++) {
            SimulatedCluster three = SimulatedCluster.calm(3);
            three.advance(100 * MS);
            for (SimulatedNode node : List.of(
                    three.nodes().get(delay % 3),
                    three.nodes().get((delay + 1) % 3),
                    three.nodes().get((delay + 2) % 3))) {
                node.replica().onNominated(1 + delay % 2 * node.number, node.number, node.clockNs());
                three.advance(delay * MS / 10);
            }
            three.advance(50 * MS);

            assertThat(three.nodes())
                    .as("nominated %d µs apart", delay * 100)
                    .filteredOn(node -> node.replica().isServing(node.clockNs()))
                    .hasSize(1);
        }
    }

    @Test
    void whoHasLostItsDiskGetsItsVoteBackWithEverythingElse() {
        elect(0);
        node(0).append("one", 100);
        cluster.advance(20 * MS);
        cluster.loseDisk(node(1), 10 * MS);
        cluster.isolate(1, true);
        cluster.advance(20 * MS);
        node(0).append("two", 100);
        cluster.advance(20 * MS);
        long lost = node(0).votesLost(node(0), cluster.nodes());

        cluster.isolate(1, false);
        boolean wasBehind = false;
        for (int passedMs = 0; passedMs < 60; passedMs++) {
            cluster.advance(MS);
            wasBehind |= node(0).replica().behind(node(0).clockNs()).equals(List.of(1));
        }
        List<Integer> behind = node(0).replica().behind(node(0).clockNs());
        node(0).stop(true);
        elect(1);

        assertThat(wasBehind).isTrue();
        assertThat(behind).isEmpty();
        assertThat(lost).isEqualTo(1);
        assertThat(isServing(1)).isTrue();
        assertThat(commit(1)).isGreaterThan(200);
    }

    @Test
    void whoHasLostItsDiskIsNoMajorityWithAnother() {
        elect(0);
        node(0).append("one", 100);
        cluster.advance(20 * MS);
        cluster.isolate(0, true);
        cluster.advance(10 * MS);
        cluster.loseDisk(node(1), 0);
        elect(2);
        elect(1);

        assertThat(isServing(1) || isServing(2)).isFalse();
    }

    @Test
    void countsNoVotesThatWereGivenToTheDiskItHasLost() {
        long lost = node(1).disk();
        cluster.isolate(1, true);
        node(1).loseDisk();
        node(1).start();

        assertThat(leadsWithVotesFor(lost)).isFalse();
        assertThat(leadsWithVotesFor(node(1).disk())).isTrue();
    }

    /** Whether node 1, nominated for the first epoch, counts votes that were granted to this disk ID. */
    private boolean leadsWithVotesFor(long disk) {
        node(1).replica().onNominated(1, 1, node(1).clockNs());
        for (boolean preVote : List.of(true, false)) {
            for (int voter : List.of(0, 2)) {
                long its = node(voter).disk();
                node(1).receive(voter, new VoteAnswer(1, 1, preVote, true, 0, 0, its, disk));
            }
            cluster.advance(10 * MS);
        }
        return node(1).replica().isLeading();
    }

    /** All others have deleted what a node lacks that was away. */
    private static SimulatedCluster withOneThatWasAway() {
        SimulatedCluster three = SimulatedCluster.calm(3);
        three.deleteWhatIsApplied();
        three.advance(100 * MS);
        three.nominate(0, 1);
        three.advance(30 * MS);
        three.isolate(2, true);
        for (int i = 0; i < 200; i++) {
            three.nodes().get(0).append("message " + i, 100);
            three.advance(3 * MS);
            if (i % 50 == 0) {
                three.nodes().forEach(SimulatedNode::checkpoint);
            }
        }
        assertThat(three.nodes().get(1).firstPosition())
                .isGreaterThan(three.nodes().get(2).endPosition());
        three.isolate(2, false);
        return three;
    }

    @Test
    void whoLacksWhatIsDeletedCopiesEverythingAndCanLead() {
        SimulatedCluster three = withOneThatWasAway();
        SimulatedNode copying = three.nodes().get(2);
        three.advance(600 * MS);
        three.nodes().get(0).append("the last one", 100);
        three.advance(20 * MS);
        long committed = three.nodes().get(0).replica().commitPosition();
        three.nodes().get(0).stop(true);
        three.advance(100 * MS);

        three.nominate(2, three.nextEpoch());
        three.advance(30 * MS);

        assertThat(copying.copies()).isEqualTo(1);
        assertThat(copying.replica().isServing(copying.clockNs())).isTrue();
        assertThat(copying.replica().commitPosition()).isGreaterThan(committed);
    }

    /** It would be elected, stop since it has no vote, and be elected again, for ever. */
    @Test
    void whoHasAnotherDiskDoesNotLeadBeforeItHasItsVoteBack() {
        elect(0);
        node(0).append("one", 100);
        cluster.advance(30 * MS);
        cluster.loseDisk(node(1), MS);
        while (!node(1).isUp() || node(1).endPosition() < node(0).endPosition()) {
            cluster.advance(MS);
        }
        node(0).stop(false);
        node(0).start();
        cluster.advance(200 * MS);

        long epoch = cluster.nextEpoch();
        cluster.nominate(1, epoch);
        cluster.advance(50 * MS);
        assertThat(node(1).replica().epoch()).isLessThan(epoch);

        cluster.nominate(2, epoch + 1);
        cluster.advance(50 * MS);
        assertThat(isServing(2)).isTrue();
    }

    /** It would have to be sent everything at once, and disks and links have other work. */
    @Test
    void whoHasNothingCopiesAtItsOwnSpeedThoughNothingIsDeleted() {
        cluster.configure(1 << 20, 1 << 30);
        node(0).stop(true);
        node(0).start();
        elect(0);
        for (int i = 0; i < 100; i++) {
            node(0).append("message " + i, 100);
            cluster.advance(3 * MS);
        }

        cluster.loseDisk(node(1), 10 * MS);
        cluster.advance(600 * MS);

        assertThat(node(1).copies()).isEqualTo(1);
        assertThat(commit(1)).isEqualTo(node(0).endPosition());
    }

    @Test
    void concurrentCopiesShareTheRateLimit() {
        int aloneMs = copyingTakesMs(1);
        int amongFourMs = copyingTakesMs(4);

        assertThat(amongFourMs).isBetween(3 * aloneMs, 5 * aloneMs);
    }

    private static int copyingTakesMs(int replicas) {
        SimulatedCluster three = withOneThatWasAway();
        SimulatedNode copying = three.nodes().get(2);
        copying.stop(true);
        three.configure(2_048, 40_000);
        copying.start();
        int ms = 0;
        while (copying.copies() == 0) {
            if (copying.isUp()) {
                copying.replica().onCopying(replicas);
            }
            three.advance(MS);
            ms++;
        }
        return ms;
    }

    @Test
    void copiesFromTheBeginningWheneverOneOfTheTwoDies() {
        int copies = 0;
        for (int afterMs = 0; afterMs < 30; afterMs++) {
            for (int victim : List.of(0, 2)) {
                SimulatedCluster three = withOneThatWasAway();
                three.advance(afterMs * MS);
                three.nodes().get(victim).stop(true);
                three.advance(100 * MS);
                three.nominate(1, three.nextEpoch());
                three.advance(30 * MS);
                if (!three.nodes().get(victim).isUp()) {
                    three.nodes().get(victim).start();
                }
                three.advance(1500 * MS);

                SimulatedNode leader = three.nodes().get(1);
                assertThat(leader.replica().isServing(leader.clockNs())).isTrue();
                assertThat(three.nodes())
                        .as("node %d dies after %d ms", victim, afterMs)
                        .allMatch(node -> node.replica().commitPosition() == leader.endPosition());
                copies += three.nodes().get(2).copies();
            }
        }
        assertThat(copies).as("completed").isGreaterThanOrEqualTo(60);
    }
}
