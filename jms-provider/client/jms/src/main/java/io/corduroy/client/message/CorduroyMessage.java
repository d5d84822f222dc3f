package io.corduroy.client.message;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.compression.Algorithm;
import io.corduroy.client.compression.BodyCompression;
import io.corduroy.client.compression.CompressedBody;
import io.corduroy.client.config.JmsxProperties;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.SendRequest;
import io.corduroy.client.engine.routing.NameText;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.ForeignHeader;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.value.MessageIdentity;
import io.corduroy.protocol.value.Times;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message without a body, and the base class of all messages: headers, properties and read-only state.
 *
 * <p>A received message keeps its encoded bytes and decodes headers, properties and the body on demand. If it is
 * forwarded unchanged, the same bytes are sent. Not thread-safe, like its session.
 */
public class CorduroyMessage implements Message {
    /** When the message was handed to the application: a long, in milliseconds. */
    public static final String RECEIVE_TIMESTAMP = JmsxProperties.RECEIVE_TIMESTAMP;

    /** The transaction in which it was consumed. */
    public static final String CONSUMER_TXID = JmsxProperties.CONSUMER_TXID;

    private final MessageProperties properties = new MessageProperties();

    // Set by the application, and part of the encoding
    private @Nullable String correlationId;
    private byte @Nullable [] correlationIdBytes;
    private @Nullable CorduroyDestination replyTo;
    private @Nullable String type;

    // Set by the provider, and carried beside the encoding
    private @Nullable Object messageId; // a String, or a MessageIdentity or Delivery that is formatted on demand
    private @Nullable String senderId; // of a message received from another protocol; hides messageId
    private @Nullable Destination destination;
    private boolean persistent = true;
    private byte priority = DEFAULT_PRIORITY;
    private long timestampMs;
    private long expirationMs;
    private long deliveryTimeMs;
    private boolean redelivered;

    private @Nullable EncodedMessage undecodedHeaders;
    private @Nullable EncodedMessage undecodedBody;
    private boolean bodyReadOnly;
    private @Nullable ByteBuffer encoded; // valid until something changes
    private @Nullable BodyCompression encodedWith; // null if the encoding was received
    private int savedBytes; // saved by compressing in this client
    private long longestBodyBytes = Long.MAX_VALUE;
    private @Nullable Acknowledger acknowledger;

    /** Creates an empty message. */
    public CorduroyMessage() {}

    // For the session

    /** Initializes a new message from a delivery. */
    final void receive(ByteBuffer message, EncodedMessage view, Acknowledger session, long newLongestBodyBytes) {
        ForeignHeader foreign = ForeignHeader.of(message).orElse(null);
        senderId = foreign == null || foreign.messageId().isEmpty() ? null : foreign.messageId();
        encoded = foreign == null ? message : null; // forwarding encodes it again, without that header
        longestBodyBytes = newLongestBodyBytes;
        undecodedHeaders = view;
        undecodedBody = view;
        properties.receive(view);
        bodyReadOnly = true;
        acknowledger = session;
    }

    /** Replaces what {@link #acknowledge} does. */
    public final void setAcknowledger(Acknowledger newAcknowledger) {
        acknowledger = newAcknowledger;
    }

    /**
     * Sets all header fields that the provider assigns.
     *
     * @param headers as they are after a send or before a delivery
     */
    public final void setProviderHeaders(ProviderHeaders headers) {
        setHeaders(headers.identity(), headers.destination(), headers.persistent(), headers.priority());
        setTimes(headers.timestampMs(), headers.expirationMs(), headers.deliveryTimeMs());
        setDelivery(headers.deliveryCount(), headers.origin());
    }

    /** Sets the provider's header fields for a send. */
    public final void onSent(SendRequest send, MessageIdentity id, Destination to) {
        long nowMs = send.timestampMs();
        senderId = null;
        setHeaders(id, to, send.persistent(), send.priority());
        setTimes(nowMs, Times.expirationMs(nowMs, send.timeToLiveMs()), nowMs + send.deliveryDelayMs());
        setDelivery(0, Origin.HERE);
    }

    /** Sets the provider's header fields and properties for a delivery to a consumer of a destination. */
    public final void onDelivered(Delivery delivery, Destination from) {
        Origin origin = delivery.origin();
        boolean wildcard = origin.reason().equals(Origin.WILDCARD);
        String topic = wildcard ? origin.destination() : "";
        setHeaders(
                origin.identity().isPresent() ? origin.identity().get() : delivery,
                topic.isEmpty() ? from : CorduroyDestination.of(NameText.topic(topic)),
                delivery.sentPersistent(),
                delivery.sentPriority());
        setTimes(delivery.timestampMs(), delivery.expirationMs(), delivery.deliveryTimeMs());
        setDelivery(delivery.deliveryCount(), wildcard ? Origin.HERE : origin);
        if (delivery.fromStream()) {
            setStreamPosition(delivery.streamPartition(), delivery.offset());
        }
    }

