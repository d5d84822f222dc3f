package io.corduroy.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * One directory of a disk.
 *
 * <p>File contents are durable once {@link LogFile#fsync()} returns. Creating, renaming and deleting a file are durable
 * once {@link #fsyncDirectory()} returns. Neither implies the other, and a crash may lose any combination of the rest.
 *
 * <p>All methods may block and may be called from any thread that is never interrupted: an interrupt closes a file
 * channel for all threads.
 */
public interface Storage extends AutoCloseable {

    /** The location, for messages. */
    String location();

    /** Names of the plain files in this directory, sorted; subdirectories and the lock file are left out. */
    List<String> list() throws IOException;

    /**
     * A directory inside this one, created durably if it is absent. Closing it does not close this one.
     *
     * @param name a plain name without separators
     */
    Storage directory(String name) throws IOException;

    /**
     * Creates an empty file.
     *
     * @throws java.nio.file.FileAlreadyExistsException if there is one of that name
     * @throws DiskFullException if there is no room for its entry
     */
    LogFile create(String name) throws IOException;

    /**
     * Opens an existing file for reading and, unless the storage is read-only, writing.
     *
     * @throws java.nio.file.NoSuchFileException if there is none
     */
    LogFile open(String name) throws IOException;

    /** Renames a file in one step, replacing a file that has the new name. Open files stay open and keep their bytes. */
    void rename(String from, String to) throws IOException;

    /** Deletes a file; one that is absent already is no error. */
    void delete(String name) throws IOException;

    /** Fsyncs the directory, which makes every creation, renaming and deletion so far durable. */
    void fsyncDirectory() throws IOException;

    /** The free space of the disk; {@link Long#MAX_VALUE} if that is unknown. */
    default long freeBytes() {
        return Long.MAX_VALUE;
    }

    /** Whether skipping a part of a file costs nothing, and a full disk fails the write into that part, not a later fsync. */
    default boolean hasSparseFiles() {
        return false;
    }

    /**
     * Creates or replaces a small file atomically and durably. On a full disk, a file that keeps its length and fits into
     * one sector of 512 bytes is overwritten in place.
     */
    default void replace(String name, ByteBuffer contents) throws IOException {
        String temporary = name + ".tmp";
        delete(temporary);
        try (LogFile file = create(temporary)) {
            file.write(0, List.of(contents.duplicate()));
            file.fsync();
        } catch (DiskFullException full) {
            delete(temporary);
            if (contents.remaining() > 512 || !list().contains(name)) {
                throw full;
            }
            try (LogFile file = open(name)) {
                if (file.size() != contents.remaining()) {
                    throw full;
                }
                file.write(0, List.of(contents));
                file.fsync();
            }
            fsyncDirectory(); // a process may have been killed just after renaming it
            return;
        }
        rename(temporary, name);
        fsyncDirectory();
    }

    /** Releases the lock on the directory if this storage holds one. */
    @Override
    void close() throws IOException;
}
