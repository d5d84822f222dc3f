package io.corduroy.broker.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.TestFrames;
import io.corduroy.protocol.frame.ClientFrame.Send;
import java.nio.ByteBuffer;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RecordHeadTest {
    private static final long BASE_MS = 1_700_000_000_000L;

    private final Random random = new Random(Long.getLong("property.seed", 1));
    private final RecordWriter write = new RecordWriter(() -> ClusterLevel.NEWEST);

    @Test
    void findsTheTimestampAndTheMessageAfterEveryKindOfHead() {
        RecordHead head = new RecordHead();
        for (int i = 0; i < 2_000; i++) {
            Send send = TestFrames.send(
                    1,
                    number(),
                    number(),
                    random.nextInt(100_000),
                    0,
                    random.nextBoolean(),
                    false,
                    random.nextInt(10),
                    number() - 1,
                    rarely(),
                    rarely(),
                    "é".repeat(random.nextBoolean() ? 0 : random.nextInt(200)),
                    0,
                    ByteBuffer.allocate(0));
            ByteBuffer record = ByteBuffer.allocate(1_000).position(3);
            long shiftMs = rarely();
            if (shiftMs != 0) {
                record.put(write.relocatedHead(RelocatedRecord.ENTRY, 1, 4, number(), shiftMs));
            }
            record.put(write.messageHead(send, rarely(), random.nextBoolean(), rarely() != 0, BASE_MS + shiftMs));

            head.read(record.array(), 3, record.position() + 1, BASE_MS);

            assertThat(head.timestampMs).isEqualTo(send.timestampMs());
            assertThat(head.messageAt).isEqualTo(record.position());
        }
    }

    private long number() {
        return random.nextLong() >>> (1 + random.nextInt(63));
    }

    private long rarely() {
        return random.nextInt(6) == 0 ? 1 + random.nextInt(100_000) : 0;
    }
}
