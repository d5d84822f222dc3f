package io.corduroy.protocol.message;

/**
 * The bytes are not a valid encoded message.
 *
 * <p>Unchecked, because messages are decoded lazily in places that cannot handle it, such as selector evaluation. Code
 * that accepts untrusted bytes calls {@link EncodedMessage#validate()} once; afterwards only a body can cause it.
 */
public class MalformedMessageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public MalformedMessageException(String message) {
        super(message);
    }
}