    private void setHeaders(@Nullable Object id, Destination to, boolean persistent, int newPriority) {
        messageId = id;
        destination = to;
        this.persistent = persistent;
        priority = (byte) newPriority;
    }

    private void setTimes(long sentMs, long expiresMs, long dueMs) {
        timestampMs = sentMs;
        expirationMs = expiresMs;
        deliveryTimeMs = dueMs;
    }

    private void setDelivery(int count, Origin origin) {
        redelivered = count > 1;
        properties.setDelivery(count, origin);
        properties.setDeliveryValues(Map.of());
    }

    /**
     * Returns the message in the encoding of {@code io.corduroy.protocol.message}, without the provider's headers.
     *
     * @return bytes that later changes to this message do not affect
     * @throws JMSException if the body cannot be encoded
     */
    public final ByteBuffer encode() throws JMSException {
        return encode(BodyCompression.NONE);
    }

    /**
     * Returns the length of the encoding before compression. A body that was received compressed counts as received.
     *
     * @return 1 or more, once the message is encoded
     */
    public final long plainBytes() {
        return (encoded == null ? 0 : encoded.remaining()) + (long) savedBytes;
    }

    /** Returns the compression used for the last encoding. */
    final BodyCompression encodedWith() {
        return encodedWith == null ? BodyCompression.NONE : encodedWith;
    }

    private ByteBuffer encode(BodyCompression compression) throws JMSException {
        if (encodedWith != null && !encodedWith.equals(compression)) {
            changed(); // a received encoding keeps its sender's compression
        }
        ByteBuffer bytes = encoded;
        if (bytes == null) {
            encodedWith = compression;
            bytes = encodeFields(fields(compression));
            encoded = bytes;
        }
        return bytes.slice();
    }

    /**
     * Like {@link #encode()}, but first replaces the sender properties (Jakarta Messaging 3.1, 3.5.9).
     *
     * @param sender values of {@link SenderProperties}
     * @param compression for a body set by this client; a received body is forwarded unchanged
     * @return bytes that later changes to this message do not affect
     * @throws JMSException if the body cannot be encoded
     */
    public final ByteBuffer encode(Map<String, String> sender, BodyCompression compression) throws JMSException {
        return encode(sender, true, compression);
    }

    /** Like {@link #encode(Map, BodyCompression)}; keeps the message's own JMSXUserID unless the server verifies it. */
    public final ByteBuffer encode(Map<String, String> sender, boolean userIdVerified, BodyCompression compression)
            throws JMSException {
        if (properties.setSender(sender, userIdVerified)) {
            changed();
        }
        return encode(compression);
    }

    /**
     * Sets the properties that describe the delivery to the application.
     *
     * @param values of {@link #RECEIVE_TIMESTAMP} and {@link #CONSUMER_TXID}, if they are enabled
     */
    public final void setDeliveryValues(Map<String, Object> values) {
        properties.setDeliveryValues(values);
    }

    /** Sets the partition and offset properties of a message that was received from a stream. */
    public final void setStreamPosition(int partition, long offset) {
        properties.setStreamPosition(partition, offset);
    }

    /**
     * Returns JMSXGroupID.
     *
     * @return empty if there is none
     */
    public final String groupId() {
        return properties.groupId();
    }

    /** Applies the connection's {@code strictPropertyNames} option to properties that are set from now on. */
    public final void setStrictPropertyNames(boolean strict) {
        properties.setStrictNames(strict);
    }

    /** Whether the application has set properties; received ones do not count. */
    public final boolean hasPropertiesSetHere() {
        return properties.areSetHere();
    }

    private MessageFields fields(BodyCompression compression) throws JMSException {
        decodeHeaders();
        MessageFields fields = new MessageFields();
        if (correlationId != null) {
            fields.correlationId(correlationId);
        }
        if (correlationIdBytes != null) {
            fields.correlationIdBytes(correlationIdBytes);
        }
        if (replyTo != null) {
            fields.replyTo(replyTo.destinationName());
        }
        if (type != null) {
            fields.type(type);
        }
        properties.writeTo(fields);
        EncodedMessage untouchedBody = undecodedBody;
        if (untouchedBody == null) {
            writeBody(fields);
            savedBytes = compression.apply(fields);
        } else if (untouchedBody.hasNullText()) {
            fields.nullText();
        } else {
            fields.body(untouchedBody.bodyType(), untouchedBody.body()).compression(untouchedBody.compression());
        }
        return fields;
    }

