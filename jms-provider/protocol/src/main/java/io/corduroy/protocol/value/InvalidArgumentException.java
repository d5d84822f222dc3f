package io.corduroy.protocol.value;

/**
 * An argument or setting is unknown or out of range ({@link ErrorCode#INVALID_ARGUMENT}). The message is meant for
 * users: it gives the name, the allowed values and a likely correction.
 */
public class InvalidArgumentException extends Exception {

    private static final long serialVersionUID = 1L;

    public InvalidArgumentException(String message) {
        super(message);
    }
}
