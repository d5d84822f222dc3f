package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a read leaves in memory. */
class ReadCacheTest {

    private static PartitionLog logWithCache(long readBytes) throws IOException {
        LogConfig config = LogConfig.durable()
                .withMaxBatchBytes(1024, 2048)
                .withSegmentBytes(64 << 10, 64 << 10)
                .withCacheBytes(0, readBytes);
        OpenedLog opened = PartitionLog.open(new SimulatedDisk(1).storage(), config);
        opened.replay(batch -> {});
        PartitionLog log = opened.log();
        log.beginEpoch(1);
        for (int i = 0; i < 100; i++) {
            log.append(i, ByteBuffer.allocate(500), Durability.FSYNCED);
        }
        for (FlushTask task = log.takeFlush(); task != null; task = log.takeFlush()) {
            log.onFlushed(task.run());
        }
        log.onApplied(log.sealedPosition());
        return log;
    }

    @Test
    void keepsTheBatchThatWasAskedForWhateverTheReadAheadBrings() throws IOException {
        PartitionLog log = logWithCache(0);
        assertThat(log.reader().cached(0)).isNull();

        log.reader().onRead(log.reader().read(0, 32 << 10).run());

        assertThat(log.reader().cached(0)).isNotNull();
    }

    @Test
    void aReadReservesTheMemoryOfABatchBeyondItsReadAhead() throws IOException {
        PartitionLog log = Driver.open(new SimulatedDisk(1).storage(), LogConfig.durable());
        String large = "x".repeat(900_000);
        Driver.store(log, large);
        AtomicLong reserved = new AtomicLong();

        ReadTask.Result result = log.reader().read(0, 1).run(reserved::addAndGet);

        assertThat(Driver.texts(result.batches().get(0))).containsExactly(large);
        assertThat(reserved.get()).isBetween(900_000L, 2_000_000L);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 150, 100_000})
    void readsTheWantedBatchesOfASegmentWhateverTheirEstimatedLength(int estimate) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        PartitionLog log = Driver.open(disk.storage(), LogConfig.durable());
        long[] wanted = storeAndPick(log);

        List<RecordBatch> read = log.reader()
                .read(new WantedBatches(wanted, estimate, estimate))
                .run()
                .batches();

        assertThat(read.stream().map(RecordBatch::position))
                .contains(wanted[0], wanted[1], wanted[2])
                .isSorted()
                .doesNotHaveDuplicates();
        assertThat(read).hasSize(estimate == 100_000 ? 21 : 3);
    }

    @Test
    void aDamagedBatchIsLeftOutOfTheWantedOnesAndReportedWhenItIsTheFirst() throws IOException {
        SimulatedDisk disk = new SimulatedDisk(1);
        PartitionLog log = Driver.open(disk.storage(), LogConfig.durable());
        long[] wanted = storeAndPick(log);
        String segment = disk.files().stream()
                .filter(file -> file.endsWith(".log"))
                .findFirst()
                .orElseThrow();
        disk.flipBit(segment, 8 * (wanted[1] + 100));

        List<RecordBatch> read =
                log.reader().read(new WantedBatches(wanted, 150, 150)).run().batches();

        assertThat(read.stream().map(RecordBatch::position)).containsExactly(wanted[0], wanted[2]);
        assertThatThrownBy(log.reader().read(new WantedBatches(new long[] {wanted[1], wanted[2]}, 150, 150))::run)
                .isInstanceOf(CorruptLogException.class);
    }

    /** Returns the positions of every tenth of 30 batches, and one beyond their segment. */
    private static long[] storeAndPick(PartitionLog log) throws IOException {
        long[] positions = {0, 0, 0, 1L << 40};
        for (int i = 0; i < 30; i++) {
            if (i % 10 == 0) {
                positions[i / 10] = log.endPosition();
            }
            Driver.store(log, "x".repeat(100));
        }
        return positions;
    }

    @Test
    void anotherReadDoesNotEvictABatchBeforeItIsUsed() throws IOException {
        PartitionLog log = logWithCache(16 << 10);
        ReadTask.Result first = log.reader().read(0, 4 << 10).run();
        long further = first.batches().get(first.batches().size() - 1).endPosition();

        log.reader().onRead(first);
        log.reader().onRead(log.reader().read(further, 32 << 10).run());

        assertThat(log.reader().cached(0)).isNotNull();
        assertThat(log.reader().cached(further)).isNotNull();
    }

    @Test
    void keepsLittleOfWhatAReaderWithGapsHasPassed() throws IOException {
        PartitionLog log = logWithCache(64 << 10);
        ReadTask.Result read = log.reader().read(0, 32 << 10).run();
        log.reader().onRead(read);

        for (int i = 0; i < read.batches().size(); i += 2) {
            assertThat(log.reader().cached(read.batches().get(i).position())).isNotNull();
            log.reader().pass(read.batches().get(i).position());
        }

        assertThat(log.reader().isCached(0)).isFalse();
        assertThat(log.reader().isCached(read.batches().get(1).position())).isTrue();
    }

    @Test
    void keepsLittleOfWhatWasGoneThroughInSequence() throws IOException {
        PartitionLog log = logWithCache(64 << 10);
        log.reader().onRead(log.reader().read(0, 32 << 10).run());

        long last = 0;
        for (RecordBatch next = log.reader().cached(0);
                next != null;
                next = log.reader().cached(next.endPosition())) {
            last = next.position();
        }

        assertThat(last).isGreaterThan(30 << 10);
        assertThat(log.reader().isCached(last)).isTrue();
        assertThat(log.reader().isCached(0)).isFalse();
    }
}
