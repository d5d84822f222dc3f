package io.corduroy.server.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.BrokerTwin;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.Failure;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.operation.OperationCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class AdminOperationTest {
    private final BrokerTwin broker = new BrokerTwin();
    private final List<List<Map<String, String>>> results = new ArrayList<>();
    private final List<Failure> failures = new ArrayList<>();

    @ParameterizedTest
    @EnumSource(names = {"MESSAGE_PURGE", "MESSAGE_MOVE"})
    void aRemovalWhosePartitionFailsOverMayBePartlyDone(AdminVerb verb) {
        AtomicBoolean cut = new AtomicBoolean();
        broker.cutAfter = frame ->
                frame instanceof ClientFrame.Admin admin && admin.verb().equals(verb.key()) && !cut.getAndSet(true);

        execute(
                verb,
                verb == AdminVerb.MESSAGE_MOVE ? Map.of("from", "orders", "to", "other") : Map.of("name", "orders"));

        assertThat(failures).extracting(Failure::kind).containsExactly(Failure.Kind.OUTCOME_UNKNOWN);
        assertThat(failures.get(0).text()).containsOnlyOnce("may be partly done and can be repeated");
    }

    /** After a failover, only the decision finds out that a widening may have overtaken the alteration. */
    @Test
    void aStreamWithOnePartitionIsAlteredByADecision() {
        List<String> verbs = new ArrayList<>();
        broker.adminRows = command -> {
            verbs.add(command.verb());
            return List.of(Map.of("stream", "true", "partitions", "1"));
        };

        execute(AdminVerb.TOPIC_ALTER, Map.of("name", "events", "compact", "true"));

        assertThat(results).hasSize(1);
        assertThat(verbs).endsWith(AdminVerb.TOPIC_ALTER.key(), OperationCall.DECIDE.key());
    }

    private void execute(AdminVerb verb, Map<String, String> arguments) {
        broker.engine.open(broker.nowMs, Completion.ignored());
        broker.run();
        new AdminOperation(broker.engine, Completion.of(results::add, failures::add))
                .execute(new AdminRequest(verb, arguments));
        broker.run();
    }
}
