package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.value.ClientInstanceId;
import io.corduroy.protocol.value.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Temporary destinations whose names the caller chooses. */
class ChosenTemporaryTest extends EngineFixture {
    private static final DestinationName REPLIES = temporary("ID:host-1234-1:1:1");

    private final List<Object> outcomes = new ArrayList<>();

    private static DestinationName temporary(String name) {
        return new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, name);
    }

    private void create(DestinationName name) {
        engine.createTemporary(name, Completion.of(outcomes::add, failure -> outcomes.add(failure.code())));
    }

    private List<String> requestsFor(DestinationName name) {
        List<String> requests = new ArrayList<>();
        for (ClientFrame frame : broker.received) {
            if (frame instanceof ClientFrame.OpenDestination open
                    && open.destination().equals(name)) {
                requests.add(open.create() ? "create" : "resolve");
            } else if (frame instanceof ClientFrame.Admin admin
                    && admin.arguments().containsKey(AdminRequest.OWN_TEMPORARY)) {
                requests.add("delete");
            }
        }
        return requests;
    }

    @Test
    void aRepeatedDeletionCannotHitTheNextDestinationOfThatName() {
        connect();
        engine.openDestination(REPLIES, true, Completion.ignored());
        create(REPLIES);
        broker.run();

        broker.cutAfter = once(ClientFrame.Admin.class::isInstance);
        engine.deleteTemporary(REPLIES, Completion.ignored());
        create(REPLIES);
        broker.run();

        assertThat(requestsFor(REPLIES)).containsExactly("resolve", "create", "delete", "delete", "create");
        assertThat(outcomes).containsExactly(1, 1);
    }

    @Test
    void onlyOneThatWasCreatedIsCreatedAgainAfterTheClientHasExpired() {
        DestinationName refused = temporary("missing");
        connect();
        create(REPLIES);
        create(refused);
        broker.run();

        broker.forget();
        broker.cut();
        broker.run();

        assertThat(requestsFor(REPLIES)).containsExactly("create", "create");
        assertThat(requestsFor(refused)).containsExactly("create");
    }

    @Test
    void refusesANameOfAnotherNativeConnection() {
        connect();

        create(temporary(ClientEngine.temporaryPrefix(new ClientInstanceId(99, 99)) + 1));

        assertThat(outcomes).containsExactly(ErrorCode.INVALID_ARGUMENT);
    }
}
