package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateReader;
import io.corduroy.broker.state.StateSnapshot;
import io.corduroy.broker.state.destination.Subscription;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.state.transaction.Transaction;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.LaneRange;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** A large state is written in short entries, and the items that make this possible stay readable. */
class StreamedCheckpointTest {
    private static final int RELEASED = 4_100;
    private static final int DELAYED = 40;
    private static final long DELAY_MS = 60_000;
    private static final LiveRecordCounter UNCOUNTED = new LiveRecordCounter() {
        @Override
        public void addLive(long batchPosition) {}

        @Override
        public void removeLive(long batchPosition) {}
    };

    @Test
    void noEntryGrowsWithATransaction() throws IOException {
        TestPartition partition = loaded(50_000);
        List<Integer> lengths = new ArrayList<>();

        partition.engine.state().snapshot().writeTo(entry -> lengths.add(entry.remaining()));

        assertThat(lengths).allMatch(length -> length <= 256 << 10);
        partition.assertRebuilt();
        assertLoaded(partition.rebuilt(partition.disk.copy(1)), 50_000);
    }

    @Test
    void deferredDeliveryCountsAreThoseOfTheDurableLanesAtTheSnapshot() throws IOException {
        TestPartition partition = new TestPartition();
        partition.checking = false;
        TestClient client = TestClient.attached(partition);
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        client.sendAt(
                4, true, producer, queue, Collections.nCopies(RELEASED, "a").toArray(String[]::new));
        client.sendAt(4, false, producer, queue, "not persistent");
        client.consume(1, queue, RELEASED + 1);
        client.release(1, true, client.takeDeliveries());
        long hash = partition.engine.state().stateHash();

        StateSnapshot snapshot = partition.engine.state().snapshot();
        client.closeConsumer(1, List.of());
        client.rows("message.purge", Map.of("name", "orders"));
        PartitionState read = new PartitionState(UNCOUNTED, UNCOUNTED, LaneMemory.unlimited());
        snapshot.writeTo(new StateReader(read)::accept);

        assertThat(partition.engine.state().stateHash()).isNotEqualTo(hash);
        assertThat(Objects.requireNonNull(read.subscription(1)).countedMessages())
                .isEqualTo(RELEASED);
        assertThat(read.stateHash()).isEqualTo(hash);
    }

    /** The file holds the length of the kept pages, those pages, and the items of a checkpoint of {@code loaded(4_100)}. */
    @Test
    void readsTheGoldenStateOfVersionTwo() throws IOException {
        assertLoaded(golden("state-v2-paged.gz"), 4_100);
    }

    /** The same layout and load, with every item of version 2: a second client adds a delayed message, a subscription and an XA branch. */
    @Test
    void readsAGoldenStateWithEveryItemOfVersionTwo() throws IOException {
        PartitionState state = golden("state-v2-whole.gz");

        Subscription orders = Objects.requireNonNull(state.subscription(1));
        Transaction transaction = Objects.requireNonNull(state.transactions().get(1));
        assertThat(state.level()).isEqualTo(2);
        assertThat(state.dispatchHistory().isEpochEnding()).isTrue();
        assertThat(state.dispatchHistory().subscriptionsOf(transaction.client()))
                .containsExactly(1);
        assertThat(state.dispatchHistory()
                        .subscriptionsOf(Objects.requireNonNull(state.clients().get(2))))
                .containsExactly(3);
        assertThat(state.access().policy().version()).isEqualTo(300);
        assertThat(Objects.requireNonNull(state.clients().get(2)).user()).isEqualTo("ada");
        assertThat(Objects.requireNonNull(state.subscription(3)).user()).isEqualTo("bob");
        assertThat(state.preparations().branches().owner(new BranchId(1, new byte[] {1}, new byte[] {2})))
                .isEqualTo("ada");
        assertThat(transaction.sendCount()).isEqualTo(4_100);
        assertThat(transaction.acknowledgmentCount()).isOne();
        assertThat(orders.depth()).isEqualTo(RELEASED + 1);
        assertThat(orders.releasedCount(4, RELEASED)).isOne();
        assertThat(orders.destination().scheduledCount()).isEqualTo(DELAYED);
        assertThat(Objects.requireNonNull(state.destination(2)).scheduledCount())
                .isOne();
        assertThat(state.nextDueMs()).isEqualTo(1_000_000 + DELAY_MS);
    }

    private PartitionState golden(String name) throws IOException {
        ByteBuffer file;
        try (InputStream in = new GZIPInputStream(getClass().getResourceAsStream(name))) {
            file = ByteBuffer.wrap(in.readAllBytes());
        }
        ByteBuffer pages = file.slice(Integer.BYTES, file.getInt());
        PartitionState state = new PartitionState(
                UNCOUNTED,
                UNCOUNTED,
                new LaneMemory(
                        1 << 20, 4, Tuning.DEFAULTS, place -> pages.slice((int) place.offset(), place.lengthBytes())));

        StateReader reader = new StateReader(state);
        reader.accept(file.position(file.position() + pages.remaining()));

        assertThat(reader.hasEnded()).isTrue();
        return state;
    }

    private static TestPartition loaded(int sends) {
        TestPartition partition =
                new TestPartition(BrokerConfig.builder().entriesPerChunk(4).build());
        partition.checking = false;
        TestClient client = TestClient.attached(partition);
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        for (int i = 0; i < DELAYED; i++) {
            client.tell(client.draft(producer, queue, "later")
                    .deliveryDelayMs(DELAY_MS + i)
                    .frame());
        }
        for (int i = 0; i <= RELEASED; i++) {
            client.tell(client.message(producer, queue, "now"));
        }
        client.consume(1, queue, RELEASED + 1);
        client.done(client.acknowledgment(1, 1, client.deliveries().subList(0, 1)));
        client.done(
                new ClientFrame.Release(1, client.nextRequest(), 1, 1, true, List.of(new LaneRange(4, 1, RELEASED))));
        for (int i = 0; i < sends; i++) {
            client.tell(
                    client.message(producer, client.nextSequence(producer), queue, 1, true, 4, TestClient.text("")));
        }
        partition.settle();
        return partition;
    }

    private static void assertLoaded(PartitionState state, int sends) {
        Transaction transaction = Objects.requireNonNull(state.transactions().get(1));
        Subscription subscription = Objects.requireNonNull(state.subscription(1));
        List<Long> delayed = new ArrayList<>();
        state.holders()
                .visitScheduled(
                        false, 0, 0, 1 << 20, 100, (holder, owner, part, item, position, index) -> delayed.add(owner));

        assertThat(transaction.sendCount()).isEqualTo(sends);
        assertThat(transaction.acknowledgmentCount()).isOne();
        assertThat(subscription.releasedCount(4, RELEASED)).isOne();
        assertThat(subscription.destination().scheduledCount()).isEqualTo(DELAYED);
        assertThat(delayed).hasSize(DELAYED).containsOnly(1L);
        assertThat(state.nextDueMs()).isEqualTo(1_000_000 + DELAY_MS);
    }
}
