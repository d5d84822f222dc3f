package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * A recovered log and its recovery report. The owner restores the checkpoint, if any, and replays the later batches
 * before it appends.
 */
public final class OpenedLog {

    private final Storage storage;
    private final PartitionLog log;
    private final List<Segment> toReplay;
    private final Optional<Cut> cut;
    private final Optional<String> checkpoint;
    private final List<String> damagedCheckpoints;
    private boolean restored;

    /**
     * A torn tail that recovery truncated: a write that a crash interrupted and that was never known to be fsynced.
     *
     * @param file name of the segment
     * @param position first truncated position, the new end of the log
     * @param found what was found there instead of a batch
     * @param expected what a batch there would have
     * @param completeBatches number of complete batches after the torn one, which were truncated with it
     */
    public record Cut(String file, long position, String found, String expected, int completeBatches) {}

    /** Receives a checkpoint entry and may keep its buffer. */
    @FunctionalInterface
    public interface EntryConsumer {
        void accept(ByteBuffer entry) throws IOException;
    }

    /** Receives a batch. */
    @FunctionalInterface
    public interface BatchConsumer {
        void accept(RecordBatch batch) throws IOException;
    }

    OpenedLog(
            Storage storage,
            PartitionLog log,
            List<Segment> toReplay,
            Optional<Cut> cut,
            Optional<String> checkpoint,
            List<String> damagedCheckpoints) {
        this.storage = storage;
        this.log = log;
        this.toReplay = toReplay;
        this.cut = cut;
        this.checkpoint = checkpoint;
        this.damagedCheckpoints = damagedCheckpoints;
    }

    public PartitionLog log() {
        return log;
    }

    /** The truncated tail, if the log did not end cleanly. */
    public Optional<Cut> cut() {
        return cut;
    }

    /** Whether there is a checkpoint to {@link #restore}; if not, the replay begins at position 0. */
    public boolean hasCheckpoint() {
        return checkpoint.isPresent();
    }

    /**
     * Names of unusable checkpoints. Recovery used an older one or replayed the whole log, so no data is lost, but the
     * cause should be investigated.
     */
    public List<String> damagedCheckpoints() {
        return damagedCheckpoints;
    }

    /** Passes the entries of the newest valid checkpoint, if any, to the consumer in order. Blocks on the disk. */
    public void restore(EntryConsumer consumer) throws IOException {
        if (checkpoint.isPresent()) {
            CheckpointReader.readEntries(storage, checkpoint.get(), consumer);
        }
        restored = true;
    }

    /**
     * Passes every batch after the checkpoint to the consumer, in order. The consumer applies it and calls
     * {@link LiveRecords#add} and {@link LiveRecords#remove}, but not {@link PartitionLog#onApplied}. Blocks
     * on the disk.
     */
    public void replay(BatchConsumer consumer) throws IOException {
        read(batch -> {
            consumer.accept(batch);
            log.onApplied(batch);
        });
    }

    /**
     * Passes every batch after the checkpoint to the consumer without marking it applied. A replica calls this instead
     * of {@link #replay}, because it applies only what a leader reports as committed. Blocks on the disk.
     */
    public void inspect(BatchConsumer consumer) throws IOException {
        read(consumer);
        log.onInspected();
    }

    private void read(BatchConsumer consumer) throws IOException {
        if (checkpoint.isPresent() && !restored) {
            throw new IllegalStateException("restore the checkpoint before reading what came after it");
        }
        long position = log.appliedPosition();
        for (Segment segment : toReplay) {
            LogFile file = segment.file.open();
            SegmentScanner scanner = new SegmentScanner(
                    file,
                    segment.base,
                    segment.end - segment.base,
                    log.config().tuning().scanBytes());
            while (position < segment.end) {
                RecordBatch batch = next(scanner, segment, position);
                consumer.accept(batch);
                position = batch.endPosition();
            }
            if (segment.sealed) {
                segment.file.close();
            }
        }
    }

    private RecordBatch next(SegmentScanner scanner, Segment segment, long position) throws IOException {
        try {
            return scanner.batchAt(position, 0);
        } catch (BadBatch e) {
            throw new CorruptLogException(
                    segment.file.name(),
                    position,
                    e.found,
                    e.expected,
                    "the batch was valid during recovery: check the disk of " + storage.location());
        }
    }
}
