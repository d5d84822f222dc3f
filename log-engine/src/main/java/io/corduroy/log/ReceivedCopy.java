package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A {@link LogCopy} on its way into a directory: an empty one, or that of the log which it will replace. Until all of it is there and forced, that log is untouched; then one new
 * file decides that it is the copy which counts, and whatever a crash interrupts after that is done by the next open.
 *
 * <pre>
 * NAME.copy     will be NAME; deleted by the next open unless there is one of these:
 * replacing     the copy is whole: the files of the log before it go
 * replaced      they are gone: those of the copy get their names
 * </pre>
 *
 * <p>All methods block on the disk. Pieces may be written by several threads at once.
 */
public final class ReceivedCopy {
    private static final String REPLACING = "replacing";
    private static final String REPLACED = "replaced";
    private static final int WINDOW_BYTES = 1 << 20;
    private static final int STEP_BYTES = StepwiseForce.STEP_BYTES;

    private final Storage storage;
    private final List<CopiedFile> files;
    private final Set<Integer> incomplete = ConcurrentHashMap.newKeySet();
    private final AtomicInteger unforcedBytes = new AtomicInteger();

    private ReceivedCopy(Storage storage, List<CopiedFile> files) {
        this.storage = storage;
        this.files = List.copyOf(files);
    }

    /**
     * Begins one, and gives up what was received before.
     *
     * @param files as {@link LogCopy#files} lists them
     * @throws IOException if they are not those of a log, or there is no room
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

    /** Takes all of a log that lies on the same machine: it only has to be {@linkplain #install installed}. */
    public static ReceivedCopy of(LogCopy copy, Storage storage) throws IOException {
        List<CopiedFile> files = copy.files();
        ReceivedCopy received = begin(storage, files);
        for (int file = 0; file < files.size(); file++) {
            long length = files.get(file).lengthBytes();
            for (long offset = 0; offset < length; offset += WINDOW_BYTES) {
                received.write(file, offset, copy.read(file, offset, (int) Math.min(WINDOW_BYTES, length - offset)));
            }
            received.complete(file);
        }
        return received;
    }

    /** Writes a piece of a file, and forces it if it is time to. */
    public void write(int file, long offset, ByteBuffer bytes) throws IOException {
        CopiedFile copied = files.get(file);
        if (offset < 0 || offset + bytes.remaining() > copied.lengthBytes()) {
            throw new IOException(bytes.remaining() + " bytes at " + offset + " do not belong to " + copied);
        }
        int lengthBytes = bytes.remaining();
        try (LogFile to = storage.open(copied.name() + FileNames.COPY)) {
            to.write(offset, List.of(bytes));
            if (unforcedBytes.addAndGet(lengthBytes) >= STEP_BYTES) {
                unforcedBytes.set(0);
                to.force();
            }
        }
    }

    /**
     * All pieces of a file are written: reads it once more, for the disk that it came from may have been damaged, and forces it.
     *
     * @throws CorruptLogException if it is not whole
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
                written.force();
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
            for (long at = position; at < base + size; at += STEP_BYTES) { // as any segment is before it is used
                rest.zero(segment, at, Math.min(at + STEP_BYTES, base + size));
                segment.file.open().force();
            }
            rest.endAt(segment, position, position);
            segment.file.open().force();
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
     * Replaces the log in the directory, which must be closed. On return {@link PartitionLog#open} finds the copy; if this is interrupted or fails, it finds either the copy or what was
     * there before, whole.
     *
     * @throws IllegalStateException if something is not {@link #complete}
     */
    public void install() throws IOException {
        if (!incomplete.isEmpty()) {
            throw new IllegalStateException(incomplete.size() + " of " + files.size() + " files are not complete");
        }
        storage.forceDirectory();
        storage.create(REPLACING).close();
        resume(storage);
    }

    /** Does what is left of a replacement that has been decided, if there is one. Each step is durable before the next one: any part of two of them would be neither log. */
    static void resume(Storage storage) throws IOException {
        if (storage.list().contains(REPLACING)) {
            storage.forceDirectory();
            for (String name : storage.list()) {
                if (FileNames.isOfLog(name)) {
                    storage.delete(name);
                }
            }
            storage.forceDirectory();
            storage.rename(REPLACING, REPLACED);
        }
        if (storage.list().contains(REPLACED)) {
            storage.forceDirectory();
            for (String name : storage.list()) {
                if (name.endsWith(FileNames.COPY)) {
                    storage.rename(name, name.substring(0, name.length() - FileNames.COPY.length()));
                }
            }
            storage.forceDirectory();
            storage.delete(REPLACED);
            storage.forceDirectory();
        }
    }

    /** Gives its space back; nothing has been received then. */
    public void drop() throws IOException {
        for (String name : storage.list()) {
            if (name.endsWith(FileNames.COPY)) {
                storage.delete(name);
            }
        }
    }
}
