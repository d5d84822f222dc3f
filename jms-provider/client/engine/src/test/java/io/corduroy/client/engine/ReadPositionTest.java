package io.corduroy.client.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.frame.ServerFrame;
import io.corduroy.protocol.stream.StreamCursor;
import io.corduroy.protocol.stream.Streams;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A reader's position in a stream partition that has gaps. */
class ReadPositionTest {
    private final ReadPosition position = new ReadPosition(0, 1, 1, 0);

    /** Responds with empty messages at some offsets, and returns the offsets that are delivered. */
    private List<Long> fetch(long end, long... offsets) {
        ByteBuffer packed = ByteBuffer.allocate(offsets.length * StreamCursor.MAX_HEAD_BYTES);
        long from = position.nextOffset;
        long next = from;
        for (long offset : offsets) {
            if (offset > next) {
                packed.putInt((int) (next - offset));
            }
            packed.put(new byte[StreamCursor.HEAD_BYTES]);
            next = offset + 1;
        }
        position.onFetched(new ServerFrame.Fetched(1, 1, 0, end, from, (int) (end - from), packed.flip()));
        List<Long> delivered = new ArrayList<>();
        for (Delivery each = position.next(1, 1); each != null; each = position.next(1, 1)) {
            delivered.add(each.offset());
        }
        return delivered;
    }

    private void rollBack(long first, long last) {
        position.rewind(List.of(new LaneRange(Streams.LANE, first, last)), true, List.of());
    }

    @Test
    void aReturnedMessageThatHasBecomeAGapDoesNotPullLaterRollbacksBack() {
        assertThat(fetch(3, 0, 1, 2)).containsExactly(0L, 1L, 2L);
        rollBack(0, 2);
        assertThat(fetch(1_000, 1, 900)).containsExactly(1L, 900L);

        rollBack(900, 900);

        assertThat(position.nextOffset).isEqualTo(900);
    }
}
