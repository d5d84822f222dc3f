package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.sim.DiskFault;
import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.DiskFullException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Bulk appends are written once, and survive a full disk and crashes as other appends do. */
class SparseSegmentTest {

    private static final int SEGMENT_BYTES = 64 << 10;
    private static final int BULK_BYTES = 7_000;
    private static final LogConfig CONFIG = LogConfig.durable()
            .withMaxBatchBytes(1_024, 8_000)
            .withSegmentBytes(SEGMENT_BYTES, SEGMENT_BYTES)
            .withSpares(1, 2, 2_048);

    private final List<String> confirmed = new ArrayList<>();
    private SimulatedDisk disk = new SimulatedDisk(0);

    private PartitionLog logInSparseSegment(long seed) throws IOException {
        confirmed.clear();
        disk = new SimulatedDisk(seed);
        disk.setSparseFiles(true);
        PartitionLog log = Driver.open(disk.storage(), CONFIG);
        store(log, 20, BULK_BYTES);
        assertThat(hasStandby()).isTrue();
        return log;
    }

    private void store(PartitionLog log, int count, int bytes) throws IOException {
        for (int i = 0; i < count && log.admission() == Admission.OPEN; i++) {
            String text = confirmed.size() + "x".repeat(bytes);
            log.live().add(Driver.store(log, text));
            confirmed.add(text);
            Driver.maintain(log, 0);
        }
    }

    private boolean hasStandby() {
        return disk.files().stream().anyMatch(name -> name.contains("standby"));
    }

    /** Another program takes all free space, and any that is released. */
    private void fillDisk() {
        disk.setFault((operation, path) -> {
            boolean allocates = path.endsWith(".tmp")
                    ? !path.contains("standby")
                    : disk.files().contains(path + ".standby.tmp");
            if (operation == DiskFault.Operation.WRITE && allocates) {
                throw new DiskFullException(path, new IOException("No space left on device"));
            }
        });
    }

    private PartitionLog recover() throws IOException {
        disk.powerCut();
        List<String> found = new ArrayList<>();
        PartitionLog log = Driver.open(disk.storage(), CONFIG, found);
        assertThat(found).startsWith(confirmed.toArray(String[]::new));
        assertThat(hasStandby()).isFalse();
        return log;
    }

    @Test
    void writesBulkAppendsOnce() throws IOException {
        PartitionLog log = logInSparseSegment(1);
        long before = disk.writtenBytes();

        for (int i = 0; i < 100; i++) {
            Driver.append(log, "x".repeat(BULK_BYTES));
            Driver.maintain(log, 0); // also between a roll and its flush
            Driver.flush(log);
        }

        assertThat(disk.writtenBytes() - before).isLessThan(110L * BULK_BYTES);
    }

    @Test
    void zeroesAheadOfSmallAppendsAgain() throws IOException {
        PartitionLog log = logInSparseSegment(1);
        long before = disk.writtenBytes();

        store(log, 20, 100);
        assertThat(disk.writtenBytes() - before).isGreaterThan(SEGMENT_BYTES / 2);
        store(log, 60, 1_000);

        assertThat(hasStandby()).isFalse();
        recover();
    }

    @Test
    void keepsNoStandbyWhileSpaceIsScarce() throws IOException {
        PartitionLog log = logInSparseSegment(1);

        log.space().setScarce(true);
        store(log, 10, BULK_BYTES);

        assertThat(hasStandby()).isFalse();
    }

    @Test
    void aFullDiskRejectsSendsAndKeepsTheReserve() throws IOException {
        PartitionLog log = logInSparseSegment(1);

        fillDisk();
        store(log, 1, BULK_BYTES);
        assertThat(Driver.texts(Driver.read(log, log.appendPosition()))).containsExactly(confirmed.get(20));
        store(log, 100, BULK_BYTES);

        assertThat(log.admission()).isEqualTo(Admission.RESERVE_ONLY);
        assertThat(log.roomBytes() - log.preparedBytes()).isEqualTo(2 * CONFIG.reserveSegmentBytes());
        recover();
    }

    @Test
    void restartsOnAFullDiskAfterACrashAtAnyStep() throws IOException {
        for (int run = 0; run < 160; run++) {
            PartitionLog log = logInSparseSegment(run);
            if (run % 2 == 0) {
                fillDisk();
            }
            disk.crashAfter(run / 4);
            try {
                store(log, 30, BULK_BYTES);
            } catch (SimulatedCrash expected) {
                fillDisk();
            }

            Driver.store(recover(), "an acknowledgment");
        }
    }

    @Test
    void reportsATruncatedFileInsteadOfExtendingIt() throws IOException {
        PartitionLog log = logInSparseSegment(1);

        disk.truncate("/" + FileNames.segment(log.segments().get(2).basePosition(), SEGMENT_BYTES), 30_000);
        fillDisk();

        assertThatThrownBy(this::recover).isInstanceOf(CorruptLogException.class);
    }
}
