package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Makes the end of a recovered log clean and durable. Every step can be repeated after a crash, because none changes a
 * byte of a retained batch.
 */
record TailRepair(Storage storage, int windowBytes) {
    TailRepair(Storage storage) {
        this(storage, LogTuning.DEFAULTS.repairBytes());
    }

    /** Deletes the segments durably. */
    void delete(List<Segment> segments) throws IOException {
        for (Segment segment : segments) {
            segment.file.close();
            storage.delete(segment.file.name());
        }
        if (!segments.isEmpty()) {
            storage.fsyncDirectory();
        }
    }

    /** Writes the end mark and zeroes the rest up to {@code toPosition}, so that stale bytes never pass for a batch. */
    void endAt(Segment last, long endPosition, long toPosition) throws IOException {
        long offset = endPosition - last.base;
        if (offset < last.sizeBytes) {
            last.file.open().write(offset, List.of(EndMark.at(endPosition, last.sizeBytes - offset)));
            zero(last, endPosition + EndMark.BYTES, toPosition);
        }
    }

    /** Overwrites a range of a segment with zeros. */
    void zero(Segment last, long fromPosition, long toPosition) throws IOException {
        long from = fromPosition - last.base;
        long to = Math.min(toPosition - last.base, last.sizeBytes);
        ByteBuffer window = window(from, to);
        for (long at = from; at < to; at += window.limit()) {
            window.clear().limit((int) Math.min(windowBytes, to - at));
            while (window.hasRemaining()) {
                window.put((byte) 0);
            }
            last.file.open().write(at, List.of(window.flip()));
        }
    }

    /**
     * Rewrites and fsyncs everything that is not proven durable. After a failed fsync before the restart, the page
     * cache may hold readable pages that are marked clean but are not on disk, which another fsync would skip.
     */
    void makeDurable(List<Segment> segments, long witnessedFsynced) throws IOException {
        for (Segment segment : segments) {
            if (segment.end >= witnessedFsynced) {
                LogFile file = segment.file.open();
                rewrite(file, Math.max(segment.base, witnessedFsynced) - segment.base, segment.end - segment.base);
                file.fsync();
            }
        }
    }

    private void rewrite(LogFile file, long fromOffset, long toOffset) throws IOException {
        ByteBuffer window = window(fromOffset, toOffset);
        for (long at = fromOffset; at < toOffset; at += window.limit()) {
            window.clear().limit((int) Math.min(windowBytes, toOffset - at));
            if (file.read(at, window) < window.limit()) {
                throw new IOException(file.name() + " became shorter while it was being recovered");
            }
            file.write(at, List.of(window.flip()));
        }
    }

    /** Sized to the range, which is usually small or empty. */
    private ByteBuffer window(long fromOffset, long toOffset) {
        return ByteBuffer.allocate((int) Math.max(0, Math.min(windowBytes, toOffset - fromOffset)));
    }
}
