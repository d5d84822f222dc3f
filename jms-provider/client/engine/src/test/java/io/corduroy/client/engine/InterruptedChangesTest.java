package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ErrorCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No error may suggest that nothing has changed when something may have. */
class InterruptedChangesTest extends EngineFixture {
    private static final SubscriptionSpec AUDIT =
            new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "", "audit", false);

    private final Outcome<List<Map<String, String>>> outcome = new Outcome<>();

    private static Map<String, String> argumentsOf(AdminVerb verb) {
        return verb == AdminVerb.MESSAGE_MOVE ? Map.of("from", "orders", "to", "other") : Map.of("name", "orders");
    }

    private void loseResponseTo(AdminVerb verb) {

        open();
        broker.cutAfter = once(frame ->
                frame instanceof ClientFrame.Admin admin && admin.verb().equals(verb.key()));
    }

    private void assertPartlyDone() {
        broker.run();
        assertThat(outcome.failure().kind()).isEqualTo(Failure.Kind.OUTCOME_UNKNOWN);
        assertThat(outcome.failure().text()).containsOnlyOnce("may be partly done and can be repeated");
    }

    @ParameterizedTest
    @EnumSource(names = {"MESSAGE_PURGE", "MESSAGE_MOVE", "MESSAGE_RETRY"})
    void aRemovalWithoutResponseMayBePartlyDone(AdminVerb verb) {
        loseResponseTo(verb);

        AdminClient.execute(engine, verb, argumentsOf(verb), outcome);

        assertPartlyDone();
    }

    @Test
    void aRepeatedUnsubscribeThatFindsNothingHasSucceeded() {
        open();
        Outcome<Nothing> first = new Outcome<>();
        Outcome<Nothing> repeated = new Outcome<>();
        engine.unsubscribe(AUDIT, first);
        broker.run();

        broker.cutAfter = once(frame -> frame instanceof ClientFrame.Unsubscribe);
        engine.unsubscribe(AUDIT, repeated);
        broker.run();

        assertThat(first.failure().code()).isEqualTo(ErrorCode.SUBSCRIPTION_UNKNOWN);
        assertThat(repeated.isDone()).isTrue();
    }

    @Test
    void anUnsubscribeThatOnlySomePartitionsRefuseIsNoRefusal() {
        Outcome<Nothing> whole = new Outcome<>();
        FirstSuccess responses = new FirstSuccess(2, whole);

        responses.onDone(Nothing.NOTHING);
        responses.onFailed(Failure.refused(ErrorCode.IN_USE, "has consumers"));

        assertThat(whole.failure().kind()).isEqualTo(Failure.Kind.OUTCOME_UNKNOWN);
    }

    @Test
    void aRefusalDoesNotHideThatAnotherPartitionCouldNotFinish() {
        Outcome<Nothing> whole = new Outcome<>();
        FirstSuccess responses = new FirstSuccess(2, whole);

        responses.onFailed(Failure.refused(ErrorCode.INTERNAL, "not finished"));
        responses.onFailed(Failure.refused(ErrorCode.IN_USE, "has consumers"));

        assertThat(whole.failure().kind()).isEqualTo(Failure.Kind.OUTCOME_UNKNOWN);
    }
}
