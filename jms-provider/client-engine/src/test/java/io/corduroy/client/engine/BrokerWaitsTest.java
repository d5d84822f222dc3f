package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import org.junit.jupiter.api.Test;

/** The answer to a recall says whether the session waits for the broker. */
class BrokerWaitsTest extends EngineFixture {
    private boolean deniesAStallAfter(long ms) {
        broker.nowMs += ms;
        broker.received.clear();
        engine.onFrame(1, new ServerFrame.Recall(1, 1), broker.nowMs);
        broker.run();
        assertThat(broker.sent(ClientFrame.Release.class)).isOne();
        return broker.received.contains(new ClientFrame.Credit(1, 1, 0));
    }

    @Test
    void aBlockedCommitIsNoStall() {
        connect();
        openConsumer(1, 10);
        transactedSend("a");
        broker.run();
        engine.commit(1, new Outcome<>());
        engine.stop(); // a started connection keeps its returned messages in any case

        assertThat(deniesAStallAfter(5_000)).as("during the commit").isTrue();
        assertThat(deniesAStallAfter(10)).as("just after it").isTrue();
        assertThat(deniesAStallAfter(5_000)).as("idle since").isFalse();
    }

    @Test
    void aLongJobIsNoStallButAStoppedConnectionIs() {
        connect();
        openConsumer(1, 10);
        send("a");
        broker.run();
        deniesAStallAfter(5_000); // returns the prefetched message

        assertThat(deniesAStallAfter(60_000)).as("in a long job").isTrue();
        engine.stop();
        assertThat(deniesAStallAfter(5_000)).as("stopped").isFalse();
        engine.start();
        assertThat(deniesAStallAfter(5_000)).as("started again").isTrue();
    }
}
