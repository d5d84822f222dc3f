package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;

/**
 * Receives a {@link LogCopy} into an empty directory or into that of the log it replaces. That log is untouched until
 * the copy is complete and fsynced. Creating one marker file then commits the replacement, and the next open finishes
 * it after a crash.
 *
 * <pre>
 * NAME.copy     becomes NAME; deleted by the next open unless one of these markers exists:
 * replacing     the copy is complete; the old files are being deleted
 * replaced      the old files are deleted; the new ones are being renamed
 * </pre>
 *
 * <p>All methods block on the disk. Several threads may write chunks concurrently.
 */
public final class ReceivedCopy {
    private static final String REPLACING = "replacing";
    private static final String REPLACED = "replaced";
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int STEP_BYTES = IncrementalFsync.STEP_BYTES;

    private final Storage storage;
    private final List<CopiedFile> files;
    private final Set<Integer> incomplete = ConcurrentHashMap.newKeySet();
    private final AtomicInteger unsyncedBytes = new AtomicInteger();

    private ReceivedCopy(Storage storage, List<CopiedFile> files) {
        this.storage = storage;
        this.files = List.copyOf(files);
    }

    /**
     * Begins receiving, and discards any earlier partial copy.
     *
     * @param files as {@link LogCopy#files} lists them
     * @throws IOException if they are not log files, or the disk is full
     */
    public static ReceivedCopy begin(Storage storage, List<CopiedFile> files) throws IOException {
        ReceivedCopy copy = new ReceivedCopy(storage, files);
        copy.drop();
        for (int i = 0; i < files.size(); i++) {
            CopiedFile file = files.get(i);
            boolean fits = FileNames.isSegment(file.name())
                    ? file.lengthBytes() <= FileNames.segmentSize(file.name())
                    : FileNames.checkpointGeneration(file.name()).isPresent();
            if (!fits || file.lengthBytes() < 0) {
                throw new IOException("not a valid log file: " + file);
            }
            storage.create(file.name() + FileNames.COPY).close();
            copy.incomplete.add(i);
        }
        return copy;
    }

    /** Copies a local log completely. The result is ready to {@linkplain #install install}. */
    public static ReceivedCopy of(LogCopy copy, Storage storage) throws IOException {
        return of(copy, storage, bytes -> {});
    }

    /** The same, and reports the length of each file once it is verified. */
    public static ReceivedCopy of(LogCopy copy, Storage storage, LongConsumer onCopied) throws IOException {
        List<CopiedFile> files = copy.files();
        ReceivedCopy received = begin(storage, files);
        for (int file = 0; file < files.size(); file++) {
            long length = files.get(file).lengthBytes();
            for (long offset = 0; offset < length; offset += WINDOW_BYTES) {
                received.write(file, offset, copy.read(file, offset, (int) Math.min(WINDOW_BYTES, length - offset)));
            }
            received.complete(file);
            onCopied.accept(length);
        }
        return received;
    }

    /** Writes a chunk of a file and fsyncs periodically. */
    public void write(int file, long offset, ByteBuffer bytes) throws IOException {
        CopiedFile copied = files.get(file);
        if (offset < 0 || offset + bytes.remaining() > copied.lengthBytes()) {
            throw new IOException(bytes.remaining() + " bytes at " + offset + " do not belong to " + copied);
        }
        int lengthBytes = bytes.remaining();
        try (LogFile to = storage.open(copied.name() + FileNames.COPY)) {
            to.write(offset, List.of(bytes));
            if (unsyncedBytes.addAndGet(lengthBytes) >= STEP_BYTES) {
                unsyncedBytes.set(0);
                to.fsync();
            }
        }
    }

    /**
     * Verifies and fsyncs a fully written file. The source disk may have been damaged.
     *
     * @throws CorruptLogException if the file is damaged
     */
    public void complete(int file) throws IOException {
        CopiedFile copied = files.get(file);
        String name = copied.name() + FileNames.COPY;
        if (FileNames.isSegment(copied.name())) {
            completeSegment(copied, name);
        } else if (CheckpointReader.readHeader(storage, name) == null) {
            throw damaged(copied, 0, "a wrong checksum", "a valid checkpoint");
        } else {
            try (LogFile written = storage.open(name)) {
                written.fsync();
            }
        }
        incomplete.remove(file);
    }

    private void completeSegment(CopiedFile copied, String name) throws IOException {
        long base = FileNames.segmentBase(copied.name());
        long size = FileNames.segmentSize(copied.name());
        Segment segment = new Segment(base, size, new SegmentFile(storage, name, true), "");
        long position = base;
        try {
            SegmentScanner scanner = new SegmentScanner(segment.file.open(), base, copied.lengthBytes(), WINDOW_BYTES);
            while (position < base + copied.lengthBytes()) {
                position = scanner.batchAt(position, 0).endPosition();
            }
            TailRepair rest = new TailRepair(storage);
            for (long at = position; at < base + size; at += STEP_BYTES) { // zero-fill like any segment
                rest.zero(segment, at, Math.min(at + STEP_BYTES, base + size));
                segment.file.open().fsync();
            }
            rest.endAt(segment, position, position);
            segment.file.open().fsync();
        } catch (BadBatch e) {
            throw damaged(copied, position, e.found, e.expected);
        } finally {
            segment.file.close();
        }
    }

    private static CorruptLogException damaged(CopiedFile file, long position, String found, String expected) {
        return new CorruptLogException(
                file.name(),
                position,
                found,
                expected,
                "it was copied from another directory: check the file there with \"log verify\"");
    }

    /**
     * Replaces the log in the directory, which must be closed. After a crash or failure, {@link PartitionLog#open}
     * finds either the complete copy or the complete old log.
     *
     * @throws IllegalStateException if a file is not {@link #complete}
     */
    public void install() throws IOException {
        if (!incomplete.isEmpty()) {
            throw new IllegalStateException(incomplete.size() + " of " + files.size() + " files are not complete");
        }
        storage.fsyncDirectory();
        storage.create(REPLACING).close();
        resume(storage);
    }

    /**
     * Finishes a committed replacement, if any. Each step is made durable before the next, because a mix of two steps
     * would be neither log.
     */
    static void resume(Storage storage) throws IOException {
        if (storage.list().contains(REPLACING)) {
            storage.fsyncDirectory();
            for (String name : storage.list()) {
                if (FileNames.isOfLog(name)) {
                    storage.delete(name);
                }
            }
            storage.fsyncDirectory();
            storage.rename(REPLACING, REPLACED);
        }
        if (storage.list().contains(REPLACED)) {
            storage.fsyncDirectory();
            for (String name : storage.list()) {
                if (name.endsWith(FileNames.COPY)) {
                    storage.rename(name, name.substring(0, name.length() - FileNames.COPY.length()));
                }
            }
            storage.fsyncDirectory();
            storage.delete(REPLACED);
            storage.fsyncDirectory();
        }
    }

    /** Deletes the received files. */
    public void drop() throws IOException {
        for (String name : storage.list()) {
            if (name.endsWith(FileNames.COPY)) {
                storage.delete(name);
            }
        }
    }

    /**
     * Like {@link #install}, for an owner that has recorded elsewhere that all files were complete and their names
     * fsynced. It can be repeated after a crash, until the next copy begins.
     */
    public static void installRecorded(Storage storage) throws IOException {
        List<String> names = storage.list();
        if (!names.contains(REPLACING)
                && !names.contains(REPLACED)
                && names.stream().anyMatch(name -> name.endsWith(FileNames.COPY))) {
            storage.create(REPLACING).close();
        }
        resume(storage);
    }
}
