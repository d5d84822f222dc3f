package io.corduroy.broker.record;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.LaneRange;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** These bytes never change. */
class ReplayRecordsGoldenTest {
    @Test
    void recordsKeepTheirFormat() {
        SubscriptionSpec spec = new SubscriptionSpec(SubscriptionSpec.Kind.SHARED_DURABLE, "c", "s", false);

        assertThat(hex(ReplayRecords.started(5, ReplayKind.FORK_RETAINED, 7, "a", new long[] {-1, 300})))
                .isEqualTo("5005030701610101ac02");
        assertThat(hex(ReplayRecords.advanced(5, ReplayKind.REWIND, 4, 303, List.of(new LaneRange(4, 300, 301)))))
                .isEqualTo("5105000104ac020204af02");
        assertThat(hex(ReplayRecords.subscriptionCreatedAt(
                        4, 300, new RecordWriter().subscriptionCreated(7, spec, ""))))
                .isEqualTo("5204ac020704016301730000");
    }

    private static String hex(ByteBuffer record) {
        byte[] bytes = new byte[record.remaining()];
        record.get(bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