    private void decodeHeaders() {
        EncodedMessage view = undecodedHeaders;
        if (view == null) {
            return;
        }
        correlationId = view.correlationId().orElse(null);
        correlationIdBytes = view.correlationIdBytes().orElse(null);
        replyTo = view.replyTo().map(CorduroyDestination::of).orElse(null);
        type = view.type().orElse(null);
        undecodedHeaders = null;
    }

    /** Discards the cached encoding. Call it whenever an encoded field changes. */
    final void changed() {
        encoded = null;
        encodedWith = null;
        savedBytes = 0;
    }

    // For subclasses

    /** Adds the body to what will be encoded. */
    void writeBody(MessageFields fields) throws JMSException {
        fields.body(BodyType.NONE);
    }

    ByteBuffer encodeFields(MessageFields fields) {
        return MessageEncoder.encode(fields);
    }

    /** Resets the body to that of a new message. */
    void emptyBody() {}

    /** Returns the existing body for {@link #getBody}; null if it is not assignable to the type. */
    @Nullable
    Object bodyAs(Class<?> requested) throws JMSException {
        return null;
    }

    /** Returns whether the existing body is assignable to the type. */
    boolean isBodyOfType(Class<?> requested) throws JMSException {
        return true;
    }

    /** Returns whether there is a body in the sense of {@link #getBody}. */
    boolean hasBody() throws JMSException {
        return false;
    }

    /** Returns the received message; null once its body is decoded or cleared. */
    final @Nullable EncodedMessage undecoded() {
        return undecodedBody;
    }

    /** Reads an unchanged, uncompressed received message's body where it is; null for any other. */
    final @Nullable BytesReader readInPlace() throws JMSException {
        EncodedMessage view = undecodedBody;
        try {
            return view == null || encoded == null || encodedWith != null || view.compression() != 0
                    ? null
                    : new BytesReader(encoded, view.bodyIndex());
        } catch (MalformedMessageException e) {
            throw malformed(e);
        }
    }

    /** Returns the received body, inflated; null once it is decoded or cleared. */
    final @Nullable ByteBuffer undecodedBody() throws JMSException {
        EncodedMessage message = undecodedBody;
        if (message == null) {
            return null;
        }
        try {
            ByteBuffer body = message.body();
            if (message.compression() == 0) {
                return body;
            }
            Algorithm algorithm = Algorithm.of(message.compression());
            byte[] plain = arrayForBody(CompressedBody.plainBytes(algorithm, new ByteBufferInputStream(body)));
            CompressedBody.inflate(algorithm, new ByteBufferInputStream(body), plain);
            return ByteBuffer.wrap(plain);
        } catch (MalformedMessageException e) {
            throw malformed(e);
        } catch (IOException e) {
            throw damaged(e);
        }
    }

    /** Allocates an array for a body whose length the sender has declared. */
    final byte[] arrayForBody(long lengthBytes) throws JMSException {
        if (lengthBytes > longestBodyBytes) {
            throw new JMSException(
                    "the body claims to be " + lengthBytes
                            + " bytes long when it is inflated, the broker takes at most " + longestBodyBytes,
                    "MESSAGE_TOO_LARGE");
        }
        try {
            return new byte[Math.toIntExact(lengthBytes)];
        } catch (ArithmeticException | OutOfMemoryError e) { // one failed large allocation leaves the heap usable
            throw new JMSException("a body of " + lengthBytes + " bytes does not fit into memory", "MESSAGE_TOO_LARGE");
        }
    }

    /** To be called when the received body has been decoded into the subclass' own form. */
    final void bodyDecoded() {
        undecodedBody = null;
    }

    static JMSException damaged(IOException cause) {
        String text = "the compressed body is damaged: " + cause.getMessage();
        return JmsExceptions.withCause(new MessageFormatException(text), cause);
    }

    static MessageFormatException malformed(MalformedMessageException cause) {
        MessageFormatException exception = new MessageFormatException("the body is damaged: " + cause.getMessage());
        exception.initCause(cause);
        return exception;
    }

    final boolean isBodyReadOnly() {
        return bodyReadOnly;
    }

    final void setBodyReadOnly() {
        bodyReadOnly = true;
    }

