package io.corduroy.server.cluster;

import io.corduroy.log.CorruptLogException;
import io.corduroy.log.PartitionLog;
import java.util.Optional;

/** The location of corrupt data in a replica's files. */
record DamageLocation(String file, long position, String description) {
    /** In place of a file: the replica's files are intact, but its state is not that of the others. */
    static final String STATE = "state";

    /** The damage that caused a failure; empty if it had another cause. */
    static Optional<DamageLocation> of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CorruptLogException corrupt) {
                // Without the advice after the semicolon, which is for logs that are repaired by hand.
                String finding = String.valueOf(corrupt.getMessage()).split(";", 2)[0];
                return Optional.of(new DamageLocation(corrupt.file(), corrupt.position(), finding));
            }
            if (cause instanceof VoteFile.DamagedException) {
                return Optional.of(new DamageLocation(VoteFile.NAME, 0, String.valueOf(cause.getMessage())));
            }
        }
        return Optional.empty();
    }

    /** Whether the damage lies in a part of the log that is applied and still needed. */
    boolean isIn(PartitionLog log) {
        return file.equals(STATE) || log.extents().stream().anyMatch(extent -> extent.contains(file, position));
    }
}
