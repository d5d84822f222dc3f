package io.corduroy.kafka.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame.Fetched;
import io.corduroy.protocol.frame.StoredMessages;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FetchedBatchTest {
    private static final int LIMIT = PartitionFetch.MAX_BYTES;

    private final BufferPool pool = new BufferPool(1);

    private record OneMessage(long offset, ByteBuffer message) implements StoredMessages {
        @Override
        public int sizeBytes() {
            return message.remaining();
        }

        @Override
        public void forEach(Visitor visitor) {
            visitor.visit(offset, 0, message.array(), message.arrayOffset() + message.position(), message.remaining());
        }
    }

    private static FetchedBatch fill(FetchedBatch batch, int bodyBytes) {
        return fill(batch, bodyBytes, true);
    }

    private static FetchedBatch fill(FetchedBatch batch, int bodyBytes, boolean atLeastOne) {
        ByteBuffer message =
                MessageEncoder.encode(new MessageFields().body(BodyType.BYTES, ByteBuffer.allocate(bodyBytes)));
        batch.add(
                new Fetched(
                        1,
                        1,
                        0,
                        1,
                        batch.nextOffset(),
                        1,
                        ByteBuffer.allocate(0),
                        Optional.of(new OneMessage(batch.nextOffset(), message)),
                        1,
                        1,
                        false),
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

    /** Adds a read that covers the offsets up to an end, with one message or, at -1, none. */
    private static void read(FetchedBatch batch, long messageOffset, long end, int limitBytes) {
        ByteBuffer message = MessageEncoder.encode(new MessageFields().body(BodyType.BYTES, ByteBuffer.allocate(10)));
        Optional<StoredMessages> stored =
                messageOffset < 0 ? Optional.empty() : Optional.of(new OneMessage(messageOffset, message));
        long from = batch.nextOffset();
        batch.add(
                new Fetched(1, 1, 0, end, from, (int) (end - from), ByteBuffer.allocate(0), stored, end, end, false),
                limitBytes,
                false);
    }

    private static List<String> offsets(FetchedBatch batch) {
        List<String> found = new ArrayList<>();
        assertThat(batch.build().sizeInBytes()).isEqualTo(batch.sizeBytes());
        batch.build().batches().forEach(each -> {
            each.ensureValid();
            each.forEach(record -> found.add((each.isControlBatch() ? "marker " : "") + record.offset()));
            assertThat(found.get(found.size() - 1)).endsWith(Long.toString(each.lastOffset()));
        });
        return found;
    }

    @Test
    void recordsKeepTheirOffsetsAndOnlyAGapAtTheEndBecomesAMarker() {
        FetchedBatch batch = new FetchedBatch(pool, 5);

        read(batch, -1, 8, LIMIT);
        assertThat(offsets(batch)).containsExactly("marker 7");
        read(batch, 10, 20, LIMIT);
        assertThat(offsets(batch)).containsExactly("10", "marker 19");
        read(batch, 1_000_000, 1_000_001, LIMIT);
        assertThat(offsets(batch)).containsExactly("10", "1000000");
    }

    @Test
    void aGapAfterARecordThatDoesNotFitIsNotCovered() {
        FetchedBatch batch = new FetchedBatch(pool, 0);
        read(batch, 0, 1, LIMIT);

        read(batch, 3, 9, batch.sizeBytes() + 1);
        read(batch, -1, 3, batch.sizeBytes() + 1);

        assertThat(offsets(batch)).containsExactly("0");
        assertThat(batch.nextOffset()).isOne();
    }

    @Test
    void anOffsetDeltaNeverOverflows() {
        FetchedBatch batch = new FetchedBatch(pool, 0);
        read(batch, 0, 1L << 30, LIMIT);
        read(batch, -1, 1L << 31, LIMIT);

        read(batch, 1L << 31, (1L << 31) + 5, LIMIT);

        assertThat(offsets(batch)).containsExactly("0", "marker " + Integer.MAX_VALUE);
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

    @Test
    void aSinkTakesEachOffsetOnceAndNothingAfterItsReadHasEnded() {
        ByteBuffer stored = ByteBuffer.allocate(100);
        FetchedBatch batch = new FetchedBatch(pool, 5);
        FetchedBatch released = new FetchedBatch(pool, 5);
        released.release();

        assertThat(batch.sink(LIMIT).offer(5, 10, stored)).isTrue();
        assertThat(batch.sink(LIMIT).offer(5, 10, stored)).isFalse();
        fill(batch, 10);

        assertThat(batch.sink(LIMIT).offer(15, 10, stored)).isFalse();
        assertThat(batch.sizeBytes()).isEqualTo(100);
        assertThat(released.sink(LIMIT).offer(5, 10, stored)).isFalse();
    }
}
