package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Verifies the files of a log and restores damaged batches from another replica. It works on file names, so it also
 * serves a log that cannot be opened.
 *
 * <p>All methods block on the disk. Call them on the thread that runs the log's {@link MaintenanceTask}s, so that no
 * segment is recycled during a call.
 */
public record LogRepair(Storage storage) {
    private static final int WINDOW_BYTES = 256 << 10;

    /**
     * The outcome of one verification step.
     *
     * @param nextPosition where to continue; the extent's end when it is done
     * @param readBytes how much was read
     */
    public record Verified(long nextPosition, long readBytes) {}

    /** Whether a file consists of batches, which {@link #restore} can replace. */
    public static boolean isSegment(String file) {
        return FileNames.isSegment(file);
    }

    /**
     * Verifies the first batches of an extent, about {@code maxBytes} of them, or a whole checkpoint.
     *
     * @throws CorruptLogException if the file is damaged or missing; the log may have deleted it in the meantime
     */
    public Verified verify(LogExtent extent, long maxBytes) throws IOException {
        try (LogFile file = storage.open(extent.file())) {
            if (isSegment(extent.file())) {
                return verifySegment(file, extent, maxBytes);
            }
            if (CheckpointReader.readHeader(storage, extent.file()) == null) {
                throw damage(extent, 0, "a checksum mismatch", "a valid checkpoint");
            }
            return new Verified(extent.endPosition(), file.size());
        } catch (NoSuchFileException e) {
            throw damage(extent, extent.startPosition(), "no such file", "a file that the log needs");
        }
    }

    private Verified verifySegment(LogFile file, LogExtent extent, long maxBytes) throws IOException {
        long base = FileNames.segmentBase(extent.file());
        long sizeBytes = FileNames.segmentSize(extent.file());
        long position = extent.startPosition();
        if (file.size() != sizeBytes) {
            throw damage(extent, position, "a file of " + file.size() + " bytes", sizeBytes + " bytes");
        }
        long limit = position + Math.min(maxBytes, extent.endPosition() - position);
        SegmentScanner scanner =
                new SegmentScanner(file, base, extent.endPosition() - base, WINDOW_BYTES, limit - base);
        try {
            while (position < limit) {
                position = scanner.batchAt(position, 0).endPosition();
            }
        } catch (BadBatch e) {
            throw damage(extent, position, e.found, e.expected);
        } catch (IOException e) {
            throw damage(extent, position, "a read error (" + e.getMessage() + ")", "a batch");
        }
        return new Verified(position, position - extent.startPosition());
    }

    private CorruptLogException damage(LogExtent extent, long position, String found, String expected) {
        return new CorruptLogException(
                extent.file(), position, found, expected, "check the disk of " + storage.location());
    }

    /** The batch that starts at a position; empty if it is deleted, damaged or was never written. */
    public Optional<RecordBatch> read(long position) throws IOException {
        Optional<String> segment = storage.list().stream()
                .filter(name -> isSegment(name) && FileNames.segmentBase(name) <= position)
                .max(Comparator.comparingLong(FileNames::segmentBase));
        if (segment.isEmpty()) {
            return Optional.empty();
        }
        try (LogFile file = storage.open(segment.get())) {
            SegmentScanner scanner = new SegmentScanner(file, FileNames.segmentBase(segment.get()), file.size(), 0);
            return Optional.of(scanner.batchAt(position, 0));
        } catch (BadBatch e) {
            return Optional.empty();
        }
    }

    /**
     * Overwrites a damaged batch with another replica's and fsyncs it, provided that both are the same batch. A crash
     * during the write harms nothing, because the undamaged bytes keep their values.
     *
     * @param committedOnBoth whether both replicas know the position as committed, which proves that the batches are
     *     the same; otherwise either the stored checksum or all other bytes have to match
     * @return false if nothing was written
     * @throws IOException if the write or the fsync failed; an open log must not be used any further
     */
    public boolean restore(String segment, RecordBatch batch, boolean committedOnBoth) throws IOException {
        if (!isSegment(segment) || !storage.list().contains(segment)) {
            return false;
        }
        long offset = batch.position() - FileNames.segmentBase(segment);
        long sizeBytes = FileNames.segmentSize(segment);
        try (LogFile file = storage.open(segment)) {
            if (file.size() != sizeBytes || offset < 0 || offset + batch.lengthBytes() > sizeBytes) {
                return false;
            }
            ByteBuffer stored = ByteBuffer.allocate(batch.lengthBytes());
            try {
                file.read(offset, stored);
            } catch (IOException e) {
                return false; // a bad sector cannot be written in part, so the file has to be replaced
            }
            stored.flip();
            if (stored.equals(batch.bytes()) || !(committedOnBoth || isSameBatch(stored, batch.bytes()))) {
                return false;
            }
            file.write(offset, List.of(batch.bytes()));
            file.fsync();
            return true;
        }
    }

    private static boolean isSameBatch(ByteBuffer stored, ByteBuffer intact) {
        return stored.getInt() == intact.getInt() || stored.equals(intact);
    }

    /**
     * Like {@link PartitionLog#open}, but first discards everything after a position, which may be torn in any way.
     *
     * @param position a batch boundary that was fsynced, and that no checkpoint is beyond
     */
    public static OpenedLog openUpTo(Storage storage, LogConfig config, long position) throws IOException {
        if (storage.list().stream()
                .anyMatch(name -> FileNames.isSegment(name) && FileNames.segmentBase(name) <= position)) {
            Truncation.announce(storage, position);
        }
        return PartitionLog.open(storage, config);
    }

    /** Frees the space that a log's directory keeps for a checkpoint. The log takes it back when there is room. */
    public static void releaseReserve(Storage directory) throws IOException {
        new CheckpointReserve(directory, 0).release();
    }
}
