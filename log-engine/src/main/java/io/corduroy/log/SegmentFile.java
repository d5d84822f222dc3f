package io.corduroy.log;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A segment's file, opened when a task first needs it. Used by tasks on any thread. */
final class SegmentFile {
    private final Storage storage;
    private final String name;
    private final AtomicReference<@Nullable LogFile> opened = new AtomicReference<>();
    /** The handle from before {@link #reopen}, which tasks may still be using. */
    private final AtomicReference<@Nullable LogFile> replaced = new AtomicReference<>();

    private volatile boolean placed;

    /** @param placed whether the file already exists */
    SegmentFile(Storage storage, String name, boolean placed) {
        this.storage = storage;
        this.name = name;
        this.placed = placed;
    }

    String name() {
        return name;
    }

    LogFile open() throws IOException {
        LogFile file = opened.get();
        if (file != null) {
            return file;
        }
        LogFile mine = storage.open(name);
        LogFile first = opened.compareAndExchange(null, mine);
        if (first == null) {
            return mine;
        }
        mine.close(); // another thread was quicker
        return first;
    }

    /**
     * Renames a spare to this segment's name durably, or creates an empty file if there is no spare. Only flushes call
     * this, one at a time.
     */
    void place(String spareName) throws IOException {
        if (placed) {
            return; // by an earlier flush or before the log was opened
        }
        if (spareName.isEmpty()) {
            storage.create(name).close();
        } else {
            storage.rename(spareName, name);
            storage.fsyncDirectory();
        }
        placed = true;
    }

    boolean isPlaced() {
        return placed;
    }

    /** Switches to a copy that has taken the file's name. At most once. */
    void reopen() throws IOException {
        replaced.set(opened.getAndSet(storage.open(name)));
    }

    void close() throws IOException {
        close(replaced.getAndSet(null));
        close(opened.getAndSet(null));
    }

    private static void close(@Nullable LogFile file) throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
