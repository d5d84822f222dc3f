package io.corduroy.server.cluster;

import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.List;

/**
 * Sets the files of a damaged replica aside as {@code NAME.damaged} until its replacement is complete. The vote file goes
 * first, so that the old identity never comes back with a part of its log. Blocks on the disk.
 */
record Quarantine(Storage directory) {
    private static final String SUFFIX = ".damaged";
    /** The vote file's name while the other files are renamed. */
    private static final String MARKER = "quarantining";

    private static final String VOTE = VoteFile.NAME + SUFFIX;

    /** Marks the replica for quarantine; {@link #resume} moves the files. The log must be closed. */
    void begin() throws IOException {
        directory.rename(VoteFile.NAME, MARKER);
    }

    /** Completes a pending quarantine, also after a crash. Call it before the replica is opened. */
    void resume() throws IOException {
        List<String> names = directory.list();
        if (!names.contains(MARKER)) {
            return;
        }
        directory.fsyncDirectory();
        boolean occupied = names.contains(VOTE); // an incomplete replacement is damaged too: keep the original
        for (String name : names) {
            if (!name.equals(MARKER) && !name.endsWith(SUFFIX)) {
                setAside(name, name + SUFFIX, occupied);
            }
        }
        directory.fsyncDirectory();
        setAside(MARKER, VOTE, occupied);
        directory.fsyncDirectory();
    }

    private void setAside(String name, String newName, boolean occupied) throws IOException {
        if (occupied) {
            directory.delete(name);
        } else {
            directory.rename(name, newName);
        }
    }

    boolean holdsFiles() throws IOException {
        return directory.list().stream().anyMatch(name -> name.endsWith(SUFFIX) || name.equals(MARKER));
    }

    /** Deletes the quarantined files and returns their number. */
    int clear() throws IOException {
        List<String> names =
                directory.list().stream().filter(name -> name.endsWith(SUFFIX)).toList();
        directory.delete(VOTE); // first, so that the rest is never taken for a complete replica
        directory.fsyncDirectory();
        for (String name : names) {
            directory.delete(name);
        }
        directory.fsyncDirectory();
        return names.size();
    }
}
