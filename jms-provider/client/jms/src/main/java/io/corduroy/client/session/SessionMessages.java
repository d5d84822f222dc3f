package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.large.BodyDownload;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.message.Acknowledger;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.LargeBody;
import io.corduroy.client.message.MessageDecoder;
import io.corduroy.client.message.ObjectAllowList;
import io.corduroy.client.transaction.TransactionName;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Turns a session's deliveries into messages: decodes them, downloads large bodies, and sets the provider's headers and
 * JMSX properties. Used by the threads that send and receive.
 */
final class SessionMessages {

    final ObjectAllowList allowList;
    private final CorduroySession session;
    private final ConnectionCore core;
    private final ClientOptions options;
    private final TransactionName transactionName;
    private final boolean individual;
    private final MessageDecoder decoder;

    SessionMessages(
            CorduroySession session,
            ClientOptions options,
            ObjectAllowList allowList,
            TransactionName transactionName,
            int mode) {
        this.session = session;
        this.core = session.core();
        this.options = options;
        this.allowList = allowList;
        this.transactionName = transactionName;
        this.individual = SessionModes.isIndividual(mode);
        this.decoder = new MessageDecoder(
                allowList, acknowledgerOf(session, mode), () -> core.limits().maxMessageBytes());
    }

    private static Acknowledger acknowledgerOf(CorduroySession session, int mode) {
        if (SessionModes.isIndividual(mode)) {
            return session::requireOpen;
        }
        // The other modes ignore the call, in Classic and Artemis even when the session is closed.
        return mode == Session.CLIENT_ACKNOWLEDGE
                ? session::acknowledge
                : session.core().status()::requireAlive;
    }

    /** Starts the download of a chunked body. */
    BodyDownload download(Delivery delivery) throws JMSException {
        boolean toFile = delivery.bodyBytes() > options.largeMessageBytes() && isBytes(delivery);
        return new BodyDownload(core, delivery, toFile);
    }

    /**
     * Decodes a delivery for the application.
     *
     * @param body the complete download of a large body; null to fetch that now, however long it takes
     */
    CorduroyMessage messageOf(Delivery delivery, CorduroyDestination destination, @Nullable BodyDownload body)
            throws JMSException {
        CorduroyMessage message = browsedMessageOf(delivery, destination, body);
        if (individual) {
            message.setAcknowledger(new IndividualAcknowledger(session, delivery));
        }
        if (!options.jmsxProperties().names().isEmpty()) { // saves reading the clock
            message.setDeliveryValues(
                    options.jmsxProperties().ofDelivery(core.wallClockMs(), transactionName.current()));
        }
        return message;
    }

    /** The same for a browser, which consumes nothing. */
    CorduroyMessage browsedMessageOf(Delivery delivery, CorduroyDestination destination, @Nullable BodyDownload body)
            throws JMSException {
        CorduroyMessage message =
                delivery.chunks() == 0 ? decoder.decode(delivery.message()) : decodeLarge(delivery, body);
        message.onDelivered(delivery, destination);
        message.setStrictPropertyNames(options.strictPropertyNames());
        return message;
    }

    private CorduroyMessage decodeLarge(Delivery delivery, @Nullable BodyDownload fetched) throws JMSException {
        BodyDownload body = fetched;
        if (body == null) {
            body = download(delivery);
            body.proceed(chunk -> Optional.of(chunk.await()));
        }
        Optional<LargeBody> file = body.file();
        return file.isPresent() ? decoder.decodeLarge(delivery.message(), file.get()) : decoder.decode(body.message());
    }

    private static boolean isBytes(Delivery delivery) throws JMSException {
        try {
            return EncodedMessage.of(delivery.message()).bodyType() == BodyType.BYTES;
        } catch (MalformedMessageException e) {
            throw JmsExceptions.withCause(new JMSException("a message cannot be decoded: " + e.getMessage()), e);
        }
    }

    /** The sender properties for the next message. */
    Map<String, String> senderValues() {
        return options.jmsxProperties()
                .ofSender(core.sender(), session.connection.clientIdOrEmpty(), transactionName.current());
    }
}
