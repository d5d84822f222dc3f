package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.port.Forwarder;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.DestinationSettings;
import io.corduroy.protocol.InvalidArgumentException;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.operation.OperationCall;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** At cluster level 1, a client that knew a deleted partitioned queue cannot leave messages where no consumer looks. */
class LevelOneSharesTest {
    private final TestPartition partition = TestPartition.atLevel(1);
    private final Home home = new Home();

    /** The queue's home on partition 2; the test controls when it responds. */
    private static final class Home implements Forwarder {
        final ArrayDeque<Consumer<Optional<Map<String, String>>>> questions = new ArrayDeque<>();
        boolean isOlderRelease;

        @Override
        public void call(int number, OperationCall call, Map<String, String> arguments, Consumer<Reply> whenEnded) {
            throw new AssertionError("level 1 records no operations");
        }

        @Override
        public void unsubscribe(AdminRequest deletion, int number, String ticket, Consumer<Reply> whenEnded) {
            throw new AssertionError("no subscription");
        }

        @Override
        public void openShares(DestinationName name, Consumer<Reply> whenEnded) {
            throw new AssertionError("level 1 records no operations");
        }

        @Override
        public boolean canConfirmOn(int number) {
            return !isOlderRelease;
        }

        @Override
        public void confirmLayout(
                DestinationName name, int number, boolean create, Consumer<Optional<Map<String, String>>> whenEnded) {
            questions.add(whenEnded);
        }

        @Override
        public void forward(DestinationName outbox, DestinationName target, Consumer<Optional<String>> whenEnded) {
            throw new AssertionError("needs level 2");
        }

        @Override
        public void checkShare(DestinationName queue, int number, Consumer<Optional<String>> whenEnded) {
            throw new AssertionError("needs level 2");
        }

        @Override
        public void readFullestShare(DestinationName queue, Consumer<Optional<Map<String, String>>> whenEnded) {
            throw new AssertionError("needs level 2");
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

    private TestClient openShare(int count) throws InvalidArgumentException {
        TestClient client = TestClient.attached(partition);
        client.tell(
                new ClientFrame.OpenDestination(1, client.nextRequest(), TestClient.ORDERS, true, withCount(count)));
        partition.settle();
        return client;
    }

    private void respond(Optional<Map<String, String>> settings) {
        home.questions.remove().accept(settings);
        partition.advance(1_000);
    }

    @Test
    void aSendToADeletedQueueIsRefused() throws Exception {
        TestClient stale = openShare(3);
        respond(Optional.of(Map.of()));
        int share = stale.take(ServerFrame.DestinationOpened.class).destinationId();

        stale.tell(stale.message(stale.producer(1), share, "stranded"));
        partition.settle();

        assertThat(stale.all(ServerFrame.SendRejected.class)).hasSize(1);
        assertThat(partition.engine.state().destination(TestClient.ORDERS)).isNull();
    }

    @Test
    void aShareThatAnOlderReleaseLeftGoesToTheQueueOfTheSameName() throws Exception {
        home.isOlderRelease = true;
        TestClient stale = openShare(2);
        int share = stale.take(ServerFrame.DestinationOpened.class).destinationId();
        stale.send(stale.producer(1), share, "kept");

        home.isOlderRelease = false;
        TestClient current = openShare(3);
        respond(Optional.of(withCount(3)));
        current.consume(1, current.take(ServerFrame.DestinationOpened.class).destinationId(), 1);

        assertThat(current.takeTexts()).containsExactly("kept");
        assertThat(Objects.requireNonNull(partition.engine.state().destination(share))
                        .settings()
                        .partitions())
                .isEqualTo(3);
        partition.assertRebuilt();
    }

    @Test
    void aShareDoesNotWaitForAHomeThatAnOlderReleaseHasTakenOver() throws Exception {
        TestClient client = openShare(3);

        home.isOlderRelease = true;
        respond(Optional.empty());

        assertThat(partition.engine.state().destination(TestClient.ORDERS)).isNotNull();
        assertThat(client.all(ServerFrame.DestinationOpened.class)).hasSize(1);
    }
}
