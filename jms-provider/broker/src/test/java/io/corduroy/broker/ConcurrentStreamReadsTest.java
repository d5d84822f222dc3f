package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConcurrentStreamReadsTest {

    private static final int READERS = 40;

    @Test
    void aSmallerShareOfTheHeapAdmitsFewerPendingReads() {
        TestPartition partition = new TestPartition();
        TestClient client = TestClient.attached(partition);
        client.done(client.admin("topic.create", Map.of("name", "events", "stream", "true")));
        int stream = client.open(new DestinationName(DestinationName.Kind.TOPIC, "events"));
        partition.engine.resizeMemory(
                BrokerConfig.builder().memoryBytes(1 << 20).build());

        for (int reader = 0; reader < 600; reader++) {
            client.tell(new ClientFrame.Read(1, client.nextRequest(), stream, reader, 0, 1, 60_000, ""));
        }
        partition.settle();

        assertThat(client.all(ServerFrame.Failed.class)).hasSize(600 - 512);
    }

    @Test
    void readersThatExceedTheCacheDoNotRepeatTheirLoads() {
        TestPartition partition =
                new TestPartition(BrokerConfig.defaults(), TestPartition.SMALL.withCacheBytes(0, 64 << 10), 1);
        partition.checking = false;
        TestClient client = TestClient.attached(partition);
        client.done(client.admin("topic.create", Map.of("name", "events", "stream", "true")));
        int stream = client.open(new DestinationName(DestinationName.Kind.TOPIC, "events"));
        long producer = client.producer(1);
        for (int i = 0; i < READERS; i++) {
            client.send(producer, stream, "x".repeat(70_000));
        }
        partition.reads = 0;

        for (int reader = 0; reader < READERS; reader++) {
            client.tell(new ClientFrame.Read(1, client.nextRequest(), stream, reader, reader, 1, 0, ""));
        }
        for (int round = 0; round < 2 * READERS; round++) {
            partition.turn();
            while (partition.waitingTasks() > 0) {
                partition.runOneTask(); // several loads end between two turns
            }
        }

        assertThat(client.all(ServerFrame.Fetched.class)).hasSize(READERS).allMatch(each -> each.count() == 1);
        assertThat(partition.reads).as("a load and a read-ahead each").isBetween(READERS / 2, 2 * READERS);
    }
}
