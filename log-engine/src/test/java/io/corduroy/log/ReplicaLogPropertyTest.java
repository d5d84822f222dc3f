package io.corduroy.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.log.sim.SimulatedCrash;
import io.corduroy.log.sim.SimulatedDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.LongRange;
import org.jspecify.annotations.Nullable;

/**
 * A replica's log appends other leaders' batches and truncates them. What was fsynced and not truncated survives any
 * crash.
 */
@Tag("slow")
class ReplicaLogPropertyTest {
    private static final LogConfig CONFIG = LogConfig.durable()
            .withMaxBatchBytes(1024, 3000)
            .withSegmentBytes(8192, 4096)
            .withSpares(2, 3, 2048)
            .withCacheBytes(4096, 4096);

    private final List<RecordBatch> held = new ArrayList<>();
    private final Set<String> everWritten = new HashSet<>();
    private final BatchBuffer draft = new BatchBuffer(LogTuning.DEFAULTS);
    private Random random = new Random();
    private SimulatedDisk disk = new SimulatedDisk(0);
    private @Nullable PartitionLog opened;
    private int truncations;
    private int taken;

    @Property(tries = 60, shrinking = ShrinkingMode.OFF)
    void holdsWhatWasFsyncedAndNotTakenBack(@ForAll @LongRange(min = 0, max = 1L << 40) long seed) throws IOException {
        random = new Random(seed);
        disk = new SimulatedDisk(seed);
        disk.setSparseFiles(seed % 2 == 0);
        long fsynced = 0;
        for (int life = 0; life < 25; life++) {
            try {
                disk.crashAfter(random.nextInt(random.nextInt(5) == 0 ? 12 : 120));
                recover(fsynced);
                while (true) {
                    step();
                    fsynced = log().fsyncedPosition();
                }
            } catch (SimulatedCrash crash) {
                fsynced = opened == null ? fsynced : Math.min(fsynced, opened.fsyncedPosition());
                if (random.nextInt(4) == 0) {
                    disk.kill();
                } else {
                    disk.powerCut();
                }
            }
        }
        recover(fsynced);

        assertThat(truncations).isPositive();
        assertThat(taken).isPositive();
    }

    /** Torn writes of the first would look like damage. */
    @Example
    void writesABatchAfterThoseThatItTestifiesFor() throws IOException {
        random = new Random(1);
        recover(0);
        copy(0);
        copy(0);
        long two = log().endPosition();
        copy(two);

        FlushTask first = Driver.takeFlush(log());
        log().onFlushed(first.run());
        FlushTask second = Driver.takeFlush(log());

        assertThat(first.endPosition()).isEqualTo(two);
        assertThat(second.endPosition()).isEqualTo(log().endPosition());
    }

    private void recover(long fsynced) throws IOException {
        opened = null;
        List<RecordBatch> found = new ArrayList<>();
        OpenedLog recovered = PartitionLog.open(disk.storage(), CONFIG);
        recovered.restore(entry -> {});
        long applied = recovered.log().appliedPosition();
        recovered.inspect(found::add);
        List<RecordBatch> mustBeThere = held.stream()
                .filter(batch -> batch.position() >= applied && batch.endPosition() <= fsynced)
                .toList();
        assertThat(found).hasSizeGreaterThanOrEqualTo(mustBeThere.size());
        assertThat(texts(found.subList(0, mustBeThere.size()))).isEqualTo(texts(mustBeThere));
        assertThat(everWritten).containsAll(texts(found));
        held.removeIf(batch -> batch.endPosition() > applied);
        held.addAll(found);
        opened = recovered.log();
    }

    private PartitionLog log() {
        return Objects.requireNonNull(opened);
    }

    private void step() throws IOException {
        switch (random.nextInt(10)) {
            case 0, 1, 2, 3 -> copy();
            case 4, 5 -> flush();
            case 6 -> truncate();
            case 7 -> applyFsynced();
            case 8 -> Driver.maintain(log(), 0);
            default -> {
                if (random.nextInt(4) == 0) {
                    checkpoint();
                }
            }
        }
    }

    private void copy() {
        if (log().admission() == Admission.OPEN) {
            long claim = random.nextBoolean() ? log().fsyncedPosition() : log().endPosition();
            copy(random.nextInt(3) == 0 ? 0 : claim);
        }
    }

    /** Appends another replica's batch that records this fsynced position. */
    private void copy(long claim) {
        long position = log().endPosition();
        long epoch = log().epoch() + random.nextInt(2);
        Segment anywhere = new Segment(position, 0, new SegmentFile(new SimulatedDisk(0).storage(), "", false), "");
        OpenBatch open = new OpenBatch(position, epoch, 1_000, anywhere, 4096, draft);
        byte[] body = new byte[random.nextInt(10) == 0 ? 2500 : random.nextInt(300)];
        random.nextBytes(body);
        open.add(ByteBuffer.allocate(8).putLong(0, random.nextLong()), ByteBuffer.wrap(body), Durability.FSYNCED);
        RecordBatch batch = open.seal(claim, 1);
        everWritten.add(text(batch));
        log().appendCopy(batch);
        held.add(batch);
    }

    private void checkpoint() {
        CheckpointTask task = log().checkpoint(sink -> {});
        if (task != null) {
            log().onCheckpointed(task.run());
        }
    }

    private void flush() throws IOException {
        FlushTask task = log().takeFlush();
        if (task != null && random.nextInt(4) == 0) {
            truncate(); // while it is under way
        }
        if (task != null) {
            log().onFlushed(task.run());
        }
    }

    private void truncate() {
        List<RecordBatch> open = held.stream()
                .filter(batch -> batch.position() >= log().appliedPosition())
                .toList();
        if (open.isEmpty()) {
            return;
        }
        RecordBatch first = open.get(random.nextInt(open.size()));
        int index = held.indexOf(first);
        log().truncate(first.position(), index == 0 ? 0 : held.get(index - 1).epoch());
        held.subList(index, held.size()).clear();
        truncations++;
        if (random.nextInt(3) == 0) {
            disk.crashAfter(random.nextInt(8)); // while it is being taken from the disk
        }
    }

    private void applyFsynced() throws IOException {
        for (RecordBatch batch : List.copyOf(held)) {
            if (batch.position() == log().appliedPosition()
                    && batch.endPosition() <= log().fsyncedPosition()
                    && random.nextInt(3) > 0) {
                RecordBatch cached = log().reader().cached(batch.position());
                RecordBatch read = cached != null ? cached : Driver.read(log(), batch.position());
                assertThat(text(read)).isEqualTo(text(batch));
                log().onApplied(read);
                taken++;
            }
        }
    }

    private static List<String> texts(List<RecordBatch> batches) {
        return batches.stream().map(ReplicaLogPropertyTest::text).toList();
    }

    private static String text(RecordBatch batch) {
        return batch.position() + "/" + batch.epoch() + "/" + batch.bytes().hashCode();
    }
}