    /** To be called before each change of the body. */
    final void changeBody() throws MessageNotWriteableException {
        if (bodyReadOnly) {
            throw new MessageNotWriteableException("the body is read-only; call clearBody() first");
        }
        changed();
    }

    // Body

    @Override
    public final void clearBody() {
        undecodedBody = null;
        bodyReadOnly = false;
        changed();
        emptyBody();
    }

    @Override
    public final <T> @Nullable T getBody(Class<T> requested) throws JMSException {
        if (!hasBody()) {
            return null;
        }
        Object body = bodyAs(requested);
        if (body == null) {
            throw new MessageFormatException("the body of a " + getClass().getSimpleName() + " cannot be read as "
                    + (requested == null ? null : requested.getName()));
        }
        return requested.cast(body);
    }

    @Override
    @SuppressWarnings("rawtypes") // as the interface has it
    public final boolean isBodyAssignableTo(Class requested) throws JMSException {
        return !hasBody() || isBodyOfType(requested);
    }

    @Override
    public final void acknowledge() throws JMSException {
        if (acknowledger != null) {
            acknowledger.acknowledge();
        }
    }

    // Header fields of the application

    /** Returns the correlation ID; bytes are decoded as UTF-8. */
    @Override
    public final @Nullable String getJMSCorrelationID() {
        decodeHeaders();
        return correlationId != null || correlationIdBytes == null
                ? correlationId
                : new String(correlationIdBytes, StandardCharsets.UTF_8);
    }

    @Override
    public final void setJMSCorrelationID(@Nullable String id) {
        decodeHeaders();
        changed();
        correlationId = id;
        correlationIdBytes = null;
    }

    /** Returns a copy of the correlation ID's bytes; text is encoded as UTF-8. */
    @Override
    public final byte @Nullable [] getJMSCorrelationIDAsBytes() {
        decodeHeaders();
        if (correlationIdBytes != null) {
            return correlationIdBytes.clone();
        }
        return correlationId == null ? null : correlationId.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public final void setJMSCorrelationIDAsBytes(byte @Nullable [] id) {
        decodeHeaders();
        changed();
        correlationId = null;
        correlationIdBytes = id == null ? null : id.clone();
    }

    /** Gives another message this one's correlation ID, if there is one, in the form in which it was set. */
    public final void copyCorrelationIdTo(Message other) throws JMSException {
        decodeHeaders();
        if (correlationIdBytes != null) {
            other.setJMSCorrelationIDAsBytes(correlationIdBytes.clone());
        } else if (correlationId != null) {
            other.setJMSCorrelationID(correlationId);
        }
    }

    @Override
    public final @Nullable Destination getJMSReplyTo() {
        decodeHeaders();
        return replyTo;
    }

    /** Another provider's queue or topic stands for the Corduroy destination of the same name. */
    @Override
    public final void setJMSReplyTo(@Nullable Destination newReplyTo) throws JMSException {
        CorduroyDestination ours = newReplyTo == null ? null : CorduroyDestination.ofOurs(newReplyTo);
        decodeHeaders();
        changed();
        replyTo = ours;
    }

    @Override
    public final @Nullable String getJMSType() {
        decodeHeaders();
        return type;
    }

    @Override
    public final void setJMSType(@Nullable String newType) {
        decodeHeaders();
        changed();
        type = newType;
    }

    // Header fields of the provider

    @Override
    public final @Nullable String getJMSMessageID() {
        if (senderId != null) {
            return senderId;
        }
        Object id = messageId instanceof Delivery delivery
                ? new MessageIdentity(delivery.logId(), delivery.producer(), delivery.producerSequence())
                : messageId;
        if (id instanceof MessageIdentity identity) {
            id = identity.toString();
            messageId = id;
        }
        return (String) id;
    }

    @Override
    public final void setJMSMessageID(@Nullable String id) {
        senderId = null;
        messageId = id;
    }

    @Override
    public final long getJMSTimestamp() {
        return timestampMs;
    }

    @Override
    public final void setJMSTimestamp(long newTimestampMs) {
        timestampMs = newTimestampMs;
    }

    @Override
    public final @Nullable Destination getJMSDestination() {
        return destination;
    }

    /** Takes any provider's destinations, since another provider may send this message (3.12). */
    @Override
    public final void setJMSDestination(@Nullable Destination newDestination) {
        destination = newDestination;
    }

    @Override
    public final int getJMSDeliveryMode() {
        return persistent ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT;
    }

    @Override
    public final void setJMSDeliveryMode(int mode) throws JMSException {
        if (mode != DeliveryMode.PERSISTENT && mode != DeliveryMode.NON_PERSISTENT) {
            throw new JMSException("delivery mode " + mode + " is unknown, expected DeliveryMode.PERSISTENT ("
                    + DeliveryMode.PERSISTENT + ") or NON_PERSISTENT (" + DeliveryMode.NON_PERSISTENT + ")");
        }
        persistent = mode == DeliveryMode.PERSISTENT;
    }

    @Override
    public final boolean getJMSRedelivered() {
        return redelivered;
    }

    @Override
    public final void setJMSRedelivered(boolean isRedelivered) {
        redelivered = isRedelivered;
    }

    @Override
    public final long getJMSExpiration() {
        return expirationMs;
    }

    @Override
    public final void setJMSExpiration(long newExpirationMs) {
        expirationMs = newExpirationMs;
    }

    @Override
    public final long getJMSDeliveryTime() {
        return deliveryTimeMs;
    }

    @Override
    public final void setJMSDeliveryTime(long newDeliveryTimeMs) {
        deliveryTimeMs = newDeliveryTimeMs;
    }

    @Override
    public final int getJMSPriority() {
        return priority;
    }

    @Override
    public final void setJMSPriority(int newPriority) throws JMSException {
        if (newPriority < 0 || newPriority > 9) {
            throw new JMSException("priority " + newPriority + " is out of range, expected 0 to 9");
        }
        priority = (byte) newPriority;
    }

    // Properties

    @Override
    public final void clearProperties() {
        changed();
        properties.clear();
    }

    @Override
    public final boolean propertyExists(@Nullable String name) {
        return properties.contains(name);
    }

    @Override
    public final Enumeration<String> getPropertyNames() {
        return Collections.enumeration(properties.names());
    }

    @Override
    public final boolean getBooleanProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toBoolean(property(name));
    }

