package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogRepairTest {
    private static final LogConfig CONFIG =
            LogConfig.durable().withMaxBatchBytes(1 << 10, 1 << 10).withSegmentBytes(16 << 10, 16 << 10);

    private final SimulatedDisk intact = new SimulatedDisk(1);

    private static LogExtent write(SimulatedDisk disk, String... texts) throws IOException {
        PartitionLog log = Driver.open(disk.storage(), CONFIG);
        for (String text : texts) {
            Driver.store(log, text);
        }
        return log.extents().get(0);
    }

    @Test
    void everyFlippedBitIsFoundAndRestoredEvenInTheLastBatch() throws IOException {
        LogExtent extent = write(intact, "first", "last");
        LogRepair source = new LogRepair(intact.storage());
        long second = source.read(0).orElseThrow().endPosition();
        String path = "/" + extent.file();

        for (long bit = 0; bit < extent.endPosition() * 8; bit++) {
            SimulatedDisk disk = intact.copy(bit);
            disk.flipBit(path, bit);
            LogRepair repair = new LogRepair(disk.storage());
            long position = bit / 8 < second ? 0 : second;

            assertThatThrownBy(() -> PartitionLog.openReplica(disk.storage(), CONFIG), "bit %d", bit)
                    .isInstanceOfSatisfying(
                            CorruptLogException.class,
                            e -> assertThat(e.position()).isEqualTo(position));
            assertThatThrownBy(() -> repair.verify(extent, Long.MAX_VALUE))
                    .isInstanceOfSatisfying(
                            CorruptLogException.class,
                            e -> assertThat(e.position()).isEqualTo(position));
            assertThat(repair.read(position)).isEmpty();
            assertThat(repair.restore(extent.file(), source.read(position).orElseThrow(), false))
                    .isTrue();
            disk.powerCut();
            assertThat(disk.bytes(path)).isEqualTo(intact.bytes(path));
        }
    }

    @Test
    void anUncommittedBatchIsNotReplacedByADifferentOne() throws IOException {
        LogExtent extent = write(intact, "ours");
        SimulatedDisk diverged = new SimulatedDisk(2);
        write(diverged, "them");
        intact.flipBit("/" + extent.file(), 42 * 8);

        RecordBatch theirs = new LogRepair(diverged.storage()).read(0).orElseThrow();

        assertThat(new LogRepair(intact.storage()).restore(extent.file(), theirs, false))
                .isFalse();
    }

    @Test
    void aTornWriteIsStillTruncated() throws IOException {
        LogExtent extent = write(intact, "x".repeat(700));
        try (LogFile file = intact.storage().open(extent.file())) {
            file.write(512, List.of(ByteBuffer.allocate(512)));
        }

        assertThat(PartitionLog.openReplica(intact.storage(), CONFIG).cut()).isPresent();
    }

    @Test
    void aShortenedOrMissingSegmentIsDamage() throws IOException {
        LogExtent extent = write(intact, "first");
        LogRepair repair = new LogRepair(intact.storage());

        intact.truncate("/" + extent.file(), 4096);
        assertThatThrownBy(() -> repair.verify(extent, 1)).isInstanceOf(CorruptLogException.class);
        intact.remove("/" + extent.file());
        assertThatThrownBy(() -> repair.verify(extent, 1)).isInstanceOf(CorruptLogException.class);
    }
}
