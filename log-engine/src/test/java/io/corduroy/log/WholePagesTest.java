package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A flush never makes the kernel read a page of a segment in order to change a part of it. */
class WholePagesTest {

    private static final int PAGE_BYTES = 4_096;

    /** Its last page is incomplete. */
    private static final int SEGMENT_BYTES = 16 * PAGE_BYTES + 1_000;

    private static final LogConfig CONFIG = LogConfig.durable()
            .withMaxBatchBytes(1_024, 10_000)
            .withSegmentBytes(SEGMENT_BYTES, SEGMENT_BYTES)
            .withSpares(1, 2, 2_048);

    private final SimulatedDisk disk = new SimulatedDisk(1);

    @ParameterizedTest
    @ValueSource(ints = {1, 22, 1_000, 4_014, 4_054, 9_000})
    void onlyTheFirstWriteToAPageFillsIt(int recordBytes) throws IOException {
        PartitionLog log = Driver.open(disk.storage(), CONFIG);
        List<String> stored = new ArrayList<>();
        long filledEnd = PAGE_BYTES;

        while (log.endPosition() + recordBytes + 2 * EndMark.BYTES + 2 <= SEGMENT_BYTES) {
            long before = disk.writtenBytes();
            stored.add("x".repeat(recordBytes));
            long position = Driver.store(log, stored.get(0));

            long writeEnd = position + disk.writtenBytes() - before;
            long markEnd = log.endPosition() + EndMark.BYTES;
            boolean entersPage = markEnd > filledEnd;
            while (filledEnd < markEnd) {
                filledEnd = Math.min(SEGMENT_BYTES, filledEnd + PAGE_BYTES);
            }
            assertThat(writeEnd).isEqualTo(entersPage ? filledEnd : markEnd);
        }

        disk.powerCut();
        List<String> found = new ArrayList<>();
        Driver.open(disk.storage(), CONFIG, found);
        assertThat(found).hasSizeGreaterThan(5).isEqualTo(stored);
    }
}