    @Override
    public final byte getByteProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toByte(property(name));
    }

    @Override
    public final short getShortProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toShort(property(name));
    }

    @Override
    public final int getIntProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toInt(property(name));
    }

    @Override
    public final long getLongProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toLong(property(name));
    }

    @Override
    public final float getFloatProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toFloat(property(name));
    }

    @Override
    public final double getDoubleProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toDouble(property(name));
    }

    @Override
    public final @Nullable String getStringProperty(@Nullable String name) throws JMSException {
        return TypeConversions.toText(property(name));
    }

    @Override
    public @Nullable Object getObjectProperty(@Nullable String name) throws JMSException {
        return property(name);
    }

    @Override
    public final void setBooleanProperty(@Nullable String name, boolean value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public final void setByteProperty(@Nullable String name, byte value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public final void setShortProperty(@Nullable String name, short value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public final void setIntProperty(@Nullable String name, int value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public final void setLongProperty(@Nullable String name, long value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public final void setFloatProperty(@Nullable String name, float value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public final void setDoubleProperty(@Nullable String name, double value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public final void setStringProperty(@Nullable String name, @Nullable String value) throws JMSException {
        setProperty(name, value);
    }

    @Override
    public void setObjectProperty(@Nullable String name, @Nullable Object value) throws JMSException {
        setProperty(name, value);
    }

    private void setProperty(@Nullable String name, @Nullable Object value) throws JMSException {
        properties.set(name, value);
        changed();
        if (PropertyNames.TYPE.equals(name)) {
            setJMSType(TypeConversions.toText(value));
        } else if (PropertyNames.CORRELATION_ID.equals(name)) {
            setJMSCorrelationID(TypeConversions.toText(value));
        }
        Optional<DestinationName> reply = PropertyNames.replyToOf(name, value);
        if (reply.isPresent()) {
            setJMSReplyTo(CorduroyDestination.of(reply.get()));
        }
    }

    /** Three names have a value without being set, as in Classic and Artemis. */
    private @Nullable Object property(@Nullable String name) {
        Object value = properties.get(name);
        if (value != null || name == null) {
            return value;
        }
        return switch (name) {
            case PropertyNames.GROUP_SEQ -> 0;
            case PropertyNames.TYPE -> getJMSType();
            case PropertyNames.CORRELATION_ID -> getJMSCorrelationID();
            default -> null;
        };
    }

    final void checkPropertiesWriteable() throws MessageNotWriteableException {
        properties.checkWriteable();
    }

    @Override
    public String toString() {
        return getClass().getSimpleName() + "[" + (messageId == null ? "not sent" : getJMSMessageID()) + "]";
    }
}
