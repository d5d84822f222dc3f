package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The steps of deleting an idle queue whose ID a connected client has. */
class IdleDestinationsTest {

    private static final DestinationName QUEUE = new DestinationName(DestinationName.Kind.QUEUE, "q");
    private static final long PAST_IDLE_MS = 61_000;

    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final int id;

    IdleDestinationsTest() {
        id = client.open(QUEUE);
        client.done(client.admin("queue.alter", Map.of("name", "q", "delete-after-idle", "1m")));
    }

    @Test
    void settingTheWallClockMakesNothingIdle() {
        partition.clockSetByMs = 86_400_000;
        partition.nowMs += partition.clockSetByMs;
        partition.advance(2_000);

        assertThat(client.all(ServerFrame.ForgetDestinations.class)).isEmpty();
        assertThat(client.rows("queue.stat", Map.of("name", "q")).get(0))
                .hasEntrySatisfying(
                        "idle-ms", ms -> assertThat(Long.parseLong(ms)).isBetween(2_000L, 3_000L));
    }

    @Test
    void aSendBeforeTheResponseKeepsTheQueue() {
        long producer = client.producer(1);
        partition.advance(PAST_IDLE_MS);

        client.tell(client.message(producer, id, "x"));
        respond();
        partition.settle();

        assertThat(partition.depth(id)).isOne();
    }

    @Test
    void anOpenDuringTheDeletionCreatesAnotherQueue() {
        partition.advance(PAST_IDLE_MS);
        respond();

        assertThat(partition.engine.state().destination(id)).isNotNull();
        assertThat(client.open(QUEUE)).isNotEqualTo(id);
        partition.assertRebuilt();
    }

    @Test
    void aSilentClientKeepsTheQueueUntilItLeaves() {
        partition.advance(PAST_IDLE_MS);
        partition.advance(PAST_IDLE_MS);
        assertThat(partition.engine.state().destination(id)).isNotNull();

        partition.disconnect(client, true);
        partition.advance(PAST_IDLE_MS);

        assertThat(partition.engine.state().destination(id)).isNull();
    }

    private void respond() {
        client.tell(new ClientFrame.RoutesForgotten(
                1, client.take(ServerFrame.ForgetDestinations.class).round()));
        partition.turn();
    }
}
