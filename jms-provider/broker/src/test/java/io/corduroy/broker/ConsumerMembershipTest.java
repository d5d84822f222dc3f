package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.protocol.group.ConsumerHeartbeat;
import io.corduroy.protocol.group.ConsumerHeartbeat.TopicSize;
import io.corduroy.protocol.group.ConsumerMember;
import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupResponse;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.MemberAssignment;
import io.corduroy.protocol.group.MemberPartition;
import io.corduroy.protocol.group.MemberSubscription;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The coordinator's side of Kafka's consumer protocol. */
class ConsumerMembershipTest {
    private static final int SESSION_MS = 45_000;
    private static final int REBALANCE_MS = 20_000;
    private static final String ID = "A".repeat(22);

    private TestPartition partition = TestPartition.atLevel(ClusterLevel.NEWEST);
    private final GroupClient link = new GroupClient(partition, "ada");
    private final Peer first = new Peer("first", "");
    private final Peer second = new Peer("second", "");
    private List<TopicSize> topics = List.of(new TopicSize("news", ID, 4));

    private final class Peer {
        final GroupMember self;
        GroupClient via = link;
        MemberSubscription subscription = new MemberSubscription(List.of("news"), "", List.of(), "");
        int epoch;
        List<MemberPartition> owned = List.of();
        int lostCount;
        boolean reports = true;

        Peer(String id, String instanceId) {
            self = new GroupMember(
                    id, instanceId, "c", "h", "", SESSION_MS, REBALANCE_MS, List.of(), GroupMember.NO_BYTES);
        }

        /** A heartbeat whose response it does not act on. */
        GroupResponse send(int withEpoch) {
            ConsumerHeartbeat heartbeat = reports
                    ? ConsumerHeartbeat.UNCHANGED.withSubscription(subscription).withOwned(owned)
                    : ConsumerHeartbeat.UNCHANGED;
            GroupResponse response = via.ask(heartbeat.request("g", withEpoch, self));
            return response.error() == GroupError.TOPICS_REQUIRED
                    ? via.ask(heartbeat.withTopics(topics).request("g", withEpoch, self))
                    : response;
        }

        List<MemberPartition> beat() {
            GroupResponse response = send(epoch);
            assertThat(response.error()).isEqualTo(GroupError.NONE);
            MemberAssignment given =
                    ConsumerMember.of(response.group().members().get(0)).assignment();
            lostCount += (int) owned.stream()
                    .filter(Predicate.not(given.assigned()::contains))
                    .count();
            epoch = given.epoch();
            owned = given.assigned();
            return owned;
        }

        GroupError commit(int withEpoch, MemberPartition of) {
            return via.ask(GroupRequest.of(Operation.COMMIT, "g", withEpoch, self)
                            .withOffsets(List.of(new GroupOffset("news", of.index(), "", 7, "", 0))))
                    .error();
        }
    }

    private void settle(Peer... peers) {
        for (int round = 0; round < 4; round++) {
            partition.advance(5_000);
            Stream.of(peers).forEach(Peer::beat);
        }
        assertThat(link.ask(Operation.DESCRIBE).group().state()).isEqualTo(GroupState.STABLE);
    }

    private void restart() {
        partition.assertRebuilt();
        partition.crash();
        link.reconnect(partition);
    }

    @Test
    void aPartitionMovesOnlyAfterItsOwnerHasConfirmedEvenAcrossARestart() {
        settle(first);
        int epoch = first.epoch;

        assertThat(second.beat()).isEmpty();
        assertThat(first.beat()).hasSize(2);
        assertThat(first.epoch).isEqualTo(epoch);
        restart();
        assertThat(second.beat()).isEmpty();
        first.beat();

        assertThat(second.beat()).hasSize(2).doesNotContainAnyElementsOf(first.owned);
    }

    @Test
    void aPartitionThatReturnsDuringItsRevocationStaysOwned() {
        settle(first);
        second.beat();
        first.beat();
        second.send(ConsumerHeartbeat.LEAVE);
        assertThat(first.beat()).hasSize(4);

        partition.advance(1_000);
        assertThat(new Peer("third", "").beat()).isEmpty();
    }

