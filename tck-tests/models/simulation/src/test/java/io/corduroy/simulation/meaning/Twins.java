package io.corduroy.simulation.meaning;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.broker.lane.LaneMemory;
import io.corduroy.broker.record.Varints;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateSnapshot;
import io.corduroy.broker.state.message.LiveRecordCounter;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.log.BadBatch;
import io.corduroy.log.RecordBatch;
import io.corduroy.simulation.world.Chance;
import io.corduroy.simulation.world.Sizes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Two states that apply the same batches. The plain one stays in memory, in the largest chunks. The other has little memory,
 * writes checkpoints while it goes on, and restarts from them.
 */
final class Twins {
    private static final int HEADER_BYTES = 40;
    private static final int MOST_RECORDS = 5_000;

    private final Chance chance;
    private final int entriesPerChunk;
    private final LiveCounts plainLive = new LiveCounts();
    final PartitionState plain;
    private LiveCounts pagedLive = new LiveCounts();
    private PartitionState paged;
    private LaneMemory.Reader pages = LaneMemory.unlimited().reader();
    private @Nullable StateSnapshot underWay;
    private @Nullable StateMeaning atSnapshot;
    private final List<RecordBatch> sinceSnapshot = new ArrayList<>();
    private long generation;
    private long position;
    long nowMs = 1_700_000_000_000L;
    int checkpoints;

    /** Live records by the position of their batch. */
    private static final class LiveCounts implements LiveRecordCounter {
        final Map<Long, Long> counts = new TreeMap<>();

        @Override
        public void addLive(long batchPosition) {
            counts.merge(batchPosition, 1L, Long::sum);
        }

        @Override
        public void removeLive(long batchPosition) {
            if (!counts.containsKey(batchPosition)) {
                throw new AssertionError("a record at position " + batchPosition + " is released twice");
            }
            counts.computeIfPresent(batchPosition, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    Twins(Chance chance, int entriesPerChunk, Tuning tuning) {
        this.chance = chance;
        this.entriesPerChunk = entriesPerChunk;
        plain = new PartitionState(
                plainLive, new LiveCounts(), new LaneMemory(Long.MAX_VALUE, Sizes.CHUNK, tuning, pages));
        paged = new PartitionState(pagedLive, new LiveCounts(), newMemory());
    }

    private LaneMemory newMemory() {
        return new LaneMemory(
                chance.pick(List.of(0L, 0L, 2L << 10, 64L << 10, 32L << 20)),
                entriesPerChunk,
                plain.tuning(),
                entry -> pages.read(entry));
    }

    /** A change that is in no log. */
    void onBoth(Consumer<PartitionState> change) {
        change.accept(plain);
        change.accept(paged);
    }

    /** Appends records in batches of one random size. Now and then the log's positions leap beyond 32 bits. */
    void apply(List<ByteBuffer> records) {
        int perBatch = chance.pick(List.of(1 + records.size() / 50, 3 + records.size() / 8, MOST_RECORDS));
        for (int from = 0; from < records.size(); from += perBatch) {
            RecordBatch batch = batchOf(records.subList(from, Math.min(records.size(), from + perBatch)));
            position = batch.endPosition() + (chance.oneIn(200) ? chance.between(1L << 30, 1L << 33) : 0);
            nowMs += chance.oneIn(4) ? chance.between(1, 1_500) : 0;
            onBoth(state -> state.apply(batch));
            sinceSnapshot.add(batch);
            paged.laneMemory().trim();
        }
    }

    /** The format is that of {@code io.corduroy.log}; a log would choose the positions itself. */
    private RecordBatch batchOf(List<ByteBuffer> records) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES
                + records.stream().mapToInt(each -> 3 + each.remaining()).sum());
        out.putLong(0).put((byte) 1).put((byte) 0).putShort((short) records.size());
        out.putInt(0).putLong(1).putLong(position).putLong(nowMs);
        for (ByteBuffer each : records) {
            Varints.put(out, each.remaining());
            out.put(each.duplicate());
        }
        out.flip().putInt(Integer.BYTES, out.limit());
        CRC32C crc = new CRC32C();
        crc.update(out.array(), Integer.BYTES, out.limit() - Integer.BYTES);
        try {
            return RecordBatch.copyOf(out.putInt(0, (int) crc.getValue()));
        } catch (BadBatch e) {
            throw new AssertionError(e);
        }
    }

    boolean isCheckpointing() {
        return underWay != null;
    }

    /** Takes a snapshot, which later batches must not change. */
    void beginCheckpoint() {
        underWay = paged.checkpoint(chance.oneIn(2));
        atSnapshot = compare();
        sinceSnapshot.clear();
    }

    /**
     * Writes the snapshot and reads it back. The checkpoint then fails or succeeds, and the state may restart from it.
     *
     * @param beforeRestart ends what would not survive a restart
     */
    void endCheckpoint(Runnable beforeRestart) {
        StateSnapshot snapshot = underWay;
        if (snapshot == null || atSnapshot == null) {
            throw new IllegalStateException("no checkpoint has begun");
        }
        underWay = null;
        LaneMemory.Reader before = pages;
        MemoryCheckpoint written = new MemoryCheckpoint(snapshot, ++generation, before);
        checkpoints++;
        pages = written;
        LiveCounts live = new LiveCounts();
        PartitionState restored = written.restore(live, new LiveCounts(), newMemory());
        assertThat(atSnapshot.differenceFromNeedsOf(restored)).isEmpty();
        assertThat(atSnapshot.differenceFrom(new StateMeaning(restored))).isEmpty();
        if (chance.oneIn(3)) {
            beforeRestart.run();
            restart(written);
        } else if (chance.oneIn(6)) {
            pages = before;
        } else {
            paged.onCheckpointed(snapshot);
        }
    }

    private void restart(MemoryCheckpoint from) {
        pagedLive = new LiveCounts();
        paged = from.restore(pagedLive, new LiveCounts(), newMemory());
        pagedLive.counts.clear();
        paged.holders().visitNeeds((lowest, highest, count) -> {
            if (lowest == highest) {
                pagedLive.addLive(lowest, (int) count);
            }
            return lowest == highest;
        });
        sinceSnapshot.forEach(paged::apply);
    }

    /** Both must mean the same, and count the same records as live. */
    StateMeaning compare() {
        onBoth(PartitionState::releaseAllLeftovers);
        StateMeaning expected = new StateMeaning(plain);
        assertThat(expected.differenceFrom(new StateMeaning(paged))).isEmpty();
        assertThat(pagedLive.counts).isEqualTo(plainLive.counts);
        if (plain.subscriptions().select(each -> !each.isDurable()).isEmpty()) {
            assertThat(expected.differenceFromLiveRecords(plainLive.counts)).isEmpty();
        }
        return expected;
    }

    /** The checks of the broker itself, and the hash by which replicas are compared. */
    void assertInvariants() {
        onBoth(PartitionState::assertInvariants);
        assertThat(paged.stateHash()).isEqualTo(plain.stateHash());
    }
}
