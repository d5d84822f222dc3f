package io.corduroy.cli.transfer;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.value.Times;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Message;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A message that belongs to no provider. Closing it releases its body. */
public final class PortableMessage implements Closeable {
    @Nullable
    String messageId;

    long timestampMs;
    long expirationMs;
    long deliveryTimeMs;
    int priority = Message.DEFAULT_PRIORITY;
    boolean persistent = true;

    /** An import delays it until then. */
    long delayedUntilMs;

    /** The key and headers of a Kafka record that JMS cannot express. */
    byte @Nullable [] kafka;

    /** A string or a byte array. */
    @Nullable
    Object correlationId;

    @Nullable
    String type;

    @Nullable
    DestinationName replyTo;

    /** The topic that it was published to, if the source tells it. */
    @Nullable
    String topic;

    final Map<String, @Nullable Object> properties = new LinkedHashMap<>();

    /** Selects which of the following fields holds the body. */
    BodyType bodyType = BodyType.NONE;

    @Nullable
    String text;

    final BodySpool bytes = new BodySpool();
    final Map<String, @Nullable Object> map = new LinkedHashMap<>();
    final List<@Nullable Object> stream = new ArrayList<>();

    PortableMessage() {}

    int deliveryMode() {
        return persistent ? DeliveryMode.PERSISTENT : DeliveryMode.NON_PERSISTENT;
    }

    /** What is left of its time to live, and at least 1; 0 if it never expires. */
    long timeToLiveMs(long nowMs) {
        return expirationMs == 0 ? 0 : Math.max(1, Times.until(nowMs, expirationMs));
    }

    /** Records where a dead letter came from, so that {@code message retry} can return it. */
    void setOriginalDestination(boolean queue, String name) {
        DestinationName.Kind kind = queue ? DestinationName.Kind.QUEUE : DestinationName.Kind.TOPIC;
        properties.put(Origin.DESTINATION_PROPERTY, Origin.textOf(new DestinationName(kind, name)));
    }

    /** Writes its topic into a property, from which a wildcard subscriber gets it as the JMSDestination. */
    public void keepTopic() {
        if (topic != null) {
            setOriginalDestination(false, topic);
        }
    }

    /** The failure of a migration at this message, which stays at the source. */
    IOException cannotConvert(String why) {
        return new IOException("cannot convert source message "
                + Objects.requireNonNullElse(messageId, "of " + Instant.ofEpochMilli(timestampMs)) + ": " + why
                + "; consume it at the source, or move it to another queue");
    }

    @Override
    public void close() throws IOException {
        bytes.discard();
    }
}
