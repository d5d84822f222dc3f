package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The broker has closed the link and forgotten the client, which learns of that only from its next write. */
class FrozenClientTest extends EngineFixture {
    private long wallClockMs = 1_000_000;

    @BeforeEach
    void sendOnce() {
        connect();
        engine.onTurnStart(wallClockMs);
        send("before");
        broker.run();
    }

    private void freeze() {
        wallClockMs += 300_000;
        broker.forget();
        broker.cutBefore = once(any -> true);
        engine.onTurnStart(wallClockMs);
    }

    @Test
    void theNextSendIsStoredOnce() {
        freeze();
        Outcome<Nothing> sent = send("after");
        broker.run();

        assertThat(sent.isDone()).isTrue();
        assertThat(broker.texts()).containsExactly("before", "after");
    }

    @Test
    void theNextTransactionCommits() {
        freeze();
        transactedSend("after");
        Outcome<Nothing> committed = new Outcome<>();
        engine.commit(1, committed);
        broker.run();

        assertThat(committed.isDone()).isTrue();
        assertThat(broker.texts()).containsExactly("before", "after");
    }

    @Test
    void aTransactionThatHadBegunRollsBack() {
        transactedSend("first half");
        broker.run();

        freeze();
        transactedSend("second half");
        Outcome<Nothing> committed = new Outcome<>();
        engine.commit(1, committed);
        broker.run();

        assertThat(committed.failure().code()).isEqualTo(ErrorCode.TRANSACTION_ROLLED_BACK);
        assertThat(broker.texts()).containsExactly("before");
    }

    @Test
    void aSendThatWasUnderWayHasAnUnknownOutcome() {
        Outcome<Nothing> sent = send("under way");

        freeze();
        broker.run();

        assertThat(sent.failure().kind()).isEqualTo(Failure.Kind.OUTCOME_UNKNOWN);
    }

    @Test
    void aLinkThatHasSurvivedCostsOneRoundTrip() {
        broker.received.clear();

        engine.onTurnStart(wallClockMs + 300_000);
        send("first");
        broker.run();
        engine.onTurnStart(wallClockMs + 300_000);
        send("second");
        broker.run();

        assertThat(broker.sent(ClientFrame.OpenProducer.class)).isEqualTo(1);
        assertThat(broker.texts()).containsExactly("before", "first", "second");
    }
}
