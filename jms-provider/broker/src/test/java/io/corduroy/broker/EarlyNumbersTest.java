package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.protocol.frame.ClientFrame;
import io.corduroy.protocol.frame.ServerFrame;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class EarlyNumbersTest {
    private TestPartition partition = new TestPartition();

    private ServerFrame.Attached attach(TestClient client, long before) {
        return partition
                .connect(client)
                .ask(new ClientFrame.Attach(1, client.nextRequest(), before, true), ServerFrame.Attached.class);
    }

    private static long reopen(TestClient client, int session, long before) {
        return client.ask(
                        new ClientFrame.OpenProducer(1, client.nextRequest(), session, before),
                        ServerFrame.ProducerOpened.class)
                .producer();
    }

    @Test
    void numbersLostInACrashGoToNobodyElse() {
        TestClient lost = new TestClient(partition);
        partition.connect(lost).tell(new ClientFrame.Attach(1, lost.nextRequest(), 0, true));
        lost.tell(new ClientFrame.OpenProducer(1, lost.nextRequest(), 1, 0));
        long client = lost.all(ServerFrame.Attached.class).get(0).client();
        long producer = lost.all(ServerFrame.ProducerOpened.class).get(0).producer();

        partition.crash();
        assertThat(partition.engine.state().client(lost.id)).isNull();
        TestClient other = new TestClient(partition);

        assertThat(attach(other, 0).client()).isGreaterThan(client);
        assertThat(other.producer(1)).isGreaterThan(producer);
        partition.crash();
        assertThat(attach(lost, client).known()).isTrue();
        assertThat(reopen(lost, 1, producer)).isEqualTo(producer);
        assertThat(reopen(lost, 2, producer)).isNotEqualTo(producer);
        partition.engine.checkpoint();
        partition.settle();
        partition.assertRebuilt();
    }

    @Test
    void aClientThatExpiredAfterItsRecordWasCommittedIsNotKnown() {
        TestClient expired = new TestClient(partition);
        long client = attach(expired, 0).client();
        long producer = expired.producer(1);
        expired.send(producer, expired.open(TestClient.ORDERS), "stored");

        partition.crash();
        partition.advance(partition.config.graceMs());

        assertThat(attach(expired, client).known()).isFalse();
        assertThat(reopen(expired, 1, producer)).isNotEqualTo(producer);
    }

    @Test
    void promisesNoMoreThanTheNextEpochSkips() {
        TestClient lost = new TestClient(partition);
        attach(lost, 0);
        for (int session = 1; session <= 200; session++) {
            lost.tell(new ClientFrame.OpenProducer(1, lost.nextRequest(), session, 0));
        }
        partition.turn();
        List<ServerFrame.ProducerOpened> early = lost.all(ServerFrame.ProducerOpened.class);

        partition.crash();

        long next = TestClient.attached(partition).producer(1);
        assertThat(early).hasSize(128).allMatch(each -> each.producer() < next);
    }

    @Test
    void promisesNothingBelowLevel4() {
        partition = TestPartition.atLevel(ClusterLevel.L3);
        TestClient client = new TestClient(partition);
        attach(client, 0);
        client.tell(new ClientFrame.OpenProducer(1, client.nextRequest(), 1, 0));
        assertThat(client.all(ServerFrame.ProducerOpened.class)).isEmpty();
        partition.settle();
        long producer = client.all(ServerFrame.ProducerOpened.class).get(0).producer();

        partition.crash();

        assertThat(partition.engine.state().producer(producer)).isNotNull();
        assertThat(TestClient.attached(partition).producer(1)).isEqualTo(producer + 1);
    }

    @Test
    void theRecordOfAReopenedProducerKeepsItsFormat() {
        assertThat(new RecordWriter(() -> ClusterLevel.L4).producerOpened(5, 9, 300))
                .isEqualTo(ByteBuffer.wrap(HexFormat.of().parseHex("070509ac02")));
    }
}
