package io.corduroy.artemis;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.artemis.wire.CoreResponse;
import io.corduroy.server.config.ListenAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class TopologyAnnouncerTest {
    private final Map<Integer, ListenAddress> live = new TreeMap<>();
    private final TopologyAnnouncer members =
            new TopologyAnnouncer(1, () -> 7, () -> new TreeMap<>(live), false, () -> 1);

    /** A client keeps the latest entry of each ID. */
    private final Map<String, Integer> portsOfClient = new HashMap<>();

    private void announce() {
        for (CoreResponse.Member entry : members.entriesOf(members.view(), CoreResponse.VERSION)) {
            portsOfClient.put(
                    entry.id(), Objects.requireNonNull(entry.primary()).port());
        }
    }

    @Test
    void aClientLosesTheAddressOfANodeWhileThatIsOffline() {
        for (int node = 1; node <= 3; node++) {
            live.put(node, ListenAddress.parse("127.0.0.1:" + node).orElseThrow());
        }
        announce();

        ListenAddress frozen = Objects.requireNonNull(live.remove(2));
        announce();
        assertThat(portsOfClient.values()).containsOnly(1, 3);

        live.put(2, frozen);
        announce();
        assertThat(portsOfClient.values()).containsExactlyInAnyOrder(1, 2, 3);
    }
}
