package io.corduroy.log;

/**
 * A disk error has failed this log permanently: it accepts no more appends or flushes.
 *
 * <p>After a failed fsync the page cache may have dropped the unwritten pages, so a retry proves nothing. Close the log
 * and reopen it.
 */
public final class LogFailedException extends RuntimeException {
    LogFailedException(String message, Throwable cause) {
        super(message, cause);
    }
}
