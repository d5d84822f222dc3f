package io.corduroy.broker.split;

import io.corduroy.broker.BrokerConfig;
import io.corduroy.broker.limit.MemoryLimits;
import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.broker.record.RecordWriter;
import io.corduroy.broker.record.SplitRecord;
import io.corduroy.broker.state.PartitionState;
import io.corduroy.broker.state.StateSnapshot;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.broker.state.offline.SplitInventory;
import io.corduroy.broker.storage.RestoredLog;
import io.corduroy.broker.storage.UnchangedStorage;
import io.corduroy.log.CheckpointTask;
import io.corduroy.log.CopiedFile;
import io.corduroy.log.LogConfig;
import io.corduroy.log.LogCopy;
import io.corduroy.log.OpenedLog;
import io.corduroy.log.PartitionLog;
import io.corduroy.log.ReceivedCopy;
import io.corduroy.log.storage.Storage;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.routing.TopicPattern;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;

/** Plans the split of a stopped log, and writes and verifies each partition. Never changes its source. Blocks on the disk. */
public final class LogSplit {
    private final Storage original;
    private final LogConfig config;
    private final BrokerConfig settings;
    private final int count;
    private final long nowMs;
    private final LogCopy source;
    private final long logBytes;
    private final List<String> obstacles;
    private final List<DestinationName> gathered = new ArrayList<>();
    private final List<DestinationName> unspread = new ArrayList<>();
    private final List<TopicPattern> unmatched;
    private final List<String> reachedLimits = new ArrayList<>();
    private final SplitInventory inventory;

    /** What every copy gets before its SPLIT record. */
    private final List<Function<RecordWriter, ByteBuffer>> records = new ArrayList<>();

    /**
     * Reads the log and makes the plan.
     *
     * @param settings those of one new partition, with its share of the heap
     */
    public LogSplit(Storage directory, LogConfig config, BrokerConfig settings, SplitLayouts layouts, long nowMs)
            throws IOException {
        this.config = config;
        this.settings = settings;
        this.nowMs = nowMs;
        count = layouts.count();
        original = new UnchangedStorage(directory);
        OpenedLog opened = PartitionLog.open(original, config);
        try {
            PartitionState state = read(1, opened);
            source = Objects.requireNonNull(opened.log().copy());
            logBytes =
                    source.files().stream().mapToLong(CopiedFile::lengthBytes).sum();
            plan(state, write -> write.levelRaised(ClusterLevel.L6));
            plan(state, write -> write.restored(nowMs));
            obstacles = SplitObstacles.in(state);
            unmatched = layouts.unmatchedIn(state);
            state.destinations().forEach(each -> place(state, each, layouts));
            inventory = new SplitInventory(state);
        } finally {
            opened.log().close();
        }
    }

    private void place(PartitionState state, Destination destination, SplitLayouts layouts) {
        Map<String, String> changes = layouts.changesOf(destination, state, nowMs);
        if (destination.name().queuePartition() == 0 && layouts.isGathered(destination, state)) {
            unspread.add(destination.name());
        }
        if (!destination.hasLayout() && changes.containsKey(SplitLayouts.LAYOUT)) {
            gathered.add(destination.name());
        }
        if (!changes.isEmpty()) {
            int id = destination.id();
            plan(state, write -> write.destinationAltered(id, changes));
        }
    }

    private void plan(PartitionState state, Function<RecordWriter, ByteBuffer> record) {
        records.add(record);
        state.preview(record.apply(new RecordWriter()));
    }

    private PartitionState read(int partition, OpenedLog opened) throws IOException {
        return RestoredLog.read(
                partition, opened, settings.laneMemoryBytes(), settings.entriesPerChunk(), settings.tuning());
    }

    /** What prevents the split, each with its remedy. */
    public List<String> obstacles() {
        return obstacles;
    }

    /** The topics that get a layout in order to stay on partition 1. */
    public List<DestinationName> gathered() {
        return List.copyOf(gathered);
    }

