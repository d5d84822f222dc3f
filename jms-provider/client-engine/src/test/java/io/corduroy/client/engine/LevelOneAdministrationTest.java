package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.admin.AdminOperation;
import io.corduroy.protocol.AdminRequest;
import io.corduroy.protocol.AdminVerb;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LevelOneAdministrationTest extends EngineFixture {

    @Test
    void aPartitionCountThatCannotBeSetSafelyIsRefused() {
        open();
        for (AdminVerb verb : List.of(AdminVerb.QUEUE_CREATE, AdminVerb.QUEUE_ALTER)) {
            Outcome<List<Map<String, String>>> outcome = new Outcome<>();

            new AdminOperation(engine, false, outcome)
                    .execute(new AdminRequest(verb, Map.of("name", "orders", "partitions", "12")));
            broker.run();

            assertThat(outcome.failure().text()).contains("requires cluster level 2");
        }
    }
}
