package io.corduroy.client.message;

import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/** Decodes deliveries into messages. Used by one session's thread. */
public final class MessageDecoder {
    private final ObjectAllowList allowList;
    private final Acknowledger acknowledger;
    private final LongSupplier longestBodyBytes;

    /**
     * Creates the decoder of a session.
     *
     * @param allowList what object messages may deserialise
     * @param acknowledger what their {@code acknowledge()} does
     */
    public MessageDecoder(ObjectAllowList allowList, Acknowledger acknowledger) {
        this(allowList, acknowledger, () -> Long.MAX_VALUE);
    }

    /**
     * Creates the decoder of a session.
     *
     * @param allowList what object messages may deserialise
     * @param acknowledger what their {@code acknowledge()} does
     * @param longestBodyBytes limit of a body's inflated size in memory
     */
    public MessageDecoder(ObjectAllowList allowList, Acknowledger acknowledger, LongSupplier longestBodyBytes) {
        this.allowList = allowList;
        this.acknowledger = acknowledger;
        this.longestBodyBytes = longestBodyBytes;
    }

    /**
     * Creates a message whose body is in the encoding. Only the body type is decoded eagerly.
     *
     * @param message in the encoding of {@code io.corduroy.protocol.message}; must not change afterwards
     * @param headers from the delivery
     * @return a message of the class for the body type, with read-only body and properties
     * @throws JMSException if the encoding is malformed
     */
    public CorduroyMessage decode(ByteBuffer message, ProviderHeaders headers) throws JMSException {
        CorduroyMessage decoded = decode(message);
        decoded.setProviderHeaders(headers);
        return decoded;
    }

    /** The same without the provider's headers. */
    public CorduroyMessage decode(ByteBuffer message) throws JMSException {
        EncodedMessage view = EncodedMessage.of(message);
        CorduroyMessage decoded = newMessage(view);
        decoded.receive(message, view, acknowledger, longestBodyBytes.getAsLong());
        return decoded;
    }

    /**
     * Creates a bytes message whose body is not in memory.
     *
     * @param message its encoding without the body
     * @param headers from the delivery
     * @param body the body as it was sent, possibly compressed
     * @return a message with read-only body and properties
     * @throws JMSException if the encoding is not that of a bytes message
     */
    public CorduroyBytesMessage decodeLarge(ByteBuffer message, ProviderHeaders headers, LargeBody body)
            throws JMSException {
        CorduroyBytesMessage decoded = decodeLarge(message, body);
        decoded.setProviderHeaders(headers);
        return decoded;
    }

    /** The same without the provider's headers. */
    public CorduroyBytesMessage decodeLarge(ByteBuffer message, LargeBody body) throws JMSException {
        CorduroyMessage decoded = decode(message);
        if (decoded instanceof CorduroyBytesMessage bytesMessage) {
            bytesMessage.receiveLarge(body);
            return bytesMessage;
        }
        throw new MessageFormatException("a large body came with a "
                + decoded.getClass().getSimpleName() + ", expected with a bytes message only");
    }

    private CorduroyMessage newMessage(EncodedMessage view) throws MessageFormatException {
        try {
            return switch (view.bodyType()) {
                case NONE -> new CorduroyMessage();
                case TEXT -> new CorduroyTextMessage();
                case BYTES -> new CorduroyBytesMessage();
                case MAP -> new CorduroyMapMessage();
                case STREAM -> new CorduroyStreamMessage();
                case OBJECT -> new CorduroyObjectMessage(allowList);
            };
        } catch (MalformedMessageException e) {
            throw CorduroyMessage.malformed(e);
        }
    }
}
