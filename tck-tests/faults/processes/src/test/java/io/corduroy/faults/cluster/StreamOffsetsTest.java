package io.corduroy.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StreamOffsetsTest {
    @Test
    void reportsReusedOffsetsDuplicatesAndGaps() {
        StreamOffsets offsets = new StreamOffsets();
        offsets.onSeen(0, "a");
        offsets.onRead(0, 0, "a");
        assertThat(offsets.violations()).isEmpty();

        offsets.onSeen(0, "b");
        offsets.onSeen(1, "a");
        offsets.onRead(2, 3, "c");

        assertThat(offsets.violations())
                .containsExactly(
                        "offset 0 named a and later b",
                        "a had offset 0 and later 1",
                        "a reader got offset 3 instead of 2");
    }
}
