package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Truncates the log's files. The removed batches record each other as fsynced, so a crash halfway would look like
 * corruption. A marker file that names the new end therefore exists for the whole operation, and recovery repeats the
 * truncation if it finds one.
 *
 * @param last the new last segment
 * @param writtenEnd end of the data that may have been written
 * @param behind later segments whose files exist
 */
record Truncation(Storage storage, long position, Segment last, long writtenEnd, List<Segment> behind) {
    /** Truncates durably. Blocks on the disk. */
    void run() throws IOException {
        finish(announce(storage, position));
    }

    /** Creates the marker file, and returns its name. */
    static String announce(Storage storage, long position) throws IOException {
        String note = FileNames.truncation(position);
        storage.delete(note);
        storage.create(note).close();
        storage.fsyncDirectory();
        return note;
    }

    private void finish(String note) throws IOException {
        TailRepair repair = new TailRepair(storage);
        repair.delete(behind);
        repair.endAt(last, position, writtenEnd + EndMark.BYTES);
        last.file.open().fsync();
        storage.delete(note);
        storage.fsyncDirectory();
    }

    /**
     * Repeats a truncation that a crash interrupted.
     *
     * @param segments all segments with files, in position order
     * @return the deleted segments
     */
    static List<Segment> resume(Storage storage, List<Segment> segments) throws IOException {
        for (String name : storage.list()) {
            OptionalLong position = FileNames.truncationPosition(name);
            if (position.isPresent()) {
                long end = position.getAsLong();
                List<Segment> behind =
                        segments.stream().filter(s -> s.base > end).toList();
                Segment last = segments.get(segments.size() - behind.size() - 1);
                new Truncation(storage, end, last, last.base + last.sizeBytes, behind).finish(name);
                return behind;
            }
        }
        return List.of();
    }
}
