package io.corduroy.log;

import io.corduroy.log.storage.DiskFullException;
import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A segment that is written without having been zeroed, so that bulk appends reach the disk once. Its holes read as zeros
 * but reserve no space. A spare therefore stands by until it is complete, and replaces it if the disk fills up
 * (decisions/0005). Used by flushes, one at a time.
 */
final class SparseSegment {

    /** Older releases delete the standby as a temporary file. */
    private static final String STANDBY = ".standby" + FileNames.TEMPORARY;

    private static final int BULK_BYTES = 128 << 10;
    /** After so many small writes in a row, the bulk has ended. */
    private static final int SMALL_WRITES = 16;

    private static final int SECTOR_BYTES = 512;
    private static final byte[] ZEROS = new byte[MaintenanceTask.ZEROS_BYTES];

    final SegmentFile file;
    private final Storage storage;
    private final long sizeBytes;
    /** Null once it has replaced the file. */
    private MaintenanceTask.@Nullable Spare standby;
    /** The file has no hole below this offset. */
    private long allocatedBytes;

    private int smallWrites;

    private interface Write {
        void run() throws IOException;
    }

    private SparseSegment(Storage storage, SegmentFile file, MaintenanceTask.Spare standby) {
        this.storage = storage;
        this.file = file;
        this.standby = standby;
        sizeBytes = standby.sizeBytes();
    }

    /** Whether zeroing ahead of a write of this length costs more than it saves in the write's fsync. */
    static boolean isBulk(long lengthBytes, long segmentBytes) {
        return lengthBytes >= Math.min(BULK_BYTES, segmentBytes / 16);
    }

    /** Creates a segment's file durably. Returns null, and leaves the spare as it is, if the disk is full. */
    static @Nullable SparseSegment create(Storage storage, SegmentFile file, MaintenanceTask.Spare spare)
            throws IOException {
        String temporary = file.name() + FileNames.TEMPORARY;
        try (LogFile created = storage.create(temporary)) {
            created.write(spare.sizeBytes() - 1, List.of(ByteBuffer.allocate(1)));
            created.fsync();
            storage.rename(spare.name(), file.name() + STANDBY);
        } catch (DiskFullException e) {
            storage.delete(temporary);
            return null;
        }
        storage.fsyncDirectory(); // recovery knows a sparse segment by its standby
        file.place(temporary);
        return new SparseSegment(storage, file, spare);
    }

    /** Writes batches. Once the bulk has ended, it zeroes a step ahead, because an fsync that allocates is slower. */
    void write(FlushTask.Part part) throws IOException {
        long lengthBytes = part.lengthBytes();
        long end = Math.min(sizeBytes, part.offset() + lengthBytes + EndMark.BYTES);
        smallWrites = isBulk(lengthBytes, sizeBytes) ? 0 : smallWrites + 1;
        allocating(() -> {
            if (end > allocatedBytes && smallWrites > SMALL_WRITES) {
                zeroUpTo(Math.min(sizeBytes, end + IncrementalFsync.SMALL_STEP_BYTES));
            }
            file.open().write(part.offset(), part.sources());
        });
        allocatedBytes = Math.max(allocatedBytes, end);
    }

    /** Allocates the rest, which makes this an ordinary segment. Returns the spare, unless it was used up. */
    MaintenanceTask.@Nullable Spare complete() throws IOException {
        allocating(() -> zeroUpTo(sizeBytes));
        MaintenanceTask.Spare unused = standby;
        if (unused != null) {
            file.open().fsync();
            storage.rename(file.name() + STANDBY, unused.name());
            storage.fsyncDirectory();
        }
        return unused;
    }

    private void zeroUpTo(long end) throws IOException {
        while (allocatedBytes < end) {
            int length = (int) Math.min(ZEROS.length, end - allocatedBytes);
            file.open().write(allocatedBytes, List.of(ByteBuffer.wrap(ZEROS, 0, length)));
            allocatedBytes += length;
        }
    }

    private void allocating(Write write) throws IOException {
        try {
            write.run();
        } catch (DiskFullException e) {
            if (standby == null) {
                throw e;
            }
            moveToStandby(storage, file.name(), file.open());
            file.reopen();
            standby = null;
            allocatedBytes = sizeBytes;
            write.run();
        }
    }

    /** Needs no free space. A crash leaves one of two files that have the same bytes. */
    private static void moveToStandby(Storage storage, String name, LogFile from) throws IOException {
        try (LogFile to = storage.open(name + STANDBY)) {
            ByteBuffer window = ByteBuffer.allocate(ZEROS.length);
            for (long at = 0; from.read(at, window.clear()) > 0; at += window.limit()) {
                to.write(at, List.of(window.flip()));
            }
            to.fsync();
        }
        storage.rename(name + STANDBY, name);
        storage.fsyncDirectory();
    }

    /** Allocates the segment that was sparse when the log was last open. Changes none of its bytes. */
    static void recover(Storage storage) throws IOException {
        List<String> names = storage.list();
        for (String each : names) {
            String name = each.endsWith(STANDBY) ? each.substring(0, each.length() - STANDBY.length()) : "";
            if (FileNames.isSegment(name) && names.contains(name)) {
                try (LogFile sparse = storage.open(name)) {
                    if (sparse.size() == FileNames.segmentSize(name)) { // otherwise recovery reports the damage
                        fillHoles(storage, name, sparse);
                    }
                }
            }
        }
    }

    private static void fillHoles(Storage storage, String name, LogFile sparse) throws IOException {
        ByteBuffer window = ByteBuffer.allocate(ZEROS.length);
        try {
            for (long at = 0; sparse.read(at, window.clear()) > 0; at += window.limit()) {
                if (hasZeroSector(window.array(), window.flip().limit())) {
                    sparse.write(at, List.of(window));
                }
            }
        } catch (DiskFullException e) {
            moveToStandby(storage, name, sparse);
            return;
        }
        sparse.fsync();
    }

    private static boolean hasZeroSector(byte[] bytes, int length) {
        for (int at = 0; at < length; at += SECTOR_BYTES) {
            int end = Math.min(length, at + SECTOR_BYTES);
            if (Arrays.equals(bytes, at, end, ZEROS, at, end)) {
                return true;
            }
        }
        return false;
    }
}
