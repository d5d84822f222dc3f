package io.corduroy.broker.record;

/** Thrown when a record cannot be decoded although its batch has a valid checksum. */
public final class MalformedRecordException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MalformedRecordException(String found) {
        super(found);
    }
}
