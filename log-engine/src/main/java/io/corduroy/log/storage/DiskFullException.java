package io.corduroy.log.storage;

import java.io.IOException;

/** The disk is full or the quota is exceeded. */
public final class DiskFullException extends IOException {
    public DiskFullException(String message) {
        super(message);
    }

    public DiskFullException(String message, IOException cause) {
        super(message, cause);
    }
}
