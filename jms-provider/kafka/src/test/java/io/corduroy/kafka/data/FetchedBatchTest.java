package io.corduroy.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.frame.StoredMessages;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FetchedBatchTest {
    private static final int LIMIT = PartitionFetch.MAX_BYTES;

    private final BufferPool pool = new BufferPool(1);

    private record OneMessage(ByteBuffer message) implements StoredMessages {
        @Override
        public int sizeBytes() {
            return message.remaining();
        }

        @Override
        public void forEach(Visitor visitor) {
            visitor.visit(0, message.array(), message.arrayOffset() + message.position(), message.remaining());
        }
    }

    private static FetchedBatch fill(FetchedBatch batch, int bodyBytes) {
        return fill(batch, bodyBytes, true);
    }

    private static FetchedBatch fill(FetchedBatch batch, int bodyBytes, boolean atLeastOne) {
        ByteBuffer message =
                MessageEncoder.encode(new MessageFields().body(BodyType.BYTES, ByteBuffer.allocate(bodyBytes)));
        batch.add(
                new Fetched(1, 1, 0, 1, 0, 1, ByteBuffer.allocate(0), Optional.of(new OneMessage(message))),
                LIMIT,
                atLeastOne);
        return batch;
    }

    private static boolean isPooled(FetchedBatch batch) {
        return batch.build().buffer().isDirect();
    }

    @Test
    void aLargeBatchTakesAPooledBufferIfOneIsFree() {
        assertThat(isPooled(fill(new FetchedBatch(pool, 0), 100))).isFalse();
        FetchedBatch first = fill(new FetchedBatch(pool, 0), LIMIT / 2);
        assertThat(isPooled(first)).isTrue();
        assertThat(isPooled(fill(new FetchedBatch(pool, 0), LIMIT / 2))).isFalse();

        first.release();

        assertThat(isPooled(fill(new FetchedBatch(pool, 0), LIMIT / 2))).isTrue();
    }

    @Test
    void aReleasedBatchNeitherTakesNorReturnsABufferAgain() {
        FetchedBatch batch = fill(new FetchedBatch(pool, 0), LIMIT / 2);

        batch.release();
        fill(batch, LIMIT / 2).release();

        assertThat(batch.sizeBytes()).isZero();
        assertThat(pool.take()).isPresent();
        assertThat(pool.take()).isEmpty();
    }

    @Test
    void aRecordThatDoesNotFitLeavesTheBatchWithoutABuffer() {
        FetchedBatch batch = fill(new FetchedBatch(pool, 7), 2 * LIMIT, false);

        assertThat(batch.sizeBytes()).isZero();
        assertThat(batch.nextOffset()).isEqualTo(7);
        assertThat(pool.take()).isPresent();
    }

    @Test
    void recordsMayFollowABuild() {
        FetchedBatch batch = fill(new FetchedBatch(pool, 0), 100);
        batch.build();

        fill(batch, LIMIT / 2);

        batch.build().firstBatch().ensureValid();
        assertThat(batch.build().records()).hasSize(2);
    }

    @Test
    void aFirstRecordMayOutgrowThePooledBuffer() {
        FetchedBatch batch = fill(new FetchedBatch(pool, 0), 2 * LIMIT);

        batch.build().firstBatch().ensureValid();
        assertThat(batch.sizeBytes()).isGreaterThan(2 * LIMIT);
        batch.release();
        assertThat(pool.take()).isPresent();
    }
}