    /** librdkafka confirms only an assignment that differs from the one it has, so no further report would come. */
    @Test
    void aPartitionThatItsMemberNeverTookNeedsNoConfirmation() {
        settle(first, second);
        List<MemberPartition> taken = first.owned;
        second.send(ConsumerHeartbeat.LEAVE);
        assertThat(first.beat()).hasSize(4);
        first.owned = taken;
        partition.advance(1_000);
        Peer third = new Peer("third", "");
        third.beat();

        assertThat(first.beat()).isEqualTo(taken);

        assertThat(third.beat()).hasSize(2);
    }

    /** librdkafka repeats its first heartbeat while it resolves its first assignment, and takes that before it reads the response. */
    @Test
    void aStartingMemberKeepsItsPartitionsUntilItKnowsOfTheirLoss() {
        first.beat();
        first.owned = List.of();
        partition.advance(1_000);
        second.beat();

        assertThat(first.beat()).hasSize(2);
        assertThat(second.beat()).isEmpty();

        first.owned = List.of();
        first.beat();
        assertThat(second.beat()).hasSize(2);
    }

    /** A client takes no partition whose topic ID it cannot resolve, and so has nothing to report. */
    @Test
    void anUntakenPartitionOfADeletedTopicNeedsNoReport() {
        first.beat();
        first.reports = false;

        topics = List.of(new TopicSize("news", "Q".repeat(22), 1));
        partition.advance(5_000);
        first.beat();

        assertThat(first.beat()).containsExactly(new MemberPartition("news", "Q".repeat(22), 0));
    }

    @Test
    void anUntakenPartitionOfADeletedMatchNeedsNoReport() {
        first.subscription = new MemberSubscription(List.of(), ".*", List.of(), "");
        first.beat();
        first.reports = false;

        topics = List.of(new TopicSize("sport", "Q".repeat(22), 1));
        partition.advance(5_000);

        assertThat(first.beat()).map(MemberPartition::topic).containsExactly("sport");
    }

    @Test
    void anUntakenPartitionNeedsAReportOnlyWhileItsTopicIsReachable() {
        first.beat();
        first.reports = false;
        partition.advance(5_000);
        second.beat();
        first.beat();
        first.beat();
        assertThat(second.beat()).as("a busy member may still take them").isEmpty();

        topics = List.of(TopicSize.unknown("news"));
        partition.advance(5_000);
        first.beat();

        assertThat(second.beat()).hasSize(2);
    }

    @Test
    void aTakenPartitionOfADeletedTopicNeedsAReportEvenAcrossARestart() {
        settle(first);
        first.reports = false;
        topics = List.of(new TopicSize("news", "Q".repeat(22), 1));
        partition.advance(5_000);

        assertThat(first.beat()).isEmpty();
        restart();
        assertThat(first.beat()).isEmpty();
        first.reports = true;
        first.beat();
        assertThat(first.beat()).hasSize(1);
    }

    @Test
    void aNewMatchIsDividedAtOnce() {
        first.subscription = new MemberSubscription(List.of(), ".*", List.of(), "");
        second.subscription = first.subscription;
        settle(first, second);
        first.lostCount = 0;

        topics = List.of(topics.get(0), new TopicSize("sport", "Q".repeat(22), 4));
        partition.advance(5_000);
        assertThat(first.beat()).hasSize(4);
        restart();
        settle(first, second);

        assertThat(first.lostCount + second.lostCount).isZero();
    }

    @Test
    void aNewMatchGoesOnlyToMembersThatMayConsumeIt() {
        GroupClient.enforce(partition, Map.of("user:ada", "*", "user:eve", "news"));
        GroupClient.share(partition);
        second.via = new GroupClient(partition, "eve");
        first.subscription = new MemberSubscription(List.of(), ".*", List.of(), "");
        second.subscription = first.subscription;
        settle(first, second);

        topics = List.of(topics.get(0), new TopicSize("secret", "Q".repeat(22), 4));
        partition.advance(5_000);
        first.beat();
        assertThat(second.beat()).map(MemberPartition::topic).containsOnly("news");
        settle(first, second);

        assertThat(first.owned)
                .filteredOn(each -> each.topic().equals("secret"))
                .hasSize(4);
    }

