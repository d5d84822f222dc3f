package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.Origin;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.Test;

/** What was released comes back to its place among what waits. */
class DeliveryTest {
    private static final int PERSISTENT = 4;
    private static final int NON_PERSISTENT = 14;

    private final Deque<Delivery> waiting = new ArrayDeque<>();

    private static Delivery delivery(int partition, int lane, long sequence, int count) {
        return TestMessages.delivery(
                partition, 1, lane, sequence, count, 1, 1, 1, 0, 0, 0, 0, 0, Origin.HERE, ByteBuffer.allocate(0));
    }

    private void add(int lane, long sequence, int count) {
        delivery(1, lane, sequence, count).addTo(waiting);
    }

    private void addOfQueuePartition(int queuePartition, int lane, long sequence, int count) {
        delivery(1 + queuePartition, lane, PartitionedSequence.of(queuePartition, sequence), count)
                .addTo(waiting);
    }

    @Test
    void newOnesOvertakeOnlyLowerPriorities() {
        add(PERSISTENT, 2, 1);
        add(PERSISTENT + 1, 1, 1);
        add(PERSISTENT, 3, 1);

        assertThat(waiting).extracting(Delivery::sequence).containsExactly(1L, 2L, 3L);
    }

    @Test
    void aReturnedOneComesBeforeLaterOnesOfItsLaneThoughOthersAreLast() {
        add(PERSISTENT, 2, 1);
        add(NON_PERSISTENT, 7, 1);

        add(PERSISTENT, 1, 2);

        assertThat(waiting).extracting(Delivery::sequence).containsExactly(1L, 2L, 7L);
    }

    @Test
    void aReturnedOneComesBehindEarlierOnesOfItsLaneThoughThoseOfLowerPriorityAreFirst() {
        add(PERSISTENT, 1, 1);
        waiting.addFirst(delivery(1, PERSISTENT - 1, 5, 1)); // taken and put back
        add(PERSISTENT - 1, 6, 1);

        add(PERSISTENT, 2, 2);

        assertThat(waiting).extracting(Delivery::sequence).containsExactly(5L, 1L, 2L, 6L);
    }

    @Test
    void aReturnedOneComesBeforeLaterOnesOfItsQueuePartitionThoughAnotherQueuePartitionIsOnItsPartition() {
        delivery(1, PERSISTENT, PartitionedSequence.of(1, 6), 1).addTo(waiting);
        delivery(1, PERSISTENT, PartitionedSequence.of(0, 9), 1).addTo(waiting);

        delivery(1, PERSISTENT, PartitionedSequence.of(1, 5), 2).addTo(waiting);

        assertThat(waiting).extracting(Delivery::offset).containsExactly(5L, 6L, 9L);
    }

    @Test
    void aReturnedOneHasNoPlaceAmongThoseOfOtherPartitions() {
        addOfQueuePartition(1, 4, 5, 1);
        addOfQueuePartition(0, 9, 1, 1);
        addOfQueuePartition(1, 9, 7, 1);

        addOfQueuePartition(0, 4, 2, 2);

        assertThat(waiting).extracting(Delivery::partition).containsExactly(1, 2, 2, 1);
    }
}
