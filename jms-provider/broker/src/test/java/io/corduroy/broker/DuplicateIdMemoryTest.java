package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.state.HeapFootprint;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DuplicateIdMemoryTest {
    private static final int FITTING = (1 << 20) / 16 / HeapFootprint.DUPLICATE_ID_BYTES;

    private final TestPartition partition = TestPartition.withMemory(1 << 20, ClusterLevel.NEWEST);
    private final TestClient client = TestClient.attached(partition);
    private final long producer = client.producer(1);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void busyQueuesDisplaceOldIdsButNotTheFewOfAQuietQueue(boolean persistent) {
        assertThat(send("quiet", 0, 20, persistent)).isEqualTo(20);

        for (int queue = 0; queue < 6; queue++) {
            assertThat(send("busy" + queue, 0, 500, persistent)).isEqualTo(500);
        }

        assertThat(partition.engine.state().duplicateIdCount()).isBetween(FITTING - 10, FITTING);
        assertThat(send("quiet", 0, 20, persistent)).isZero();
        assertThat(send("busy5", 0, 500, persistent)).isZero();
        assertThat(send("busy0", 400, 500, persistent)).isZero();
        assertThat(send("busy0", 0, 1, persistent)).isOne();
        TestPartition withMoreHeap = TestPartition.following(1);
        withMoreHeap.copy(partition);
        assertThat(withMoreHeap.engine.state().stateHash())
                .isEqualTo(partition.engine.state().stateHash());
        partition.assertRebuilt();
    }

    /** Sends a range of IDs, and returns how many messages were stored. */
    private long send(String name, int from, int end, boolean persistent) {
        int queue = client.open(new DestinationName(DestinationName.Kind.QUEUE, name));
        long before = partition.depth(queue);
        for (int id = from; id < end; id++) {
            ByteBuffer message =
                    MessageEncoder.encode(new MessageFields().property("JMS_CORDUROY_DuplicateId", "id" + id));
            client.tell(client.message(producer, client.nextSequence(producer), queue, 0, persistent, 4, message));
        }
        partition.settle();
        return partition.depth(queue) - before;
    }
}
