package io.corduroy.log;

import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/**
 * Takes the end of a log from the disk, because other batches will stand there. Batches that are taken away say of each other that they were forced, so a crash halfway would look
 * like damage: therefore a file whose name says where the log ends is there before anything else is touched, and until nothing is left. Recovery that finds it begins again.
 */
final class Truncation {
    private final Storage storage;
    private final long position;
    private final Segment last;
    private final long writtenEnd;
    private final List<Segment> behind;

    /**
     * @param last the segment in which the log ends now
     * @param writtenEnd up to where that may hold something
     * @param behind the segments that begin behind the end and have their files
     */
    Truncation(Storage storage, long position, Segment last, long writtenEnd, List<Segment> behind) {
        this.storage = storage;
        this.position = position;
        this.last = last;
        this.writtenEnd = writtenEnd;
        this.behind = behind;
    }

    /** Blocks on the disk. On return nothing of what was taken away can come back. */
    void run() throws IOException {
        String note = FileNames.truncation(position);
        storage.delete(note);
        storage.create(note).close();
        storage.forceDirectory();
        finish(note);
    }

    private void finish(String note) throws IOException {
        TailRepair repair = new TailRepair(storage);
        repair.delete(behind);
        repair.endAt(last, position, writtenEnd + EndMark.BYTES);
        last.file.open().force();
        storage.delete(note);
        storage.forceDirectory();
    }

    /**
     * Does again what a crash has interrupted.
     *
     * @param segments all that have their files, in order of position
     * @return the segments that are gone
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
