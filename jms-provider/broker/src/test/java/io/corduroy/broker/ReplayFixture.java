package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.LogConfig;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.frame.ServerFrame.Deliver;
import io.corduroy.protocol.value.MessageIdentity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A partition with tiny chunks, segments and caches, and a queue "orders" that retains. */
abstract class ReplayFixture {
    private static final LogConfig TINY = LogConfig.durable()
            .withMaxBatchBytes(2 << 10, 8 << 10)
            .withSegmentBytes(32 << 10, 32 << 10)
            .withSpares(1, 2, 4 << 10)
            .withCacheBytes(0, 64 << 10);

    final TestPartition partition = new TestPartition(
            BrokerConfig.builder()
                    .checkpointBytes(32 << 10)
                    .entriesPerChunk(4)
                    .laneMemoryBytes(0)
                    .relocationBytesPerSecond(1L << 30)
                    .build(),
            TINY,
            1);
    TestClient client = TestClient.attached(partition);
    long producer = client.producer(1);
    final int orders = create("orders", "retention-time=1h");
    private int consumers = 100;

    final int create(String name, String... settings) {
        ClientFrame.Admin create = admin("queue.create", settings);
        Map<String, String> arguments = new HashMap<>(create.arguments());
        arguments.put("name", name);
        client.done(client.admin("queue.create", arguments));
        return client.open(new DestinationName(DestinationName.Kind.QUEUE, name));
    }

    /** Arguments are written as key=value. */
    final ClientFrame.Admin admin(String verb, String... arguments) {
        return client.admin(
                verb,
                Stream.of(arguments)
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    final Map<String, String> run(String verb, String... arguments) {
        return client.ask(admin(verb, arguments), ServerFrame.Rows.class).rows().get(0);
    }

    final String refusal(String verb, String... arguments) {
        return client.failed(admin(verb, arguments)).text();
    }

    final List<Deliver> drain(int destination, SubscriptionSpec spec, String selector) {
        client.subscribe(++consumers, destination, spec, selector);
        List<Deliver> all = client.takeDeliveries();
        if (!all.isEmpty()) {
            client.acknowledge(consumers, all);
        }
        client.closeConsumer(consumers, List.of());
        return all;
    }

    final List<Deliver> drain(int queue) {
        return drain(queue, SubscriptionSpec.OF_QUEUE, "");
    }

    final List<String> texts(int queue) {
        return drain(queue).stream().map(TestClient::textOf).toList();
    }

    static String idOf(Deliver delivery) {
        return new MessageIdentity(TestPartition.LOG_ID, delivery.producer(), delivery.producerSequence()).toString();
    }

    /** Cuts the power and goes on with a new client after the grace period. */
    final void restart() {
        partition.crash();
        partition.advance(60_000);
        client = TestClient.attached(partition);
        producer = client.producer(1);
    }

    /** Runs other traffic until the first segment has been relocated and deleted. */
    final void relocate() {
        int busy = create("busy");
        for (int round = 0; round < 600 && partition.log.segments().get(0).basePosition() == 0; round++) {
            client.send(producer, busy, "x".repeat(1_000));
            drain(busy);
            partition.advance(100);
        }
        assertThat(partition.log.segments().get(0).basePosition()).isPositive();
    }

    final void assertCheckpointMatches() {
        partition.engine.checkpoint();
        partition.settle();
        assertThat(partition.rebuilt(partition.disk.copy(1)).stateHash())
                .isEqualTo(partition.engine.state().stateHash());
    }
}
