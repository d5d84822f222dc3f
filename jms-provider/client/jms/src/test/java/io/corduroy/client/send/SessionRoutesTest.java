package io.corduroy.client.send;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.client.engine.Route;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.PartitionSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class SessionRoutesTest {
    private final SessionRoutes routes = new SessionRoutes();
    private final Route plain = route(new PartitionSet(List.of(1)), 1);

    private static DestinationName temporary(int number) {
        return new DestinationName(DestinationName.Kind.TEMPORARY_QUEUE, "reply-" + number);
    }

    @Test
    void forgetsOldTemporaryQueues() {
        for (int i = 0; i <= 256; i++) {
            routes.put(temporary(i), plain);
        }

        assertThat(routes.get(temporary(0))).isNull();
        assertThat(routes.isAccepting(temporary(0), false)).isFalse();
        assertThat(routes.get(temporary(1))).isEqualTo(plain);
    }

    @Test
    void keepsTheRouteOfAPartitionedQueue() {
        Route partitioned = route(new PartitionSet(List.of(1, 2)), 2);
        for (int i = 0; i <= 10_000; i++) {
            routes.put(new DestinationName(DestinationName.Kind.QUEUE, "q" + i), i == 0 ? partitioned : plain);
        }

        assertThat(routes.get(new DestinationName(DestinationName.Kind.QUEUE, "q0")))
                .isEqualTo(partitioned);
        assertThat(routes.get(new DestinationName(DestinationName.Kind.QUEUE, "q1")))
                .isNull();
    }

    @Test
    void aSessionKeepsItsPartitionWhileTheQueueHasIt() {
        SessionRoutes known = new SessionRoutes();
        DestinationName orders = new DestinationName(DestinationName.Kind.QUEUE, "orders");
        for (int former = 2; former <= 3; former++) {
            known.put(orders, route(PartitionSet.of(1, 3, 3), former));
            known.remove(orders);

            assertThat(known.continuing(orders, route(PartitionSet.of(1, 2, 3), 1))
                            .own())
                    .isEqualTo(former == 2 ? 2 : 1);
        }
    }

    /** A route with at most one queue partition per partition. */
    private static Route route(PartitionSet layout, int own) {
        return new Route(layout, own, layout.partitions().indexOf(own), false);
    }
}
