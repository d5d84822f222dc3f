package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import org.junit.jupiter.api.Test;

/** One node accepts sockets and says nothing, while the others are down for a while. */
class HungNodeTest {
    private static final DestinationName ORDERS = new DestinationName(DestinationName.Kind.QUEUE, "orders");

    @Test
    void aClientFindsANodeThatHasReturnedWithinSecondsWheneverThatIs() {
        for (int hung = 1; hung <= ClusterTwin.NODES; hung++) {
            for (int outageMs = 1_000; outageMs < 55_000; outageMs += 700) {
                ClusterTwin cluster = new ClusterTwin(1);
                cluster.engine.open(cluster.nowMs, Completion.ignored());
                cluster.settle();
                cluster.engine.openDestination(ORDERS, true, Completion.ignored());
                cluster.settle();
                for (int node = 1; node <= ClusterTwin.NODES; node++) {
                    cluster.kill(node);
                }
                cluster.hang(hung);
                cluster.pass(outageMs);
                cluster.heard.clear();

                int returned = hung % ClusterTwin.NODES + 1;
                cluster.revive(returned);
                cluster.elect(1, returned);
                cluster.pass(2_500);

                assertThat(cluster.heard)
                        .as("node %d hangs, and the outage took %d ms", hung, outageMs)
                        .contains(returned + ": Attach 1");
            }
        }
    }
}