    /** All topics and streams that have to stay on partition 1, including those that need no new layout for it. */
    public List<DestinationName> unspread() {
        return List.copyOf(unspread);
    }

    /** The patterns to gather that match no topic. */
    public List<TopicPattern> unmatched() {
        return List.copyOf(unmatched);
    }

    /** The memory limits that the partitions written so far reach with their smaller share of the heap. */
    public List<String> reachedLimits() {
        return List.copyOf(reachedLimits);
    }

    /** Predicts {@link #reachedLimits} without writing. Reads the source's state once for each partition. */
    public List<String> predictLimits() throws IOException {
        List<String> limits = new ArrayList<>();
        for (int partition = 1; partition <= count; partition++) {
            SplitRecord split = recordOf(partition);
            with(original, opened -> {
                PartitionState state = read(split.partition(), opened);
                RecordWriter write = new RecordWriter();
                records.forEach(record -> state.preview(record.apply(write)));
                state.preview(write.split(split));
                limits.addAll(MemoryLimits.reachedBy(split.partition(), settings.memoryBytes(), state));
            });
        }
        return limits;
    }

    public SplitInventory.Totals totalsOf(int partition) {
        return inventory.totalsOf(recordOf(partition));
    }

    /** How many bytes all partitions copy together. */
    public long copiedBytes() {
        return count * logBytes;
    }

    /** The disk space for all partitions, with their unused parts of segments, spares, reserves and checkpoints. */
    public long neededBytes() {
        return count * (logBytes + logBytes / 16 + 2 * config.segmentBytes() + 2 * config.reserveBytes());
    }

    private SplitRecord recordOf(int partition) {
        return new SplitRecord(partition, count, source.endPosition());
    }

    /**
     * Writes one partition into an empty directory, reads it back and compares it with the plan.
     *
     * @param onCopied receives the length of each part that was copied
     */
    public void write(int partition, Storage directory, LongConsumer onCopied) throws IOException {
        if (!obstacles.isEmpty()) {
            throw new IllegalStateException("the log cannot be split: " + obstacles.get(0));
        }
        SplitRecord split = recordOf(partition);
        List<Function<RecordWriter, ByteBuffer>> all = new ArrayList<>(records);
        all.add(write -> write.split(split));
        ReceivedCopy.of(source, directory, onCopied).install(); // verifies the checksum of every batch
        with(directory, opened -> RestoredLog.appendRecords(opened, all, nowMs));
        with(directory, opened -> checkpoint(opened.log(), read(partition, opened)));
        with(directory, opened -> {
            PartitionState state = read(partition, opened);
            reachedLimits.addAll(MemoryLimits.reachedBy(partition, settings.memoryBytes(), state));
            Optional<String> wrong = inventory.firstDifference(split, new SplitInventory(state));
            if (wrong.isPresent()) {
                throw new IOException(
                        "verification failed: " + directory.location() + " differs from the plan in " + wrong.get());
            }
        });
    }

    /** The server has no heap for the whole state in each partition. The second checkpoint frees the dead segments. */
    private void checkpoint(PartitionLog log, PartitionState state) throws IOException {
        for (int i = 0; i < 2; i++) {
            StateSnapshot snapshot = state.checkpoint(true);
            CheckpointTask.Result result =
                    Objects.requireNonNull(log.checkpoint(snapshot)).run();
            log.onCheckpointed(result);
            if (result.failure().isPresent()) {
                throw result.failure().get();
            }
            state.onCheckpointed(snapshot);
        }
        log.space().setScarce(true); // so that it keeps none for reuse
        RestoredLog.maintain(log, nowMs);
    }

    private interface Step {
        void run(OpenedLog opened) throws IOException;
    }

    private void with(Storage directory, Step step) throws IOException {
        OpenedLog opened = PartitionLog.open(directory, config);
        try {
            step.run(opened);
        } finally {
            opened.log().close();
        }
    }
}
