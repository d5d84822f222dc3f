package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame.Deliver;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The setting {@code exclusive} changes while consumers are at work. */
class ExclusiveSettingTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient client = TestClient.attached(partition);
    private final long producer = client.producer(1);
    private final int queue = client.open(TestClient.ORDERS);

    private void setExclusive(boolean value) {
        client.done(client.admin("queue.alter", Map.of("name", "orders", "exclusive", "" + value)));
    }

    @Test
    void theExclusiveConsumerGetsWhatItHadLeftToAStandby() {
        client.done(client.consumer(1, 1, queue, "", 0));
        client.done(client.consumer(2, 2, queue, "", 1));
        client.send(producer, queue, "returned");
        List<Deliver> prefetched = client.takeDeliveries();
        client.credit(1, 10);
        client.send(producer, queue, "later");
        client.acknowledge(1, client.takeDeliveries());
        client.release(2, false, prefetched);
        assertThat(client.takeTexts()).as("reserved for the second consumer").isEmpty();

        setExclusive(true);

        assertThat(client.takeTexts()).containsExactly("returned");
    }

    @Test
    void standbysTakeTheBacklogWhenTheSettingEnds() {
        setExclusive(true);
        client.done(client.consumer(1, 1, queue, "", 1));
        client.done(client.consumer(2, 2, queue, "", 10));
        client.send(producer, queue, "first", "second");
        assertThat(client.takeTexts()).containsExactly("first");

        setExclusive(false);

        assertThat(client.takeTexts()).containsExactly("second");
    }

    @Test
    void aStandbyWithAnOpenBatchTakesOverOnceTheOthersHaveSettled() {
        client.done(client.consumer(1, 1, queue, "", 1));
        client.done(client.consumer(2, 2, queue, "", 10));
        client.send(producer, queue, "single");
        List<Deliver> single = client.takeDeliveries();
        client.tell(client.draft(producer, queue, "first").groupId("batch").frame());
        partition.settle();
        setExclusive(true);
        assertThat(client.takeTexts()).containsExactly("first");
        client.credit(1, 10);
        client.tell(client.draft(producer, queue, "second").groupId("batch").frame());
        partition.settle();
        assertThat(client.takeTexts()).isEmpty();

        client.acknowledge(1, single);

        assertThat(client.takeTexts()).containsExactly("second");
    }
}
