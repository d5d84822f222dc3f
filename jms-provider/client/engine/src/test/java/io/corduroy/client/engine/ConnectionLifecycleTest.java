package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which brokers are tried how often, and what is told when none of them will do, or at the end. */
class ConnectionLifecycleTest extends EngineFixture {

    @Test
    void triesAllAddressesOnceBeforeTheFirstConnectionFails() {
        broker.unreachable = true;
        Outcome<Nothing> opened = new Outcome<>();

        engine.open(broker.nowMs, opened);
        broker.run();

        assertThat(broker.connects).containsExactly("a:1", "b:2");
        assertThat(opened.failure().kind()).isEqualTo(Failure.Kind.CONNECTION_LOST);
    }

    /** A server that has just started on a busy machine takes seconds for its first client. */
    @Test
    void givesASilentServerMoreTimeBeforeTheFirstConnectionFails() {
        broker.silentAddress = "a:1";
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.SHUTTING_DOWN, "leaving"));
        long before = broker.nowMs;
        Outcome<Nothing> opened = new Outcome<>();

        engine.open(broker.nowMs, opened);
        broker.run();

        assertThat(broker.connects).containsExactly("a:1", "b:2", "a:1", "b:2", "a:1", "b:2");
        assertThat(opened.isDone()).isFalse();
        assertThat(broker.nowMs - before).isBetween(7_000L, 7_500L);
    }

    @Test
    void skipsAnAddressThatDoesNotRespond() {
        connect();
        broker.silentAddress = "b:2";
        long before = broker.nowMs;

        broker.cut();
        Outcome<Nothing> sent = send("a");
        broker.run();

        assertThat(sent.isDone()).isTrue();
        assertThat(broker.connects).containsExactly("a:1", "b:2", "a:1");
        assertThat(broker.nowMs - before).isLessThan(2_000);
    }

    @Test
    void keepsReconnectingWhileTheServerCannotAuthenticate() {
        connect();
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.RESOURCE_EXHAUSTED, "directory unavailable"));

        broker.cut();
        broker.run();

        assertThat(broker.connects).startsWith("a:1", "b:2", "a:1", "b:2");
    }

    @Test
    void doesNotKnockAgainAfterAWrongPassword() {
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.AUTHENTICATION_FAILED, "wrong password"));
        Outcome<Nothing> opened = new Outcome<>();

        engine.open(broker.nowMs, opened);
        broker.run();

        assertThat(broker.connects).containsExactly("a:1");
        assertThat(opened.failure().code()).isEqualTo(ErrorCode.AUTHENTICATION_FAILED);
    }

    @Test
    void theFirstConnectionWaitsForALeaderThatIsBeingElected() {
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.NOT_LEADER, "nobody leads"));
        broker.refusalsLeft = 9;
        Outcome<Nothing> opened = new Outcome<>();

        engine.open(broker.nowMs, opened);
        broker.run();

        assertThat(opened.isDone()).isTrue();
        assertThat(broker.connects).hasSize(10);
    }

    @Test
    void theFirstConnectionFailsWhenNoLeaderIsElected() {
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.NOT_LEADER, "nobody leads"));
        long before = broker.nowMs;
        Outcome<Nothing> opened = new Outcome<>();

        engine.open(broker.nowMs, opened);
        broker.run();

        assertThat(opened.failure().code()).isEqualTo(ErrorCode.NOT_LEADER);
        assertThat(broker.nowMs - before).isBetween(10_000L, 12_000L);
    }

    @Test
    void saysWhatTheOneBrokerSaidThatResponded() {
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.NOT_LEADER, "nobody leads"));
        broker.silentAddress = "b:2";
        Outcome<Nothing> opened = new Outcome<>();

        engine.open(broker.nowMs, opened);
        broker.run();

        assertThat(broker.connects).endsWith("b:2");
        assertThat(opened.failure().text()).isEqualTo("nobody leads");
    }

    @Test
    void doesNotClaimThatNothingWasDoneWhenItIsNotAcceptedAgain() {
        connect();
        Outcome<Nothing> sent = send("a");
        broker.cutBefore = frame -> frame instanceof ClientFrame.Send;
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.AUTHENTICATION_FAILED, "it was changed"));

        broker.run();

        assertThat(sent.failure().kind()).isEqualTo(Failure.Kind.CONNECTION_LOST);
        assertThat(sent.failure().text()).contains("it was changed");
    }

    @Test
    void goesOnWithoutAClientIdentifierThatIsInUse() {
        connect();
        broker.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.CLIENT_ID_IN_USE, "in use"));
        Outcome<Nothing> set = new Outcome<>();
        engine.setClientId("inventory", broker.nowMs, set);
        broker.refusalsLeft = 1;
        broker.run();
        Outcome<Nothing> sent = send("a");
        broker.run();

        assertThat(set.failure().code()).isEqualTo(ErrorCode.CLIENT_ID_IN_USE);
        assertThat(sent.isDone()).isTrue();
    }

    @Test
    void thePauseBetweenRoundsGrowsUpToASecond() {
        connect();
        broker.unreachable = true;
        broker.cut();
        broker.run();

        // 60 s: some 40 rounds in the first 8 s, then one of two addresses each 0.5 to 1 s
        assertThat(broker.connects.size()).isBetween(2 * 60, 2 * 135);
    }

    @Test
    void failsEverythingWhenNoBrokerIsFoundInTime() {
        connect();
        Outcome<Nothing> sent = send("a");
        broker.cutBefore = frame -> frame instanceof ClientFrame.Send;
        broker.unreachable = true;
        long before = broker.nowMs;
        broker.run();

        Outcome<Nothing> later = send("b");

        assertThat(sent.failure().kind()).isEqualTo(Failure.Kind.CONNECTION_LOST);
        assertThat(later.failure().kind()).isEqualTo(Failure.Kind.CONNECTION_LOST);
        assertThat(broker.events).contains("failed: CONNECTION_LOST");
        assertThat(broker.nowMs - before).isBetween(60_000L, 62_000L);
    }

    @Test
    void failsWhatWaitsForItsSendsWhenNoBrokerIsFoundInTime() {
        connect();
        broker.unreachable = true;
        broker.cut();
        transactedSend("a");
        Outcome<Nothing> committed = new Outcome<>();
        engine.commit(1, committed);
        engine.enterBranch(1);
        transactedSend("b");
        engine.leaveBranch(1, 1, Map.of());
        Outcome<Nothing> prepared = new Outcome<>();
        engine.prepareBranch(1, 1, new BranchId(1, new byte[] {1}, new byte[0]), 1, false, prepared);

        broker.run();

        assertThat(committed.failure().kind()).isEqualTo(Failure.Kind.CONNECTION_LOST);
        assertThat(prepared.failure().kind()).isEqualTo(Failure.Kind.CONNECTION_LOST);
    }

    @Test
    void saysGoodbyeAndFailsWhatIsOpen() {
        connect();
        openConsumer(1, 10);
        broker.run();
        Outcome<Nothing> drained = new Outcome<>();
        engine.drain(1, drained);

        engine.close();
        broker.run();

        assertThat(drained.failure().kind()).isEqualTo(Failure.Kind.CLOSED);
        assertThat(broker.received.get(broker.received.size() - 1)).isInstanceOf(ClientFrame.Bye.class);
        assertThat(broker.events).doesNotContain("failed: CLOSED");
    }

    @Test
    void aPasswordIsNotSentToTheNextNodeWhileASlowDirectoryChecksIt() {
        BrokerTwin slow = new BrokerTwin(new EngineConfig(
                new ClientInstanceId(1, 2),
                List.of("a:1", "b:2"),
                "",
                "ann",
                "wrong",
                10_000,
                true,
                "test",
                1,
                60_000,
                10,
                1_000));
        slow.refusal = Optional.of(new ServerFrame.Refused(ErrorCode.AUTHENTICATION_FAILED, "wrong password"));
        slow.cutBefore = hello -> {
            slow.nowMs += 3_000;
            slow.engine.onTimer(slow.nowMs);
            return false;
        };
        Outcome<Nothing> opened = new Outcome<>();

        slow.engine.open(slow.nowMs, opened);
        slow.run();

        assertThat(slow.connects).containsExactly("a:1");
        assertThat(opened.failure().code()).isEqualTo(ErrorCode.AUTHENTICATION_FAILED);
    }
}
