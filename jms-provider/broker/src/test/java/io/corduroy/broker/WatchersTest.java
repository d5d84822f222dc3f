package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A consumer without credit, which has asked to hear of messages, takes turns with one that has credit. */
class WatchersTest {
    private final TestPartition partition = new TestPartition();
    private final TestClient watcher = TestClient.attached(partition);
    private final TestClient other = TestClient.attached(partition);
    private final int queue = other.open(TestClient.ORDERS);
    private final long producer = other.producer(1);

    @BeforeEach
    void announceOneMessage() {
        watcher.consume(1, queue, 0);
        watcher.credit(1, 0);
        other.consume(1, queue, 100);
        send("a");
        assertThat(watcher.all(ServerFrame.Drained.class)).hasSize(1);
        assertThat(other.takeTexts()).isEmpty();
    }

    private void send(String text) {
        other.tell(other.message(producer, queue, text));
        partition.settleAtOnce();
    }

    @Test
    void onlyTheLastMessageWaitsForItsCredit() {
        send("b");
        send("c");
        watcher.credit(1, 1);

        assertThat(other.takeTexts()).containsExactly("a", "b");
        assertThat(watcher.takeTexts()).containsExactly("c");
    }

    @Test
    void itDeclinesWithADrain() {
        watcher.tell(new ClientFrame.Drain(1, watcher.nextRequest(), 1));
        partition.settleAtOnce();

        assertThat(other.takeTexts()).containsExactly("a");
    }

    @Test
    void aPollDoesNotWaitForIt() {
        other.tell(new ClientFrame.Drain(1, other.nextRequest(), 1));
        partition.settleAtOnce();

        assertThat(other.takeTexts()).containsExactly("a");
    }

    @Test
    void aSilentOneLosesItsTurn() {
        partition.advance(100);

        assertThat(other.takeTexts()).containsExactly("a");
    }
}
