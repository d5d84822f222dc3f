package io.corduroy.server.cluster;

import io.corduroy.log.storage.LogFile;
import io.corduroy.log.storage.Storage;
import java.io.IOException;

/** What a cluster node must remember across restarts, as an empty file in its data directory. */
public enum DirectoryMark {
    /** It started empty, and has not learned that its cluster stores no users. Without authentication, its logins wait for a leader. */
    JOINING("joining"),

    /** It started empty with {@code node.definitions}, and has not seen them imported. Its ports stay closed until then. */
    DEFINITIONS_DUE("definitions-due"),
    /** It has reached a cluster that took the place of its own. */
    SUPERSEDED("superseded"),

    /** In a replica's directory: it has repaired its state, and has not seen all replicas agree since. */
    STATE_REPAIRED("state-repaired"),

    /** In a replica's directory: that repair has removed messages which other replicas may still have. */
    MESSAGES_LOST("messages-lost");

    private final String file;

    DirectoryMark(String file) {
        this.file = file;
    }

    public String file() {
        return file;
    }

    public boolean isIn(Storage directory) throws IOException {
        return directory.list().contains(file);
    }

    public void set(Storage directory) throws IOException {
        if (!isIn(directory)) {
            try (LogFile created = directory.create(file)) {
                created.fsync();
            }
            directory.fsyncDirectory();
        }
    }

    public void clear(Storage directory) throws IOException {
        directory.delete(file);
        directory.fsyncDirectory();
    }
}
