package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.journal.Journal;
import io.corduroy.broker.record.MoveReason;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.LaneRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One short record can end very many messages. Every replica releases them over several turns, with the same result. */
@Tag("slow")
class BulkRemovalTest {
    private static final int MESSAGES = 3 * Threshold.VISITS_PER_TURN.standard();
    private static final int MOST_PER_TURN = 2 * Threshold.VISITS_PER_TURN.standard();
    private static final long DELAY_MS = 600_000;

    private final TestPartition leader = new TestPartition();
    private final TestPartition follower = TestPartition.following(2);
    private final TestClient client = TestClient.attached(leader);
    private final long producer = client.producer(1);
    private final int other = client.open(TestClient.ORDERS);

    /** Counts the records that each turn releases. */
    private static final class Releases {
        long most;
        long live;

        Releases(TestPartition partition) {
            live = partition.liveRecords();
            partition.afterTurn = () -> {
                most = Math.max(most, live - partition.liveRecords());
                live = partition.liveRecords();
            };
        }
    }

    BulkRemovalTest() {
        leader.checking = false;
        follower.checking = false;
    }

    private int create(String name, Map<String, String> arguments) {
        client.done(client.admin("queue.create", arguments));
        return client.open(new DestinationName(DestinationName.Kind.QUEUE, name));
    }

    private void sendDelayed(int destination, String text) {
        client.tell(client.draft(producer, destination, text)
                .deliveryDelayMs(DELAY_MS)
                .frame());
    }

    /** Returns the texts of the messages that were sent to the other queue in between. */
    private List<String> fillWithDelayed(int queue) {
        List<String> others = new ArrayList<>();
        for (int i = 0; i < MESSAGES; i++) {
            sendDelayed(queue, "");
            if (i % 1_000 == 0) {
                others.add("m" + i);
                sendDelayed(other, "m" + i);
                leader.settle();
                follower.copy(leader);
            }
        }
        leader.settle();
        follower.copy(leader);
        return others;
    }

    private int queueWithHistory() {
        int queue = create("big", Map.of("name", "big", "retention-time", "1h"));
        client.consume(1, queue, Integer.MAX_VALUE);
        for (int i = 1; i <= MESSAGES; i++) {
            client.tell(client.message(producer, queue, ""));
            if (i % 1_024 == 0) {
                leader.settle();
                client.acknowledge(1, client.takeDeliveries());
                follower.copy(leader);
            }
        }
        client.closeConsumer(1, List.of());
        assertThat(leader.liveRecords()).isEqualTo(MESSAGES);
        return queue;
    }

    private ClientFrame.Admin retention(String time) {
        return client.admin("queue.alter", Map.of("name", "big", "retention-time", time));
    }

    private void assertReplicasAgree() {
        assertThat(follower.liveRecords()).isEqualTo(leader.liveRecords());
        assertThat(follower.engine.state().stateHash())
                .isEqualTo(leader.engine.state().stateHash());
        leader.engine.assertInvariants();
        follower.engine.assertInvariants();
        leader.assertRebuilt();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void releasesTheDelayedMessagesOfADeletedQueueInSlices(boolean becomeDue) {
        List<String> others = fillWithDelayed(create("big", Map.of("name", "big")));
        leader.engine.checkpoint();
        leader.settle();
        Releases onLeader = new Releases(leader);
        Releases onFollower = new Releases(follower);

        leader.nowMs += becomeDue ? 2 * DELAY_MS : 0;
        client.done(client.admin("queue.delete", Map.of("name", "big", "force", "true")));
        follower.copy(leader);

        assertThat(leader.liveRecords()).isEqualTo(others.size());
        assertThat(onLeader.most).isLessThan(MOST_PER_TURN);
        assertThat(onFollower.most).isLessThan(MOST_PER_TURN);
        assertReplicasAgree();
        leader.advance(2 * DELAY_MS);
        client.consume(1, other, 1_000);
        assertThat(client.takeTexts()).isEqualTo(others);
    }

    @Test
    void aCheckpointBeforeTheLastSliceHoldsNothingOfTheDeletedQueue() {
        List<String> others = fillWithDelayed(create("big", Map.of("name", "big")));
        client.tell(client.admin("queue.delete", Map.of("name", "big", "force", "true")));
        leader.turn();
        leader.runOneTask();
        assertThat(leader.liveRecords()).isBetween(others.size() + 1L, (long) MESSAGES);

        leader.engine.checkpoint();
        leader.settle();
        leader.crash();

        assertThat(leader.liveRecords()).isEqualTo(others.size());
    }

    @Test
    void releasesRetainedMessagesInSlicesAndServesOthersMeanwhile() {
        int queue = queueWithHistory();
        client.send(producer, queue, "waiting");
        follower.copy(leader);
        Releases onLeader = new Releases(leader);
        Releases onFollower = new Releases(follower);
        client.tell(retention("none"));
        leader.turn();
        leader.runOneTask();

        client.tell(client.message(producer, queue, "meanwhile"));
        leader.engine.onTurnEnd(leader.nowMs);
        leader.runOneTask();

        assertThat(leader.depth(queue)).isEqualTo(2);
        assertThat(leader.liveRecords()).isGreaterThan(MESSAGES / 2);
        onLeader.live = leader.liveRecords();
        leader.settle();
        follower.copy(leader);
        assertThat(leader.liveRecords()).isEqualTo(2);
        assertThat(onLeader.most).isLessThan(MOST_PER_TURN);
        assertThat(onFollower.most).isLessThan(MOST_PER_TURN);
        assertReplicasAgree();
    }

    @Test
    void aMessageThatMovesMeanwhileIsTheSameOnEveryReplica() {
        int queue = queueWithHistory();
        create("target", Map.of("name", "target", "retention-time", "1h"));
        client.send(producer, queue, "moved");
        client.tell(retention("none"));
        leader.turn();
        leader.runOneTask();
        Journal journal = leader.engine.journal;

        journal.append(journal.write.moved(
                MoveReason.COMMAND,
                Objects.requireNonNull(leader.engine.state().destination(queue))
                        .subscriptions()
                        .get(0)
                        .id(),
                new DestinationName(DestinationName.Kind.QUEUE, "target"),
                List.of(new LaneRange(4, MESSAGES, MESSAGES))));
        leader.engine.onTurnEnd(leader.nowMs);
        leader.runOneTask();

        assertThat(leader.depth(queue)).isZero();
        assertThat(leader.engine.state().hasLeftovers()).isTrue();
        follower.copy(leader);
        assertThat(follower.engine.state().stateHash())
                .isEqualTo(leader.engine.state().stateHash());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retentionThatIsTurnedOnAgainKeepsNoneOfTheHistory(boolean inTheSameBatch) {
        int queue = queueWithHistory();
        Releases releases = new Releases(leader);
        client.tell(retention("none"));
        if (!inTheSameBatch) {
            leader.turn();
            leader.runOneTask();
        }

        client.ask(retention("1h"), ServerFrame.Done.class);
        follower.copy(leader);

        assertThat(Objects.requireNonNull(leader.engine.state().destination(queue))
                        .settings()
                        .retains())
                .isTrue();
        assertThat(leader.liveRecords()).isZero();
        assertThat(releases.most).isLessThanOrEqualTo(inTheSameBatch ? MESSAGES : MOST_PER_TURN);
        assertReplicasAgree();
    }
}
