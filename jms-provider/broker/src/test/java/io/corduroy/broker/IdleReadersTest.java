package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A subscription or browser keeps no log batch between its turns, because no budget would count it. */
class IdleReadersTest {
    private static final int READERS = 40;

    private final TestPartition partition =
            new TestPartition(BrokerConfig.defaults(), TestPartition.SMALL.withCacheBytes(0, 0), 1);
    private final TestClient client = TestClient.attached(partition);

    @ParameterizedTest
    @EnumSource(names = {"SHARED", "BROWSE"})
    void theBatchesOfTheirLastMessagesAreCollected(Mode mode) {
        long producer = client.producer(1);
        List<WeakReference<byte[]>> batches = new ArrayList<>();
        for (int id = 1; id <= READERS; id++) {
            int queue = client.open(new DestinationName(DestinationName.Kind.QUEUE, "queue-" + id));
            client.send(producer, queue, "x".repeat(1_000));
            client.done(new ClientFrame.OpenConsumer(
                    1,
                    client.nextRequest(),
                    id,
                    1,
                    queue,
                    SubscriptionSpec.OF_QUEUE,
                    "JMSPriority >= 0",
                    1,
                    mode,
                    List.of(),
                    Map.of()));
            client.takeDeliveries()
                    .forEach(each ->
                            batches.add(new WeakReference<>(each.message().array())));
        }

        System.gc();

        assertThat(batches).hasSize(READERS);
        assertThat(batches.stream().filter(batch -> batch.get() != null).count())
                .isLessThan(5);
    }
}
