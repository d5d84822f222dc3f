package io.corduroy.scale;

import static io.corduroy.scale.Stage.mib;
import static io.corduroy.scale.Stage.say;
import static io.corduroy.scale.Stage.size;
import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.Lane;
import io.corduroy.broker.lane.LaneImage;
import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.lane.LaneProgress;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.CheckpointState;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.LogConfig;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.storage.FileStorage;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The index of a billion waiting messages takes some tens of megabytes of heap. Writing the messages would take hours
 * and a terabyte, so the test appends only their positions to a lane, on a log that checkpoints the lane.
 */
@Tag("slow")
class EndlessBacklogTest {
    private static final int BACKLOG = size("places", 10_000_000);
    private static final int SAMPLE = Math.min(BACKLOG / 2, 5_000_000);
    private static final long ALLOWED_BYTES = 32 << 20;
    private static final int TURN = 50_000;

    private PartitionLog log;
    private LaneMemory memory;
    private long longestPauseNs;

    /** Messages of about 1 KiB, as 64 senders that wait for each other's flushes leave them in batches. */
    private static final class Positions {
        private final SplittableRandom random = new SplittableRandom(1);
        private int left;
        long position;
        int index;

        void next() {
            if (left == 0) {
                position += 100 + 1_100L * (index + 1) + random.nextInt(500);
                left = 1 + random.nextInt(64);
                index = -1;
            }
            left--;
            index++;
        }
    }

    /** A log owner whose only state is one lane. */
    private record LaneState(LaneImage image, List<Long> references, Set<Long> emptied) implements CheckpointState {
        static LaneState of(LaneImage image) {
            TreeMap<Long, Long> kept = new TreeMap<>();
            image.countKept(kept);
            Set<Long> emptied = LaneImage.toEmpty(kept, image.freshBytes());
            kept.keySet().removeAll(emptied);
            return new LaneState(image, List.copyOf(kept.keySet()), emptied);
        }

        @Override
        public void writeTo(Sink sink) throws IOException {
            Items items = new Items(sink);
            image.writeTo(sink, items, emptied);
            items.drain();
        }
    }

    private static final class Items implements LaneImage.Items {
        private final CheckpointState.Sink sink;
        private ByteBuffer item = ByteBuffer.allocate(0);
        private ByteBuffer scratch = ByteBuffer.allocate(0);

        Items(CheckpointState.Sink sink) {
            this.sink = sink;
        }

        @Override
        public ByteBuffer begin(boolean onPage, int atMostBytes) {
            drain();
            item = ByteBuffer.allocate(1 + atMostBytes).put((byte) (onPage ? 1 : 0));
            return item;
        }

        @Override
        public ByteBuffer scratch(int bytes) {
            scratch = scratch.capacity() < bytes ? ByteBuffer.allocate(bytes) : scratch.clear();
            return scratch;
        }

        void drain() {
            try {
                if (item.position() > 0) {
                    sink.write(item.flip());
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private void checkpoint(Lane lane) {
        long startNs = System.nanoTime();
        assertThat(lane.isToBePaged()).isTrue();
        LaneImage image = lane.image(List.of());
        CheckpointTask task = Objects.requireNonNull(log.checkpoint(LaneState.of(image)));
        long pauseNs = System.nanoTime() - startNs;
        CheckpointTask.Result result = task.run(); // a server does this on another thread
        startNs = System.nanoTime();
        assertThat(result.failure()).isEmpty();
        log.onCheckpointed(result);
        image.settle();
        memory.onCheckpointed();
        longestPauseNs = Math.max(longestPauseNs, pauseNs + System.nanoTime() - startNs);
    }

    private void endTurn(Lane lane) {
        memory.trim();
        if (memory.wantsCheckpoint()) {
            checkpoint(lane);
        }
    }

    private static long heapBytes() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private static double secondsSince(long startNs) {
        return (System.nanoTime() - startNs) / 1e9;
    }

    @Test
    void takesSomeTensOfMegabytes() throws IOException {
        Path directory =
                Files.createTempDirectory(Path.of(System.getProperty("scale.dir", "target")), "endless-backlog-");
        try (Storage storage = FileStorage.open(directory)) {
            log = PartitionLog.open(storage, LogConfig.durable()).log();
            long before = heapBytes();
            fill();
            long heap = heapBytes() - before;
            say(
                    "%,d messages wait: heap %d MiB, checkpoints %d MiB in %d files, longest pause %d ms",
                    BACKLOG,
                    mib(heap),
                    mib(DiskUse.bytes(directory)),
                    storage.list().size(),
                    longestPauseNs / 1_000_000);
            assertThat(heap).isLessThan(2 * ALLOWED_BYTES + BACKLOG / 25);

            drainSome(restored(storage));
        }
        DiskUse.delete(directory);
    }

    private void fill() {
        memory = new LaneMemory(ALLOWED_BYTES, 4_096, Tuning.DEFAULTS, log::read);
        Lane lane = new Lane(memory);
        LaneProgress progress = new LaneProgress(lane, 0, 0);
        Positions positions = new Positions();
        long startNs = System.nanoTime();
        for (int i = 0; i < BACKLOG; i++) {
            positions.next();
            progress.onAppended(lane.append(positions.position, positions.index, 1, 0), true);
            if (i % TURN == 0) {
                endTurn(lane);
            }
        }
        checkpoint(lane);
        say("%,d places taken in %.1f s, checkpoints included", BACKLOG, secondsSince(startNs));
    }

    private Lane restored(Storage storage) throws IOException {
        long startNs = System.nanoTime();
        OpenedLog opened = PartitionLog.open(storage, LogConfig.durable());
        log = opened.log();
        memory = new LaneMemory(ALLOWED_BYTES, 4_096, Tuning.DEFAULTS, log::read);
        Lane lane = new Lane(memory);
        opened.restore(entry -> lane.restore(entry.get() == 1, entry));
        say("restored in %.1f s", secondsSince(startNs));
        assertThat(lane.nextSequence()).isEqualTo(BACKLOG);
        assertThat(lane.liveCount()).isEqualTo(BACKLOG);
        return lane;
    }

    private void drainSome(Lane lane) {
        LaneProgress progress = new LaneProgress(lane, 0, 0);
        progress.restorePendingCount(BACKLOG);
        Positions positions = new Positions();
        long startNs = System.nanoTime();
        for (int i = 0; i < SAMPLE; i++) {
            positions.next();
            long sequence = progress.nextAvailable(0);
            if (sequence != i
                    || lane.positionOf(sequence) != positions.position
                    || lane.recordIndexOf(sequence) != positions.index) {
                throw new AssertionError("message " + i + " is not where it was");
            }
            progress.take(sequence);
            progress.acknowledge(sequence);
            if (i % TURN == 0) {
                endTurn(lane);
            }
        }
        say("%,d of them consumed in %.1f s", SAMPLE, secondsSince(startNs));
        assertThat(lane.liveCount()).isEqualTo(BACKLOG - SAMPLE);
    }
}
