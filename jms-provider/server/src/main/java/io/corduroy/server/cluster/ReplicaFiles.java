package io.corduroy.server.cluster;

import io.corduroy.log.storage.Storage;
import java.io.IOException;
import java.util.List;

/** The files of one replica: its log, its vote file and its transient log. Blocks on the disk. */
final class ReplicaFiles {
    /** The vote file's name during deletion. Without this marker, a partly deleted log would look damaged. */
    private static final String GIVEN_UP = "given-up";

    private final Storage durable;
    private final Storage transients;

    ReplicaFiles(Storage node, int partition) throws IOException {
        durable = node.directory("partition-" + partition);
        transients = node.directory("transient-" + partition);
    }

    Storage logDirectory() {
        return durable;
    }

    /** Whether a replica is on the disk. Completes an interrupted deletion first. */
    boolean exist() throws IOException {
        if (durable.list().contains(GIVEN_UP)) {
            delete();
        }
        return durable.list().contains(VoteFile.NAME);
    }

    /**
     * Deletes all files, including the vote file with the replica's identity, so that a later replica here is a new
     * one. Can be retried after a failure.
     */
    void deleteAll() throws IOException {
        if (durable.list().contains(VoteFile.NAME)) {
            durable.rename(VoteFile.NAME, GIVEN_UP);
        }
        durable.fsyncDirectory();
        delete();
    }

    private void delete() throws IOException {
        for (Storage directory : List.of(transients, durable)) {
            for (String name : directory.list()) {
                if (!name.equals(GIVEN_UP)) {
                    directory.delete(name);
                }
            }
            directory.fsyncDirectory();
        }
        if (durable.list().contains(GIVEN_UP)) {
            durable.delete(GIVEN_UP);
        }
        durable.fsyncDirectory();
    }
}
