package io.corduroy.client.receive;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.large.BodyDownload;
import io.corduroy.client.large.LargeBodyFetcher;
import io.corduroy.client.message.CorduroyMessage;
import io.corduroy.client.message.LargeBody;
import io.corduroy.client.message.MessageDecoder;
import io.corduroy.client.message.ProviderHeaders;
import io.corduroy.client.naming.DestinationNames;
import io.corduroy.protocol.MessageIdentity;
import io.corduroy.protocol.Origin;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import jakarta.jms.JMSException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns deliveries into messages: decodes them, sets the provider's headers and downloads large bodies. */
public final class DeliveryDecoder {

    private final MessageDecoder decoder;
    private final LargeBodyFetcher largeBodies;
    private final int largeMessageBytes;
    private final boolean strictPropertyNames;

    public DeliveryDecoder(
            MessageDecoder decoder, LargeBodyFetcher largeBodies, int largeMessageBytes, boolean strictPropertyNames) {
        this.decoder = decoder;
        this.largeBodies = largeBodies;
        this.largeMessageBytes = largeMessageBytes;
        this.strictPropertyNames = strictPropertyNames;
    }

    /** Starts the download of a chunked body. */
    public BodyDownload download(Delivery delivery) throws JMSException {
        boolean toFile = delivery.bodyBytes() > largeMessageBytes && isBytes(delivery);
        return toFile ? largeBodies.inFile(delivery) : largeBodies.inMemory(delivery);
    }

    /**
     * Decodes a delivery.
     *
     * @param body the complete download of a large body; null to fetch that now, however long it takes
     */
    public CorduroyMessage messageOf(Delivery delivery, CorduroyDestination destination, @Nullable BodyDownload body)
            throws JMSException {
        boolean wildcard = delivery.origin().reason().equals(Origin.WILDCARD);
        String topic = wildcard ? delivery.origin().destination() : "";
        ProviderHeaders headers = new ProviderHeaders(
                delivery.origin()
                        .identity()
                        .orElseGet(() -> new MessageIdentity(
                                delivery.logId(), delivery.producer(), delivery.producerSequence())),
                topic.isEmpty() ? destination : CorduroyDestination.of(DestinationNames.topic(topic)),
                delivery.sentPersistent(),
                delivery.sentPriority(),
                delivery.timestampMs(),
                delivery.expirationMs(),
                delivery.deliveryTimeMs(),
                delivery.deliveryCount(),
                wildcard ? Origin.HERE : delivery.origin());
        CorduroyMessage message = decode(delivery, headers, body);
        message.setStrictPropertyNames(strictPropertyNames);
        if (delivery.fromStream()) {
            message.setStreamPosition(delivery.streamPartition(), delivery.offset());
        }
        return message;
    }

    private CorduroyMessage decode(Delivery delivery, ProviderHeaders headers, @Nullable BodyDownload fetched)
            throws JMSException {
        if (delivery.pieces() == 0) {
            return decoder.decode(delivery.message(), headers);
        }
        BodyDownload body = fetched;
        if (body == null) {
            body = download(delivery);
            body.proceed(piece -> Optional.of(piece.await()));
        }
        Optional<LargeBody> file = body.file();
        return file.isPresent()
                ? decoder.decodeLarge(delivery.message(), headers, file.get())
                : decoder.decode(body.message(), headers);
    }

    private static boolean isBytes(Delivery delivery) throws JMSException {
        try {
            return EncodedMessage.of(delivery.message()).bodyType() == BodyType.BYTES;
        } catch (MalformedMessageException e) {
            throw JmsExceptions.withCause(new JMSException("a message cannot be decoded: " + e.getMessage()), e);
        }
    }
}
