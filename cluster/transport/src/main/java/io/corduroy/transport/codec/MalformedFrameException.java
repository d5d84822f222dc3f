package io.corduroy.transport.codec;

/** The received bytes are not a valid frame; the message explains why, for an operator. */
public class MalformedFrameException extends Exception {

    private static final long serialVersionUID = 1L;

    /** Creates an exception without a cause. */
    public MalformedFrameException(String message) {
        super(message);
    }

    /** Creates an exception with a cause. */
    public MalformedFrameException(String message, Throwable cause) {
        super(message, cause);
    }
}
