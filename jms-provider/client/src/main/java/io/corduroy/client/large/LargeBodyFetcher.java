package io.corduroy.client.large;

import io.corduroy.client.engine.Delivery;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.protocol.ErrorCode;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Begins to fetch bodies that a broker keeps in pieces: into memory if they are small enough, into a temporary file otherwise. */
public final class LargeBodyFetcher {

    private final ConnectionCore core;

    public LargeBodyFetcher(ConnectionCore core) {
        this.core = core;
    }

    /** Whether a body could not be fetched because the message is this consumer's no more, or, shown by a browser, is gone. */
    public static boolean isLost(JMSException failure) {
        return ErrorCode.DELIVERY_UNKNOWN.name().equals(failure.getErrorCode());
    }

    /** The whole message in one buffer: its encoding has the body at the end. */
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
     * The body in a temporary file that has no name, where the system allows that: its bytes go when nobody refers to the body any
     * more, and with the process at the latest, however that ends. A message can be read after everything it came by was
     * closed (Jakarta Messaging 3.1, 6.1.8), so it is not the consumer's end that decides.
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
