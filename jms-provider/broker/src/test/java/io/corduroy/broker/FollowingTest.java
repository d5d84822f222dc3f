package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.broker.state.destination.Destination;
import io.corduroy.log.Durability;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ServerFrame;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A partition whose log another replica writes, until it is elected. */
class FollowingTest {
    private final TestPartition leader = new TestPartition();
    private final TestPartition follower = TestPartition.following(2);
    private final TestClient client = TestClient.attached(leader);
    private final int queue = client.open(TestClient.ORDERS);
    private final long producer = client.producer(1);

    @Test
    void hasTheLeadersStateWhenItHasItsLog() {
        client.send(producer, queue, "a", "b", "c");
        client.consume(1, queue, 2);
        client.done(client.acknowledgment(1, 0, client.takeDeliveries()));
        leader.settle();

        follower.copy(leader);

        assertThat(follower.engine.isFullyApplied()).isTrue();
        assertThat(follower.engine.state().stateHash())
                .isEqualTo(leader.engine.state().stateHash());
    }

    @Test
    void goesOnAsLeaderWhereTheOtherOneStopped() {
        client.send(producer, queue, "a", "b", "c");
        client.consume(1, queue, 1);
        List<ServerFrame.Deliver> seen = client.takeDeliveries();
        client.done(client.acknowledgment(1, 0, seen));
        leader.settle();
        follower.copy(leader);

        follower.lead();
        TestClient other = TestClient.attached(follower);
        int there = other.open(TestClient.ORDERS);
        other.consume(1, there, 10);
        follower.advance(60_000); // the former clients do not come

        assertThat(other.takeTexts()).containsExactly("b", "c");
    }

    @Test
    void deliversABacklogAsLeaderThatItsMetricsReadAsFollower() {
        TestPartition uncached = TestPartition.following(TestPartition.SMALL.withCacheBytes(0, 0), 3);
        client.send(producer, queue, "a");
        int other = client.open(new DestinationName(DestinationName.Kind.QUEUE, "other"));
        client.send(producer, other, "b");
        uncached.copy(leader);
        for (int sampled : List.of(queue, other)) { // the second read evicts the first
            Destination destination =
                    Objects.requireNonNull(uncached.engine.state().destination(sampled));
            assertThat(uncached.engine.oldestMessageMs(destination)).isEmpty();
            uncached.settle();
        }

        uncached.lead();
        TestClient next = TestClient.attached(uncached);
        next.consume(1, next.open(TestClient.ORDERS), 10);
        uncached.advance(60_000);

        assertThat(next.takeTexts()).containsExactly("a");
    }

    @Test
    void dispatchesNothingWhileAnotherOneMayLead() {
        client.send(producer, queue, "a");
        leader.settle();
        follower.copy(leader);
        follower.lead();
        TestClient other = TestClient.attached(follower);
        int there = other.open(TestClient.ORDERS);
        follower.advance(60_000);

        follower.cutOff = true;
        other.consume(1, there, 10);
        assertThat(other.takeTexts()).isEmpty();
        follower.cutOff = false;
        follower.settle();

        assertThat(other.takeTexts()).containsExactly("a");
    }

    @Test
    void countsNothingAsItsOwnThatItsReplicaAppends() {
        follower.copy(leader);
        follower.lead();
        follower.log.sealForRead();
        follower.log.append(follower.nowMs, ByteBuffer.wrap(new byte[] {-1, 3}), Durability.FSYNCED);
        follower.log.sealForRead();
        follower.settle();

        TestClient other = TestClient.attached(follower); // which was told so before it was written

        assertThat(other.open(TestClient.ORDERS)).isPositive();
    }

    @Test
    void flushesWhatItsReplicaAppendsBehindUncommittedRecords() {
        follower.copy(leader);
        follower.lead();
        TestClient other = TestClient.attached(follower);
        follower.commitsUpTo = follower.log.endPosition();
        follower.command(other, other.admin("queue.create", Map.of("name", "uncommitted")));
        follower.settle();

        follower.log.append(follower.nowMs, ByteBuffer.wrap(new byte[] {-1, 3}), Durability.FSYNCED);
        follower.log.sealForRead();
        follower.settle();

        assertThat(follower.log.appliedPosition()).isEqualTo(follower.commitsUpTo);
        assertThat(follower.log.fsyncedPosition()).isEqualTo(follower.log.endPosition());
    }

    @Test
    void keepsInACheckpointWhatItsReplicaNeeds() {
        client.send(producer, queue, "a");
        follower.copy(leader);
        long before = follower.engine.state().stateHash();
        follower.engine.checkpoint();
        follower.settle();

        follower.crash();

        assertThat(follower.engine.state().stateHash()).isEqualTo(before);
    }

    @Test
    void refusesToLeadBeforeItHasAppliedEverything() {
        client.send(producer, queue, "a");
        follower.log.appendCopy(Objects.requireNonNull(leader.log.reader().cached(0)));

        assertThatThrownBy(follower::lead).isInstanceOf(IllegalStateException.class);
    }
}
