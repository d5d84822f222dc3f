package io.corduroy.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ClientFrame;
import java.nio.ByteBuffer;
import java.util.Collections;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleting a destination takes time in proportion to its pages, not to its messages. */
class DeepDeletionTest extends ReplayFixture {
    private static final int PAGES = 200;

    @ParameterizedTest
    @ValueSource(strings = {"none", "1h"})
    void readsOnlyThePagesThatSpanSegmentsOrHoldDeliveries(String retention) {
        int deep = create("deep", "retention-time=" + retention);
        client.send(producer, orders, "kept");
        for (int i = 0; i < PAGES / 10; i++) {
            client.send(producer, deep, Collections.nCopies(40, "x".repeat(20)).toArray(String[]::new));
        }
        long sequence = client.nextSequence(producer);
        client.tell(new ClientFrame.SendChunk(1, producer, sequence, 0, true, ByteBuffer.allocate(100)));
        client.tell(LargeBody.send(producer, sequence, deep, 0, true, 1));
        client.consume(1, deep, 2);
        partition.engine.checkpoint();
        partition.settle();
        assertThat(partition.depth(deep)).isEqualTo(4 * PAGES + 1);
        partition.checking = false; // the check of invariants reads every page
        long before = partition.engine.state().laneMemory().reads();

        client.done(admin("queue.delete", "name=deep", "force=true"));

        assertThat(partition.engine.state().laneMemory().reads() - before).isLessThan(PAGES / 10);
        assertThat(partition.liveRecords()).isEqualTo(1);
        assertCheckpointMatches();
        restart();
        assertThat(texts(orders)).containsExactly("kept");
    }
}
