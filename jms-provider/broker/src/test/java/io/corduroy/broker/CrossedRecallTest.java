package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The return of an expired message crosses a recall, and is not taken for its response. */
class CrossedRecallTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient client = new TestClient(partition);

    private List<ServerFrame.Deliver> prefetchAndRecall() {
        client.attach();
        int queue = client.open(TestClient.ORDERS);
        long producer = client.producer(1);
        client.tell(client.draft(producer, queue, "expires").timeToLiveMs(200).frame());
        client.send(producer, queue, "a", "b");
        client.consume(1, queue, 2);
        List<ServerFrame.Deliver> prefetched = client.takeDeliveries();
        client.sendAt(9, true, producer, queue, "urgent");
        partition.advance(250);
        client.take(ServerFrame.Recall.class);
        return prefetched;
    }

    @Test
    void nothingOvertakesTheRecalledMessages() {
        List<ServerFrame.Deliver> prefetched = prefetchAndRecall();

        client.done(new ClientFrame.Release(
                1, client.nextRequest(), 1, 1, false, TestClient.rangesOf(prefetched.subList(0, 1)), true, false));
        client.credit(1, 3);
        client.release(1, false, prefetched.subList(1, 2));
        client.credit(1, 3);

        assertThat(client.takeTexts()).containsExactly("urgent", "a", "b");
    }

    /** A client without prefetch would release the surplus, and a later message on its way would overtake it. */
    @Test
    void creditThatCrossedTheRecallIsVoidAsItIsInTheClient() {
        List<ServerFrame.Deliver> prefetched = prefetchAndRecall();

        client.credit(1, 1);
        client.release(1, false, prefetched);
        client.credit(1, 1);

        assertThat(client.takeTexts()).containsExactly("urgent");
    }

    @Test
    void dispatchContinuesIfTheExpiredMessageIsTheResponse() {
        List<ServerFrame.Deliver> prefetched = prefetchAndRecall();

        client.release(1, false, prefetched.subList(0, 1));
        client.credit(1, 3);

        assertThat(client.takeTexts()).containsExactly("urgent", "b");
    }

    @Test
    void theRecalledPrefetchGoesToNoCompetitorOutOfOrder() {
        List<ServerFrame.Deliver> prefetched = prefetchAndRecall();
        TestClient competitor = TestClient.attached(partition);
        competitor.consume(1, competitor.open(TestClient.ORDERS), 10);
        client.release(1, false, prefetched);

        partition.advance(5_000);
        client.credit(1, 1);

        assertThat(competitor.takeTexts()).containsExactly("urgent", "b");
        assertThat(client.takeTexts()).containsExactly("a");
    }
}
