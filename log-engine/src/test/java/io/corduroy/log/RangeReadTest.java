package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One log is copied into another by ranges, as by a mirror. */
class RangeReadTest {

    private static final LogConfig SMALL = LogConfig.durable()
            .withMaxBatchBytes(1 << 10, 1 << 10)
            .withSegmentBytes(4 << 10, 4 << 10)
            .withCacheBytes(1 << 10, 1 << 10);
    private static final List<String> TEXTS =
            IntStream.range(0, 60).mapToObj(i -> i + "x".repeat(13 * i)).toList();

    private final PartitionLog source = Driver.open(new SimulatedDisk(1).storage(), SMALL);

    RangeReadTest() throws IOException {}

    @BeforeEach
    void fill() throws IOException {
        for (String text : TEXTS) {
            Driver.maintain(source, 0);
            Driver.store(source, text);
        }
    }

    private ByteBuffer read(long position, int lengthBytes) throws IOException {
        RangeRead task = source.reader().readRange(position, lengthBytes);
        ByteBuffer bytes = task.run();
        source.reader().onRangeRead(task);
        return bytes;
    }

    private List<RecordBatch> batches(int rangeBytes) throws IOException, BadBatch {
        BatchAssembler assembler = new BatchAssembler(0);
        List<RecordBatch> batches = new ArrayList<>();
        for (long at = 0; at < source.endPosition(); at += rangeBytes) {
            batches.addAll(assembler.add(read(at, (int) Math.min(rangeBytes, source.endPosition() - at))));
        }
        return batches;
    }

    private void deleteWhatIsDead() {
        Driver.checkpoint(source);
        Driver.checkpoint(source);
        Driver.maintain(source, 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 39, 40, 41, 1_000, 10_000, 1 << 20})
    void rangesOfAnyLengthGiveAllBatches(int rangeBytes) throws Exception {
        assertThat(source.segments()).hasSizeGreaterThan(3);
        assertThat(batches(rangeBytes)).flatMap(Driver::texts).isEqualTo(TEXTS);
    }

    @Test
    void everyFlippedByteIsNoticed() throws Exception {
        for (int at = 0; at < 200; at++) {
            ByteBuffer bytes = read(0, (int) source.endPosition());
            bytes.put(at, (byte) (bytes.get(at) ^ 1));
            List<RecordBatch> accepted = new ArrayList<>();

            try {
                accepted.addAll(new BatchAssembler(0).add(bytes));
            } catch (BadBatch e) {
                assertThat(e).hasMessageContaining("expected");
            }

            // A longer length makes it wait for more bytes instead.
            long damaged = at;
            assertThat(accepted).allMatch(batch -> batch.endPosition() <= damaged);
        }
    }

    @Test
    void segmentsStayForAMirrorAndForAReadInProgress() throws Exception {
        long third = source.segments().get(2).basePosition();
        source.keepForMirror(third);
        RangeRead reading = source.reader().readRange(0, 10);

        deleteWhatIsDead();

        assertThat(source.reader().hasAllFrom(third)).isTrue();
        assertThat(source.reader().hasAllFrom(0)).isFalse();
        assertThat(reading.run().remaining()).isEqualTo(10);
        assertThatThrownBy(() -> source.reader().readRange(0, (int) third))
                .isInstanceOf(DeletedPositionException.class);
        source.reader().onRangeRead(reading);
        source.keepForMirror(Long.MAX_VALUE);
        Driver.maintain(source, 0);
        assertThat(source.segments()).hasSize(1);
    }

    /** Each batch says that all earlier ones were fsynced, which was true only at the source. */
    @Test
    void aTornTailAfterTheCutIsDiscardedAndNotTakenForCorruption() throws Exception {
        SimulatedDisk disk = new SimulatedDisk(2);
        List<RecordBatch> batches = batches(1_000);
        PartitionLog copy = Driver.open(disk.storage(), SMALL);
        copy.evictUnapplied();
        for (RecordBatch batch : batches) {
            Driver.maintain(copy, 0);
            copy.appendCopy(batch);
            copy.onFlushed(Driver.takeFlush(copy).run());
        }
        assertThat(copy.reader().isCached(0)).isFalse();
        long cut = batches.get(4).endPosition();
        String first = disk.files().stream()
                .filter(name -> name.endsWith(".log"))
                .findFirst()
                .orElseThrow();
        disk.flipBit(first, 8 * (batches.get(6).position() + 1));
        disk.kill();

        assertThatThrownBy(() -> PartitionLog.open(disk.storage(), SMALL)).isInstanceOf(CorruptLogException.class);
        List<String> kept = new ArrayList<>();
        LogRepair.openUpTo(disk.storage(), SMALL, cut).replay(batch -> kept.addAll(Driver.texts(batch)));

        assertThat(kept).isEqualTo(TEXTS.subList(0, 5));
    }
}
