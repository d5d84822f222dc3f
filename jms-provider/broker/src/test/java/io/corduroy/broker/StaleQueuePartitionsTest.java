package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client that knew a deleted partitioned queue cannot leave messages where no consumer looks. */
class StaleQueuePartitionsTest {
    private final TestPartition partition = new TestPartition();
    private final Home home = new Home();

    /** The queue's home on partition 2; the test controls when it responds. */
    private static final class Home extends TopicMovesTest.Unused {
        final ArrayDeque<Consumer<Optional<Map<String, String>>>> questions = new ArrayDeque<>();

        @Override
        public void confirmLayout(
                DestinationName name, int number, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
            questions.add(whenEnded);
        }

        @Override
        public void checkQueuePartition(DestinationName queue, int number, Consumer<Optional<String>> whenEnded) {
            whenEnded.accept(Optional.empty());
        }
    }

    @BeforeEach
    void theHomeIsElsewhere() {
        partition.partitionCount = 3;
        partition.placement = name -> 2;
        partition.forwarder = Optional.of(home);
    }

    private static Map<String, String> withCount(int count) throws InvalidArgumentException {
        return DestinationSettings.DEFAULTS
                .with(Map.of("partitions", String.valueOf(count)))
                .toMap();
    }

    private TestClient openQueuePartition(int count) throws InvalidArgumentException {
        TestClient client = TestClient.attached(partition);
        client.tell(new ClientFrame.OpenDestination(
                1, client.nextRequest(), TestClient.ORDERS, true, withCount(count), false));
        partition.settle();
        return client;
    }

    private void respond(Optional<Map<String, String>> settings) {
        home.questions.remove().accept(settings);
        partition.advance(1_000);
    }

    @Test
    void aSendToADeletedQueueIsRefused() throws Exception {
        TestClient stale = openQueuePartition(3);
        respond(Optional.of(Map.of()));
        int queuePartition = stale.take(ServerFrame.DestinationOpened.class).destinationId();

        stale.tell(stale.message(stale.producer(1), queuePartition, "stranded"));
        partition.settle();

        assertThat(stale.all(ServerFrame.SendRejected.class)).hasSize(1);
        assertThat(partition.engine.state().destination(TestClient.ORDERS)).isNull();
    }

    @Test
    void aQueuePartitionThatOutlivedItsQueueGoesToTheQueueOfTheSameName() throws Exception {
        TestClient stale = openQueuePartition(2);
        respond(Optional.of(withCount(2)));
        int queuePartition = stale.take(ServerFrame.DestinationOpened.class).destinationId();
        stale.send(stale.producer(1), queuePartition, "kept");

        TestClient current = openQueuePartition(3);
        respond(Optional.of(withCount(3)));
        current.consume(1, current.take(ServerFrame.DestinationOpened.class).destinationId(), 1);

        assertThat(current.takeTexts()).containsExactly("kept");
        assertThat(Objects.requireNonNull(partition.engine.state().destination(queuePartition))
                        .settings()
                        .partitions())
                .isEqualTo(3);
        partition.assertRebuilt();
    }
}
