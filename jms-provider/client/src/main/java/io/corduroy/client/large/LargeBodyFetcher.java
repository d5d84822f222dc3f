package io.corduroy.client.large;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.ErrorCode;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Starts downloads of chunked bodies, into memory or a temporary file. */
public final class LargeBodyFetcher {

    private final ConnectionCore core;

    public LargeBodyFetcher(ConnectionCore core) {
        this.core = core;
    }

    /** Whether a fetch failed because the consumer no longer holds the message, or a browsed message is gone. */
    public static boolean isLost(JMSException failure) {
        return ErrorCode.DELIVERY_UNKNOWN.name().equals(failure.getErrorCode());
    }

    /** Downloads the message into one buffer; the body is the last part of the encoding. */
    public BodyDownload inMemory(Delivery delivery) throws JMSException {
        long length = delivery.message().remaining() + delivery.bodyBytes();
        if (length > Integer.MAX_VALUE - 16) {
            throw new JMSException(
                    "a body of " + delivery.bodyBytes() + " bytes does not fit into memory, and only"
                            + " bytes messages can be kept in a file",
                    "MESSAGE_TOO_LARGE");
        }
        ByteBuffer whole = ByteBuffer.allocate((int) length);
        whole.put(delivery.message().duplicate());
        return new BodyDownload(core, delivery, whole, null);
    }

    /**
     * Downloads the body into a temporary file, unlinked where the system allows it. The file is freed when the body
     * becomes unreachable or the process ends, not when the consumer closes: a message stays readable after that
     * (Jakarta Messaging 3.1, 6.1.8).
     */
    public BodyDownload inFile(Delivery delivery) throws JMSException {
        try {
            return new BodyDownload(core, delivery, null, BodyFile.create());
        } catch (IOException e) {
            throw JmsExceptions.withCause(
                    new JMSException("a large body cannot be kept in a temporary file in "
                            + System.getProperty("java.io.tmpdir") + ": " + e.getMessage()),
                    e);
        }
    }
}
