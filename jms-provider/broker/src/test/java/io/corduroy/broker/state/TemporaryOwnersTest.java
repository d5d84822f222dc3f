package io.corduroy.broker.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import org.junit.jupiter.api.Test;

class TemporaryOwnersTest {
    private static final String INSTANCE = "00000000-0000-0000-0000-000000000001";

    private final TemporaryOwners owners = new TemporaryOwners();

    private static DestinationName queue(String name) {
        return new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, name);
    }

    @Test
    void aUserWithManyConnectionsDisplacesOnlyTheirOwn() {
        owners.remember(queue(INSTANCE + "-temporary-1-1"), "ada");

        for (int i = 0; i < TemporaryOwners.MAX_CONNECTIONS; i++) {
            owners.remember(queue("ID:host:" + i + ":1"), "eve");
        }

        assertThat(owners.of(queue(INSTANCE + "-temporary-1-2"))).isEqualTo("ada");
        assertThat(owners.of(queue("ID:host:0:1"))).isEmpty();
        assertThat(owners.of(queue("ID:host:1:1"))).isEqualTo("eve");
    }
}
