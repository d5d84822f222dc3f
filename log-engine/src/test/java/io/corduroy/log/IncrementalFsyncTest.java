package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Background work fsyncs in small steps, because senders wait for small fsyncs on the same disk. */
class IncrementalFsyncTest {
    private static final long SEGMENT_BYTES = 64 << 20;

    private final UnsyncedDisk disk = new UnsyncedDisk();

    @Test
    void preparesASegmentInSteps() throws IOException {
        MaintenanceTask.prepare(
                disk, new MaintenanceTask.Spare("spare-000001", SEGMENT_BYTES), true, new AtomicLong(), () -> true);

        assertThat(disk.mostBytes()).isBetween(1L << 20, 10L << 20);
        assertThat(disk.bytes()).isZero();
    }

    @Test
    void preparesASegmentInSmallStepsWhileNothingWaitsForIt() {
        newTask().run(() -> false);

        assertThat(disk.mostBytes()).isEqualTo(IncrementalFsync.SMALL_STEP_BYTES);
        assertThat(disk.bytes()).isZero();
    }

    @Test
    void takesLargeStepsWhileAnotherTaskWaits() {
        newTask().run(() -> true);

        assertThat(disk.mostBytes()).isEqualTo(IncrementalFsync.STEP_BYTES);
    }

    @Test
    void takesLargeStepsOnceTheLogNeedsTheSegment() {
        MaintenanceTask task = newTask();

        task.hurry();
        task.run(() -> false);

        assertThat(disk.mostBytes()).isEqualTo(IncrementalFsync.STEP_BYTES);
    }

    private MaintenanceTask newTask() {
        return new MaintenanceTask(
                disk, List.of(), List.of(), List.of(new MaintenanceTask.Spare("spare-000001", SEGMENT_BYTES)), true);
    }

    @Test
    void writesALongCheckpointInSteps() throws IOException {
        CheckpointHeader header = new CheckpointHeader(1, 0, 0, 1, List.of(), List.of());
        CheckpointWriter writer = new CheckpointWriter(disk, 1, new KeptEntries(disk), LogTuning.DEFAULTS);

        writer.write(header, sink -> {
            for (int i = 0; i < 2_000; i++) {
                sink.write(ByteBuffer.allocate(10_000));
            }
        });

        assertThat(disk.mostBytes()).isBetween(1L << 20, 10L << 20);
    }
}
