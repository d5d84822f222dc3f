package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.sim.SimulatedDisk;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader has applied batches that are not in its files. They reach into a segment that has no file yet. */
class AppliedBeforeWrittenTest {
    private static final LogConfig SMALL = LogConfig.durable()
            .withMaxBatchBytes(1 << 10, 1 << 10)
            .withSegmentBytes(4 << 10, 4 << 10)
            .withCacheBytes(0, 1 << 10);

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final PartitionLog log = Driver.open(disk.storage(), SMALL);
    private final List<String> texts = new ArrayList<>();
    private final List<Long> positions = new ArrayList<>();

    AppliedBeforeWrittenTest() throws IOException {}

    @BeforeEach
    void fill() throws IOException {
        apply(3);
        Driver.flush(log);
        apply(9);
        assertThat(log.segments()).hasSize(2);
    }

    private void apply(int count) {
        for (int i = 0; i < count; i++) {
            Driver.maintain(log, 0);
            String text = texts.size() + "x".repeat(400);
            log.append(0, Driver.bytes(text), Durability.WRITTEN);
            log.sealForRead();
            log.live().add(log.appendPosition());
            log.onApplied(log.sealedPosition());
            texts.add(text);
            positions.add(log.appendPosition());
        }
    }

    private void assertHasAll(PartitionLog other) throws IOException {
        for (int i = 0; i < texts.size(); i++) {
            assertThat(Driver.texts(Driver.read(other, positions.get(i)))).containsExactly(texts.get(i));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 333, 1 << 20})
    void rangesHaveThem(int rangeBytes) throws IOException, BadBatch {
        BatchAssembler assembler = new BatchAssembler(0);
        List<String> found = new ArrayList<>();

        for (long at = 0; at < log.appliedPosition(); at += rangeBytes) {
            RangeRead task = log.reader().readRange(at, (int) Math.min(rangeBytes, log.appliedPosition() - at));
            assembler.add(task.run()).forEach(batch -> found.addAll(Driver.texts(batch)));
            log.reader().onRangeRead(task);
        }

        assertThat(found).isEqualTo(texts);
        assertThatThrownBy(() -> log.reader().readRange(log.appliedPosition(), 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {333, 1 << 20})
    void aCopyHasThem(int chunkBytes) throws IOException {
        Storage target = new SimulatedDisk(2).storage();
        LogCopy copy = Objects.requireNonNull(log.copy());
        List<CopiedFile> files = copy.files();

        ReceivedCopy received = ReceivedCopy.begin(target, files);
        for (int file = 0; file < files.size(); file++) {
            for (long at = 0; at < files.get(file).lengthBytes(); at += chunkBytes) {
                received.write(file, at, copy.read(file, at, chunkBytes));
            }
            received.complete(file);
        }
        received.install();

        assertHasAll(Driver.open(target, SMALL));
    }

    @Test
    void aCheckpointWaitsForThemAndFsyncsThem() throws IOException {
        assertThat(log.beginCheckpoint(sink -> {})).isTrue();
        assertThat(log.takeCheckpoint()).isNull();
        assertThat(log.beginCheckpoint(sink -> {})).isFalse();

        Driver.flush(log);
        log.onCheckpointed(Objects.requireNonNull(log.takeCheckpoint()).run());
        disk.powerCut();

        PartitionLog recovered = Driver.open(disk.storage(), SMALL);
        assertThat(recovered.checkpointPosition()).isEqualTo(log.appliedPosition());
        assertThat(recovered.segments().stream()
                        .mapToLong(SegmentInfo::liveRecords)
                        .sum())
                .isEqualTo(texts.size());
        assertHasAll(recovered);
    }

    @Test
    void aFlushOfThemLeavesTheOpenBatchOpen() {
        log.append(0, ByteBuffer.allocate(1), Durability.FSYNCED);

        FlushTask task = Objects.requireNonNull(log.takeFlushOfSealed(true));

        assertThat(task.endPosition()).isEqualTo(log.sealedPosition()).isLessThan(log.endPosition());
    }
}
