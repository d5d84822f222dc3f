package io.corduroy.server.mirror;

/** The transfer of a cut cannot be completed, but the mirror's logs are intact and a later one may succeed. */
final class TransferException extends Exception {

    private static final long serialVersionUID = 1;

    TransferException(String message) {
        super(message);
    }

    TransferException(String message, Throwable cause) {
        super(message + ": " + cause.getMessage(), cause);
    }
}
