package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * Deletes or recycles dead segments, then prepares spares. Run it once on the background thread and
 * pass the result to {@link PartitionLog#onMaintained} on the owner's thread. Errors are reported in the result.
 */
public final class MaintenanceTask {
    /** Larger writes create equally large page cache pages, which slows a later fsync of a few bytes. */
    static final int ZEROS_BYTES = 64 << 10;

    private final Storage storage;
    private final List<Condemned> condemned;
    private final List<String> surplus;
    private final List<Spare> toPrepare;
    private final long toPrepareBytes;
    private final boolean preallocate;
    private final AtomicLong zeroedBytes = new AtomicLong();
    private volatile boolean hurried;

    /** A dead segment. It is deleted if {@code recycleAs} is empty. */
    record Condemned(Segment segment, String recycleAs) {}

    /** A preallocated segment file. */
    record Spare(String name, long sizeBytes) {}

    /** The outcome of the task. */
    public static final class Result {
        private final List<Segment> removed = new ArrayList<>();
        private final List<Spare> spares = new ArrayList<>();
        private boolean prepared;
        private boolean prepareFailed;
        private Optional<IOException> failure = Optional.empty();

        private Result() {}

        /** Base positions of the deleted or recycled segments. */
        public List<Long> deletedSegments() {
            return removed.stream().map(segment -> segment.base).toList();
        }

        /** The error, if a step failed. The log retries later. */
        public Optional<IOException> failure() {
            return failure;
        }

        /** Whether the disk was full. */
        public boolean diskFull() {
            return failure.filter(DiskFullException.class::isInstance).isPresent();
        }

        List<Spare> spares() {
            return spares;
        }

        boolean prepared() {
            return prepared;
        }

        boolean prepareFailed() {
            return prepareFailed;
        }
    }

    /** @param surplus spares to delete */
    MaintenanceTask(
            Storage storage,
            List<Condemned> condemned,
            List<String> surplus,
            List<Spare> toPrepare,
            boolean preallocate) {
        this.storage = storage;
        this.condemned = condemned;
        this.surplus = surplus;
        this.toPrepare = toPrepare;
        this.toPrepareBytes = toPrepare.stream().mapToLong(Spare::sizeBytes).sum();
        this.preallocate = preallocate;
    }

    /** Runs the task. Blocks on the disk for as long as zeroing a segment takes. */
    public Result run() {
        return run(() -> true);
    }

    /**
     * The same, but zeroes in small steps, which delay other fsyncs less, while the log has room and no other task waits.
     *
     * @param isThreadWanted whether another task waits for this thread
     */
    public Result run(BooleanSupplier isThreadWanted) {
        Result result = new Result();
        try {
            removeCondemned(result);
            for (String name : surplus) {
                storage.delete(name);
            }
        } catch (IOException e) {
            result.failure = Optional.of(e);
        }
        try {
            for (Spare spare : toPrepare) {
                prepare(storage, spare, preallocate, zeroedBytes, () -> hurried || isThreadWanted.getAsBoolean());
                result.prepared = true;
                if (preallocate) {
                    result.spares.add(spare);
                }
            }
        } catch (IOException e) {
            result.prepareFailed = true;
            result.failure = Optional.of(e);
        }
        return result;
    }

    private void removeCondemned(Result result) throws IOException {
        List<Spare> recycled = new ArrayList<>();
        for (Condemned dead : condemned) {
            dead.segment.file.close();
            if (dead.recycleAs.isEmpty()) {
                storage.delete(dead.segment.file.name());
            } else {
                storage.rename(dead.segment.file.name(), dead.recycleAs);
                recycled.add(new Spare(dead.recycleAs, dead.segment.sizeBytes));
            }
            result.removed.add(dead.segment);
        }
        if (!condemned.isEmpty()) {
            storage.fsyncDirectory();
        }
        result.spares.addAll(recycled); // usable only now: a crash must not restore the old name after reuse
    }

    /** Makes the task zero the rest in large steps. Any thread. */
    void hurry() {
        hurried = true;
    }

    /** How much of its spares the task has zeroed, from 0 to 1. Any thread. */
    double progress() {
        return toPrepare.isEmpty() || !preallocate ? 0 : (double) zeroedBytes.get() / toPrepareBytes;
    }

    /** Zero-fills a file under a temporary name, fsyncs it and renames it. */
    static void prepare(
            Storage storage, Spare spare, boolean preallocate, AtomicLong zeroedBytes, BooleanSupplier isUrgent)
            throws IOException {
        String temporary = spare.name + FileNames.TEMPORARY;
        storage.delete(temporary); // left by a failed attempt
        try (LogFile file = storage.create(temporary)) {
            IncrementalFsync steps = new IncrementalFsync(file, isUrgent);
            ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(ZEROS_BYTES, spare.sizeBytes));
            for (long at = 0; at < spare.sizeBytes; at += zeros.capacity()) {
                zeros.clear().limit((int) Math.min(zeros.capacity(), spare.sizeBytes - at));
                int lengthBytes = zeros.remaining();
                file.write(at, List.of(zeros));
                steps.onWritten(lengthBytes);
                zeroedBytes.addAndGet(lengthBytes);
            }
            file.fsync();
        } catch (IOException e) {
            deletePartial(storage, temporary, e);
            throw e;
        }
        if (preallocate) {
            storage.rename(temporary, spare.name);
            storage.fsyncDirectory();
        } else {
            storage.delete(temporary); // only a probe for free space
        }
    }

    /** Deletes the partial file to free its space. */
    static void deletePartial(Storage storage, String temporary, IOException cause) {
        try {
            storage.delete(temporary);
        } catch (IOException e) {
            cause.addSuppressed(e); // the next attempt or the next start deletes it
        }
    }
}
