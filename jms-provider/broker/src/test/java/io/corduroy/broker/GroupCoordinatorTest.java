package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.group.GroupError;
import io.corduroy.protocol.group.GroupMember;
import io.corduroy.protocol.group.GroupOffset;
import io.corduroy.protocol.group.GroupRequest;
import io.corduroy.protocol.group.GroupRequest.Operation;
import io.corduroy.protocol.group.GroupState;
import io.corduroy.protocol.group.GroupView;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GroupCoordinatorTest {
    private static final long DAY_MS = 86_400_000;

    private final TestPartition partition = new TestPartition(
            BrokerConfig.defaults().toBuilder().memoryBytes(8 << 20).build());
    private final GroupClient leader = new GroupClient(partition, "ada");
    private GroupClient follower = new GroupClient(partition, "bob");
    private final GroupClient other = new GroupClient(partition, "eve");

    private void formGroup() {
        leader.join().await();
        follower.join();
        leader.join().await();
        follower.await();
        follower.tell(follower.syncRequest());
        assertThat(GroupClient.assignmentOf(leader.ask(leader.syncRequest()))).isEqualTo("0/2");
        assertThat(GroupClient.assignmentOf(follower.await())).isEqualTo("1/2");
    }

    @Test
    void aGroupCanBeDeletedAsSoonAsItsLastSessionHasTimedOut() {
        formGroup();
        partition.advance(50);
        leader.heartbeat();
        partition.advance(GroupClient.SESSION_MS - 40); // the timer removes the follower, and pauses
        partition.advance(40);

        assertThat(other.ask(Operation.DELETE).error()).isEqualTo(GroupError.NONE);
    }

    @Test
    void anEmptyGroupWaitsAfterEachNewMember() {
        List.of(leader, follower, other).forEach(member -> member.initialDelayMs = 3_000);
        leader.join();
        partition.advance(2_000);
        follower.join();
        partition.advance(2_000);
        assertThat(leader.poll()).isEmpty();

        partition.advance(1_500);

        assertThat(leader.await().group().members()).hasSize(2);
        assertThat(follower.await().group().generation()).isEqualTo(1);
        other.join();
        leader.join();
        assertThat(follower.join().await().group().generation())
                .as("later rebalances do not wait")
                .isEqualTo(2);
    }

    @Test
    void theInitialDelayEndsWithTheRebalanceTimeout() {
        leader.initialDelayMs = 10 * GroupClient.REBALANCE_MS;
        leader.join();

        partition.advance(GroupClient.REBALANCE_MS + 500);

        assertThat(leader.await().succeeded()).isTrue();
    }

    @Test
    void theLeaderEpochOfAnOffsetSurvivesARestart() {
        leader.ask(leader.request(Operation.COMMIT).withOffsets(List.of(new GroupOffset("t", 0, "1", 5, "", 0, 9))));
        partition.assertRebuilt();

        partition.crash();
        leader.reconnect(partition);

        assertThat(leader.ask(Operation.FETCH_OFFSETS).group().offsets())
                .extracting(GroupOffset::leaderEpoch)
                .containsExactly(9);
    }

    @Test
    void onlyMembersOfTheCurrentGenerationCommit() {
        formGroup();
        assertThat(other.commit(9)).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        follower.ask(Operation.LEAVE);

        assertThat(follower.commit(9)).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        assertThat(leader.heartbeat()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        assertThat(leader.commit(5)).isEqualTo(GroupError.NONE);
        GroupRequest outdated = leader.commitRequest(9);
        leader.join().await();
        assertThat(leader.commit(9)).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        assertThat(leader.ask(outdated).error()).isEqualTo(GroupError.ILLEGAL_GENERATION);
        assertThat(other.committed()).containsExactly(5L);
    }

    @Test
    void aStableGroupSurvivesARestartWithoutARebalance() {
        formGroup();
        leader.commit(5);
        partition.assertRebuilt();

        partition.crash();
        follower.reconnect(partition);

        assertThat(follower.heartbeat()).isEqualTo(GroupError.NONE);
        assertThat(GroupClient.assignmentOf(follower.ask(Operation.SYNC))).isEqualTo("1/2");
        assertThat(follower.committed()).containsExactly(5L);
    }

    @Test
    void aSilentMemberIsRemovedAfterItsSessionTimeout() {
        formGroup();

        partition.advance(9_000);
        assertThat(leader.heartbeat()).isEqualTo(GroupError.NONE);
        partition.advance(1_500);

        assertThat(leader.heartbeat()).isEqualTo(GroupError.REBALANCE_IN_PROGRESS);
        assertThat(follower.heartbeat()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void heartbeatsDoNotKeepAMemberThatNeverJoinsOrSyncs() {
        formGroup();
        leader.join();

        outlastRebalance(follower);
        assertThat(leader.await().group().members()).hasSize(1);
        outlastRebalance(leader);

        assertThat(other.ask(Operation.DESCRIBE).group().state()).isEqualTo(GroupState.EMPTY);
    }

    private void outlastRebalance(GroupClient member) {
        partition.advance(8_000);
        assertThat(member.heartbeat()).isNotEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        partition.advance(8_000);
        assertThat(member.heartbeat()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
    }

    @Test
    void aStaticMemberTakesOverItsAssignmentAndFencesItsPredecessor() {
        leader.instanceId = "i";
        other.instanceId = "i";
        formGroup();

        GroupView returned = other.join().await().group();
        assertThat(returned.leader()).isEqualTo(leader.id);
        assertThat(returned.members()).extracting(GroupMember::id).containsOnly(other.id, follower.id);

        assertThat(GroupClient.assignmentOf(other.ask(Operation.SYNC))).isEqualTo("0/2");
        assertThat(follower.heartbeat()).isEqualTo(GroupError.NONE);
        partition.crash();
        leader.reconnect(partition);
        assertThat(leader.commit(1)).isEqualTo(GroupError.FENCED_INSTANCE_ID);
    }

    @Test
    void joinsAreValidatedWithoutDisturbingTheGroup() {
        leader.protocols = List.of("sticky", "range");
        formGroup();

        assertThat(other.ask(other.joinRequest(Operation.JOIN_IN_TWO_STEPS)).error())
                .isEqualTo(GroupError.MEMBER_ID_REQUIRED);
        other.id = "made-up";
        assertThat(other.join().await().error()).isEqualTo(GroupError.UNKNOWN_MEMBER_ID);
        other.protocols = List.of("sticky");
        assertThat(other.join().await().error()).isEqualTo(GroupError.INCONSISTENT_GROUP_PROTOCOL);
        other.sessionMs = 5_999;
        assertThat(other.join().await().error()).isEqualTo(GroupError.INVALID_SESSION_TIMEOUT);

        assertThat(follower.join().await().group().protocol()).isEqualTo("range");
        assertThat(leader.heartbeat()).isEqualTo(GroupError.NONE);
    }

    @Test
    void offsetsExpireAWeekAfterTheLastMemberIsGone() {
        formGroup();
        leader.commit(5);
        partition.advance(3 * DAY_MS);

        partition.advance(6 * DAY_MS);
        assertThat(other.committed()).containsExactly(5L);
        partition.advance(2 * DAY_MS);

        assertThat(other.ask(Operation.DESCRIBE).error()).isEqualTo(GroupError.GROUP_ID_NOT_FOUND);
        assertThat(partition.engine.state().groups().all()).isEmpty();
    }

    @Test
    void aUserCannotSeeOrDisturbAGroupOfOtherTopics() {
        GroupClient.enforce(partition, Map.of("user:ada", "news", "user:eve", "weather"));
        assertThat(other.join().await().error()).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
        assertThat(other.commit(1)).isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED);
        follower = new GroupClient(partition, "ada");
        formGroup();
        other.topic = "weather";
        other.id = leader.id;

        assertThat(Operation.values())
                .filteredOn(each -> each != Operation.LIST)
                .allSatisfy(
                        each -> assertThat(other.ask(other.joinRequest(each)).error())
                                .isEqualTo(GroupError.GROUP_AUTHORIZATION_FAILED));

        assertThat(other.ask(GroupRequest.of(Operation.LIST, "")).groups()).isEmpty();
        assertThat(leader.ask(GroupRequest.of(Operation.LIST, "")).groups()).hasSize(1);
        assertThat(leader.heartbeat()).isEqualTo(GroupError.NONE);
    }

    @Test
    void groupsAreBoundedAndListedInPages() {
        formGroup();

        assertThat(commitBytes("huge", 300_000)).isEqualTo(GroupError.INVALID_COMMIT_OFFSET_SIZE);
        assertThat(Stream.concat(Stream.of("a", "b"), IntStream.range(0, 25).mapToObj(i -> "c" + i)))
                .map(name -> commitBytes(name, 200_000))
                .containsOnly(GroupError.NONE);
        assertThat(commitBytes("d", 200_000)).isEqualTo(GroupError.INVALID_COMMIT_OFFSET_SIZE);
        assertThat(commitBytes("a", 200_000)).isEqualTo(GroupError.NONE);
        assertThat(other.ask(GroupRequest.of(Operation.LIST, "a")).groups())
                .map(GroupView::name)
                .containsExactly("b");

        other.ask(GroupRequest.of(Operation.DELETE, "a"));
        assertThat(commitBytes("d", 200_000)).isEqualTo(GroupError.NONE);
    }

    private GroupError commitBytes(String group, int bytes) {
        return other.ask(GroupRequest.of(Operation.COMMIT, group)
                        .withOffsets(List.of(new GroupOffset("t", 0, "1", 1, "x".repeat(bytes), 0))))
                .error();
    }

    @Test
    void onlyTheHomeWithALeaseReturnsOffsets() {
        TestPartition replicated = Failover.from(partition, new Random(1));
        other.reconnect(replicated);

        replicated.cutOff = true;
        assertThat(other.ask(Operation.FETCH_OFFSETS).error()).isEqualTo(GroupError.COORDINATOR_NOT_AVAILABLE);
        replicated.placement = name -> 2;
        assertThat(other.ask(Operation.FETCH_OFFSETS).error()).isEqualTo(GroupError.NOT_COORDINATOR);
    }
}
