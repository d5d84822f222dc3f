package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A snapshot of a log up to a position: its newest checkpoint, the checkpoints that one refers to, and the segments.
 * Between {@link PartitionLog#copy} and {@link PartitionLog#release} the log keeps running but does not delete,
 * overwrite or recycle these files.
 *
 * <p>Immutable and thread-safe. Methods block on the disk. {@link ReceivedCopy} is the receiving side.
 */
public final class LogCopy {
    private final Storage storage;
    private final List<String> checkpoints;
    private final List<CopiedFile> segments;
    private final UnwrittenBatches unwritten;
    private final long endPosition;
    private final Set<String> names = new HashSet<>();

    LogCopy(
            Storage storage,
            List<String> checkpoints,
            List<CopiedFile> segments,
            UnwrittenBatches unwritten,
            long endPosition) {
        this.storage = storage;
        this.checkpoints = List.copyOf(checkpoints);
        this.segments = List.copyOf(segments);
        this.unwritten = unwritten;
        this.endPosition = endPosition;
        names.addAll(checkpoints);
        segments.forEach(segment -> names.add(segment.name()));
    }

    /** End of the copy. Everything below was applied when it was taken. */
    public long endPosition() {
        return endPosition;
    }

    /** Whether the copy includes the file. */
    boolean needs(String name) {
        return names.contains(name);
    }

    /** All files, always in the same order. */
    public List<CopiedFile> files() throws IOException {
        List<CopiedFile> files = new ArrayList<>();
        for (String name : checkpoints) {
            try (LogFile file = storage.open(name)) {
                files.add(new CopiedFile(name, file.size()));
            }
        }
        files.addAll(segments);
        return files;
    }

    /**
     * Reads a chunk of a file.
     *
     * @param file index in {@link #files()}
     * @return {@code lengthBytes} bytes, or fewer at the end of the file
     * @throws IndexOutOfBoundsException if there is no such file
     */
    public ByteBuffer read(int file, long offset, int lengthBytes) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(lengthBytes);
        if (file < checkpoints.size()) {
            readFile(checkpoints.get(file), offset, bytes);
        } else {
            readSegment(segments.get(file - checkpoints.size()), offset, bytes);
        }
        return bytes.flip();
    }

    private void readSegment(CopiedFile segment, long offset, ByteBuffer bytes) throws IOException {
        long position = FileNames.segmentBase(segment.name()) + offset;
        int length = (int) Math.max(0, Math.min(bytes.capacity(), segment.lengthBytes() - offset));
        int written = unwritten.writtenBytes(position, length);
        if (written > 0) { // otherwise the file may not exist yet
            readFile(segment.name(), offset, bytes.limit(written));
        }
        unwritten.complete(bytes.limit(length), position);
    }

    private void readFile(String name, long offset, ByteBuffer bytes) throws IOException {
        try (LogFile from = storage.open(name)) {
            from.read(offset, bytes);
        }
    }
}