    @Test
    void aDeletedMatchMovesNoOtherPartition() {
        first.subscription = new MemberSubscription(List.of(), ".*", List.of(), "");
        second.subscription = first.subscription;
        settle(first, second);
        topics = List.of(topics.get(0), new TopicSize("sport", "Q".repeat(22), 4));
        settle(first, second);
        first.lostCount = 0;
        second.lostCount = 0;

        topics = List.of(topics.get(0));
        settle(first, second);

        assertThat(first.lostCount + second.lostCount).isEqualTo(4);
    }

    @Test
    void lostResponsesAreRepeatedAndOtherEpochsAreFenced() {
        settle(first, second);
        second.send(ConsumerHeartbeat.LEAVE);
        first.send(first.epoch);
        topics = List.of(new TopicSize("news", ID, 6));
        partition.advance(5_000);
        first.send(first.epoch);

        assertThat(first.beat()).hasSize(4);
        assertThat(first.beat()).hasSize(6);
        assertThat(first.send(1).error()).isEqualTo(GroupError.FENCED_MEMBER_EPOCH);
        assertThat(first.send(first.epoch + 1).error()).isEqualTo(GroupError.FENCED_MEMBER_EPOCH);
        first.epoch = ConsumerHeartbeat.JOIN;
        assertThat(first.beat()).hasSize(6);
    }

