package io.corduroy.cli.command;

import io.corduroy.log.CorruptLogException;
import io.corduroy.log.LaterFormatException;
import io.corduroy.log.storage.DirectoryLockedException;
import java.util.OptionalInt;

/** The exit statuses. The help documents them, so scripts may rely on them. */
public final class ExitCode {

    public static final int OK = 0;
    public static final int FAILED = 1;
    public static final int USAGE = 2;
    public static final int NOT_FOUND = 3;
    public static final int CONFLICT = 4;
    public static final int UNREACHABLE = 5;
    public static final int DAMAGED = 6;

    private ExitCode() {}

    /** The status for a data directory that is locked, corrupted or of a later release; empty for any other failure. */
    public static OptionalInt ofDirectoryFailure(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DirectoryLockedException) {
                return OptionalInt.of(CONFLICT);
            } else if (cause instanceof CorruptLogException) {
                return OptionalInt.of(DAMAGED);
            } else if (cause instanceof LaterFormatException) {
                return OptionalInt.of(USAGE);
            }
        }
        return OptionalInt.empty();
    }
}
