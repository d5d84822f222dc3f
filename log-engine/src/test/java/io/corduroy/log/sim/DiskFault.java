package io.corduroy.log.sim;

import java.io.IOException;

/** Decides before each operation whether it fails; see {@link SimulatedDisk#setFault}. */
@FunctionalInterface
public interface DiskFault {

    /** The kinds of disk operation. */
    enum Operation {
        READ,
        WRITE,
        FSYNC,
        CREATE,
        OPEN,
        RENAME,
        DELETE,
        FSYNC_DIRECTORY
    }

    /** Nothing fails. */
    DiskFault NONE = (operation, path) -> {};

    /**
     * Lets an operation go ahead, or makes it fail.
     *
     * @param path directory and name, separated by a slash
     * @throws IOException to fail the operation without effect; a failed fsync also drops the unsynced writes
     */
    void before(Operation operation, String path) throws IOException;
}
