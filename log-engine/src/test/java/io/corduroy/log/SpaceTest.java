package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Liveness, deletion, recycling and relocation. */
class SpaceTest {
    private static final LogConfig CONFIG = LogConfig.durable()
            .withMaxBatchBytes(256, 512)
            .withSegmentBytes(4096, 4096)
            .withSpares(1, 3, 1024)
            .withCacheBytes(0, 0);

    private final SimulatedDisk disk = new SimulatedDisk(7);
    private PartitionLog log;

    @BeforeEach
    void open() throws IOException {
        log = Driver.open(disk.storage(), CONFIG);
        Driver.maintain(log, 0);
    }

    @Test
    void deletesADeadSegmentOnceTwoCheckpointsKnowIt() throws IOException {
        fillSegments(3);

        Driver.maintain(log, 0);
        assertThat(log.segments().get(0).basePosition()).isZero();
        Driver.checkpoint(log);
        Driver.maintain(log, 0);
        assertThat(log.segments().get(0).basePosition()).isZero();
        Driver.checkpoint(log);
        Driver.maintain(log, 0);

        assertThat(log.segments()).hasSize(1);
        assertThatThrownBy(() -> log.reader().read(0, 100))
                .isInstanceOf(DeletedPositionException.class)
                .hasMessageContaining("position 0");
        assertThatThrownBy(() -> log.live().add(0)).isInstanceOf(DeletedPositionException.class);
        assertThat(log.reader().cached(0)).isNull();
    }

    @Test
    void keepsASegmentForOneLiveRecordAndForAPendingRead() throws IOException {
        fillSegments(3);
        log.live().add(0);
        Driver.checkpoint(log);
        Driver.checkpoint(log);
        Driver.maintain(log, 0);
        assertThat(log.segments().get(0).liveRecords()).isEqualTo(1);

        ReadTask read = log.reader().read(0, 100);
        log.live().remove(0);
        Driver.checkpoint(log);
        Driver.checkpoint(log);
        Driver.maintain(log, 0);
        assertThat(log.segments().get(0).basePosition()).isZero();

        log.reader().onRead(read.run());
        Driver.maintain(log, 0);
        assertThat(log.segments().get(0).basePosition()).isPositive();
    }

    /** A queued flush may be overtaken by checkpoints, which fsync the same files. */
    @Test
    void keepsASegmentThatAFlushIsGoingToFsync() throws IOException {
        while (log.segments().size() < 3) {
            log.append(1_700_000_000_000L, Driver.bytes("x".repeat(50)), Durability.WRITTEN);
            Driver.flush(log);
            Driver.maintain(log, 0);
        }
        FlushTask late = Objects.requireNonNull(log.takeFsyncFlush());
        Driver.checkpoint(log);
        Driver.checkpoint(log);
        Driver.maintain(log, 0);

        log.onFlushed(late.run());
        assertThat(log.fsyncedPosition()).isEqualTo(log.endPosition());
        Driver.maintain(log, 0);
        assertThat(log.segments()).hasSize(1);
    }

    @Test
    void usesDeletedFilesAgainWithoutTakingStaleBatchesForNew() throws IOException {
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < 600; i++) {
            Driver.store(log, "message " + i);
            if (i % 20 == 0) {
                Driver.checkpoint(log);
                expected.clear();
            } else {
                expected.add("message " + i);
            }
            Driver.maintain(log, 0);
            if (i % 50 == 0) {
                List<String> found = new ArrayList<>();
                OpenedLog opened = PartitionLog.open(disk.storage(), CONFIG);
                assertThat(opened.cut()).isEmpty();
                opened.restore(entry -> {});
                opened.replay(batch -> found.addAll(Driver.texts(batch)));
                assertThat(found).isEqualTo(expected);
                log = opened.log();
                log.beginEpoch(log.epoch() + 1);
            }
        }

        assertThat(disk.usedBytes()).isLessThan(8 * 4096);
    }

    @Test
    void offersMostlyDeadSegmentsForRelocation() throws IOException {
        fillSegments(3);
        log.live().add(0);

        assertThat(log.relocationCandidates())
                .extracting(SegmentInfo::basePosition)
                .containsExactly(0L);
        assertThat(log.relocationCandidates().get(0).liveShare()).isLessThan(0.2);

        log.live().add(Driver.store(log, "x".repeat(50))); // moved to the end
        log.live().remove(0);
        assertThat(log.relocationCandidates()).isEmpty();
    }

    @Test
    void refusesMoreDeathsThanLives() throws IOException {
        long position = Driver.store(log, "one");
        log.live().add(position);
        log.live().remove(position);

        assertThatThrownBy(() -> log.live().remove(position)).isInstanceOf(IllegalStateException.class);
    }

    private void fillSegments(int count) throws IOException {
        Driver.store(log, "x".repeat(50));
        while (log.segments().size() < count) {
            Driver.store(log, "x".repeat(50));
            Driver.maintain(log, 0);
        }
    }
}