    @Test
    void anOlderEpochCommitsOnlyWhatTheMemberHasHeldSince() {
        settle(first);
        int old = first.epoch;
        settle(first, second);
        MemberPartition moved = second.owned.get(0);

        assertThat(first.commit(old, first.owned.get(0))).isEqualTo(GroupError.NONE);
        assertThat(first.commit(old, moved)).isEqualTo(GroupError.STALE_MEMBER_EPOCH);
        second.send(ConsumerHeartbeat.LEAVE);
        assertThat(first.beat()).contains(moved);
        restart();
        assertThat(first.commit(old, moved)).isEqualTo(GroupError.STALE_MEMBER_EPOCH);
        assertThat(second.commit(second.epoch, moved)).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aMemberThatDoesNotGiveUpItsPartitionsIsRemoved() {
        settle(first);
        second.beat();
        for (int i = 0; i < 4; i++) {
            assertThat(first.send(first.epoch).succeeded()).isTrue();
            partition.advance(REBALANCE_MS / 4 + 100);
        }

        assertThat(second.beat()).hasSize(4);
        assertThat(first.send(first.epoch).error()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aStaticMemberKeepsItsPartitionsForTheSessionTimeout() {
        Peer old = new Peer("old", "one");
        Peer successor = new Peer("new", "one");
        settle(first, old);
        assertThat(successor.send(ConsumerHeartbeat.JOIN).error()).isEqualTo(GroupError.UNRELEASED_INSTANCE_ID);

        old.send(ConsumerHeartbeat.AWAY);
        restart();
        assertThat(first.beat()).hasSize(2);
        assertThat(successor.beat()).isEqualTo(old.owned);
        restart();
        assertThat(old.send(old.epoch).error()).isEqualTo(GroupError.FENCED_INSTANCE_ID);

        successor.send(ConsumerHeartbeat.AWAY);
        partition.advance(20_000);
        assertThat(first.beat()).hasSize(2);
        partition.advance(SESSION_MS - 19_000);
        assertThat(first.beat()).hasSize(4);
    }

    @Test
    void onlyAConfirmedDeletionRevokesATopic() {
        settle(first);
        restart();
        for (TopicSize doubtful : List.of(TopicSize.unknown("news"), new TopicSize("news", ID, 2))) {
            topics = List.of(doubtful);
            settle(first);
            assertThat(first.lostCount).isZero();
        }

        topics = List.of(new TopicSize("news", "Q".repeat(22), 1));
        settle(first);
        assertThat(first.owned).containsExactly(new MemberPartition("news", "Q".repeat(22), 0));
        topics = List.of(TopicSize.missing("news"));
        settle(first);
        assertThat(first.owned).isEmpty();
    }

    @Test
    void onlyAnEmptyGroupChangesItsProtocolAndItKeepsItsOffsets() {
        GroupClient classic = new GroupClient(partition, "ada");
        settle(first);
        first.commit(first.epoch, first.owned.get(0));
        assertThat(classic.join().await().error()).isEqualTo(GroupError.COORDINATOR_LOAD_IN_PROGRESS);

        first.send(ConsumerHeartbeat.LEAVE);
        assertThat(classic.join().await().group().generation()).isGreaterThan(first.epoch);
        assertThat(second.send(ConsumerHeartbeat.JOIN).error()).isEqualTo(GroupError.COORDINATOR_LOAD_IN_PROGRESS);
        classic.ask(Operation.LEAVE);
        assertThat(second.beat()).hasSize(4);

        restart();
        assertThat(link.ask(Operation.DESCRIBE).group().members())
                .map(GroupMember::id)
                .containsExactly("second");
        assertThat(link.committed()).containsExactly(7L);
    }

    @Test
    void aMemberBelongsToItsUserAndReadsOnlyWhatThatMayConsume() {
        GroupClient.enforce(partition, Map.of("user:ada", "news", "user:eve", "news"));
        topics = List.of(new TopicSize("news", ID, 1), new TopicSize("secret", "Q".repeat(22), 1));
        first.subscription = new MemberSubscription(List.of(), ".*", List.of(), "");
        second.subscription = new MemberSubscription(List.of("secret"), "", List.of(), "");

        assertThat(first.beat()).map(MemberPartition::topic).containsExactly("news");
        assertThat(second.send(ConsumerHeartbeat.JOIN).error()).isEqualTo(GroupError.TOPIC_AUTHORIZATION_FAILED);
        first.via = new GroupClient(partition, "eve");
        assertThat(first.send(ConsumerHeartbeat.LEAVE).error()).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    void aMemberBeyondTheLimitsAffectsNoOther() {
        settle(first);
        topics = IntStream.range(0, 200)
                .mapToObj(i -> new TopicSize("t" + i, ID, 256))
                .toList();
        second.subscription = new MemberSubscription(List.of(), "t.*", List.of(), "");
        assertThat(second.send(ConsumerHeartbeat.JOIN).error()).isEqualTo(GroupError.GROUP_MAX_SIZE_REACHED);
        for (TopicSize forged :
                List.of(new TopicSize("news", ID, 257), new TopicSize("news", "?", 4), TopicSize.missing(""))) {
            topics = List.of(forged);
            assertThat(second.send(ConsumerHeartbeat.JOIN).error()).isEqualTo(GroupError.INVALID_REQUEST);
        }

        assertThat(first.beat()).hasSize(4);
    }

    @Test
    void oneJoinAmong200MembersMovesOnePartitionAndARestartNone() {
        partition.checking = false;
        topics = List.of(new TopicSize("news", ID, 256));
        Peer[] all = IntStream.rangeClosed(0, 200)
                .mapToObj(i -> new Peer("member-" + i, ""))
                .toArray(Peer[]::new);
        settle(Arrays.copyOf(all, 200));
        Stream.of(all).forEach(each -> each.lostCount = 0);
        long before = partition.log.appendPosition();

        settle(all);

        System.out.println("bytes appended for one join: " + (partition.log.appendPosition() - before));
        assertThat(partition.log.appendPosition() - before).isBetween(1L, 1_200L);
        assertThat(all[200].owned).hasSize(1);
        restart();
        before = partition.log.appendPosition();
        settle(all);
        assertThat(partition.log.appendPosition()).isEqualTo(before);
        assertThat(Stream.of(all).mapToInt(each -> each.lostCount).sum()).isOne();
    }
}
