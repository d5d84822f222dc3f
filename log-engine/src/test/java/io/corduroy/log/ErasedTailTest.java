package io.corduroy.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica notices damage that erases the headers of its last write, and never underestimates what it has lost. */
class ErasedTailTest {
    private static final LogConfig CONFIG = LogConfig.durable()
            .withMaxBatchBytes(512, 1024)
            .withSegmentBytes(16_384, 8192)
            .withSpares(2, 2, 2048);

    private final SimulatedDisk intact = new SimulatedDisk(1);

    private static PartitionLog open(SimulatedDisk disk) throws IOException {
        OpenedLog opened = PartitionLog.openReplica(disk.storage(), CONFIG);
        opened.replay(batch -> {});
        return opened.log();
    }

    private static void overwrite(SimulatedDisk disk, String name, long from, long to, byte value) throws IOException {
        byte[] bytes = new byte[(int) (to - from)];
        Arrays.fill(bytes, value);
        try (LogFile file = disk.storage().open(name)) {
            file.write(from, List.of(ByteBuffer.wrap(bytes)));
        }
    }

    private static Optional<Long> lostUpTo(SimulatedDisk disk) throws IOException {
        return open(disk).cutMarker().map(CutMarker::lastPosition);
    }

    @ParameterizedTest
    @ValueSource(bytes = {0, -1})
    void everyErasedRangeOfTheLastWriteLeavesAMarkerThatCoversIt(byte value) throws IOException {
        PartitionLog log = open(intact);
        log.beginEpoch(1);
        Driver.store(log, "earlier");
        long start = log.endPosition();
        for (int i = 0; i < 3; i++) { // one write of three batches
            log.append(0, ByteBuffer.wrap("x".repeat(300).getBytes(UTF_8)), Durability.FSYNCED);
        }
        log.onFlushed(Objects.requireNonNull(log.takeFsyncFlush()).run());
        long end = log.endPosition();
        String name = log.extents().get(0).file();

        for (long from = start; from < end - 8; from += 101) {
            for (long to : new long[] {Math.min(from + 48, end), end, end + EndMark.BYTES}) {
                SimulatedDisk disk = intact.copy(from);
                overwrite(disk, name, from, to, value);

                long expected = to > end ? CutMarker.UNKNOWN : end - 1;
                assertThat(lostUpTo(disk)).as("%d to %d", from, to).contains(expected);
                assertThat(lostUpTo(disk)).as("at the next start").contains(expected);
            }
        }
    }

    @Test
    void anIntactEndLeavesNoMarker() throws IOException {
        PartitionLog log = open(intact);
        log.beginEpoch(1);
        Driver.store(log, "last");
        intact.powerCut();

        assertThat(lostUpTo(intact)).isEmpty();
        assertThat(lostUpTo(intact)).isEmpty();
    }

    @Test
    void theZerosThatEndALogOfAnOlderReleaseLeaveNoMarker() throws IOException {
        PartitionLog log = Driver.open(intact.storage(), CONFIG);
        Driver.store(log, "last");
        overwrite(intact, log.extents().get(0).file(), log.endPosition(), log.endPosition() + EndMark.BYTES, (byte) 0);

        assertThat(lostUpTo(intact)).isEmpty();
        assertThat(lostUpTo(intact)).isEmpty();
    }
}
