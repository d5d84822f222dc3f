package io.corduroy.client.message;

import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageFields;
import io.corduroy.protocol.message.SenderProperties;
import io.corduroy.protocol.stream.Streams;
import jakarta.jms.JMSException;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageNotWriteableException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The properties of one message. Those of a received message stay encoded until they or their names are asked for, and
 * they are read-only until cleared (Jakarta Messaging 3.1, 3.5.3 and 3.10).
 */
final class MessageProperties {
    private static final List<String> TRANSACTION = List.of(SenderProperties.PRODUCER_TXID);
    private static final List<String> TRANSACTION_AND_USER =
            List.of(SenderProperties.PRODUCER_TXID, SenderProperties.USER_ID);

    private Map<String, @Nullable Object> values = Map.of(); // replaced at the first change: most messages are read
    private @Nullable EncodedMessage received;
    /** All received ones, once their names were asked for. A search for each would take quadratic time. */
    private @Nullable Map<String, @Nullable Object> decoded;

    private int deliveryCount;
    private int streamPartition;
    private long streamOffset = -1; // negative unless it was received from a stream
    private Origin origin = Origin.HERE;
    private Map<String, Object> delivery = Map.of(); // set by the provider on receive, except the count
    private Map<String, String> sender = Map.of(); // set by the provider on send
    private List<String> withheld = List.of(); // the send did not pass on an earlier value of these
    private boolean strictNames = true;

    void setStrictNames(boolean strict) {
        strictNames = strict;
    }

    void receive(EncodedMessage message) {
        received = message;
        decoded = null;
    }

    /**
     * Sets the delivery properties that the broker reports.
     *
     * @param count JMSXDeliveryCount; 0 for a message that has not been delivered
     */
    void setDelivery(int count, Origin from) {
        deliveryCount = count;
        origin = from;
        streamOffset = -1;
    }

    void setStreamPosition(int partition, long offset) {
        streamPartition = partition;
        streamOffset = offset;
    }

    /** Sets the properties that describe the delivery to the application. */
    void setDeliveryValues(Map<String, Object> values) {
        delivery = values;
    }

    /**
     * Sets the provider's sender properties, which replace those that were received or set by the application.
     *
     * @param userIdVerified whether the server accepts no JMSXUserID but the provider's
     * @return whether the encoding changes
     */
    boolean setSender(Map<String, String> newSender, boolean userIdVerified) {
        if (userIdVerified
                && values.get(SenderProperties.USER_ID) != null
                && !newSender.containsKey(SenderProperties.USER_ID)) {
            VendorProperties.warnOnce("the application's JMSXUserID is not sent, because this server accepts only the"
                    + " authenticated user; set jmsxProperties=JMSXUserID, or use another property");
        }
        List<String> newWithheld = userIdVerified ? TRANSACTION_AND_USER : TRANSACTION;
        boolean changes = !sender.equals(newSender)
                || (withheld.size() != newWithheld.size()
                        && (isStored(SenderProperties.USER_ID) || isStored(SenderProperties.PRODUCER_TXID)));
        sender = newSender;
        withheld = newWithheld;
        return changes;
    }

    private boolean isStored(String name) {
        return received == null ? values.containsKey(name) : received.hasProperty(name);
    }

    void clear() {
        received = null;
        decoded = null;
        sender = Map.of();
        withheld = List.of();
        delivery = Map.of();
        deliveryCount = 0;
        streamOffset = -1;
        origin = Origin.HERE;
        values = Map.of();
    }

    boolean areSetHere() {
        return received == null && !values.isEmpty();
    }

    @Nullable
    Object get(@Nullable String name) {
        if (name == null) {
            return null;
        }
        if (name.equals(PropertyNames.DELIVERY_COUNT)) {
            return deliveryCount > 0 ? deliveryCount : null;
        }
        if (streamOffset >= 0 && name.equals(Streams.OFFSET_PROPERTY)) {
            return streamOffset;
        }
        if (streamOffset >= 0 && name.equals(Streams.PARTITION_PROPERTY)) {
            return streamPartition;
        }
        if (delivery.containsKey(name)) {
            return delivery.get(name);
        }
        if (isReplacedOnSend(name)) {
            return sender.get(name);
        }
        if (received == null) {
            return values.get(name);
        }
        if (origin.isElsewhere() && PropertyNames.isOrigin(name)) {
            return originValue(name);
        }
        return switch (name) {
            case PropertyNames.GROUP_ID -> received.groupId().orElse(null);
            case PropertyNames.GROUP_SEQ ->
                received.groupSeq().isPresent() ? received.groupSeq().getAsInt() : null;
            case VendorProperties.SCHEDULED_DELAY -> null; // an older client has sent it along
            default -> {
                Object value = decoded == null ? received.property(name) : decoded.get(name);
                if (value == null) {
                    VendorProperties.PROCESS.onMissing(name);
                }
                yield value;
            }
        };
    }

    /** Empty if there is none. */
    String groupId() {
        return received != null
                ? received.groupId().orElse("")
                : values.get(PropertyNames.GROUP_ID) instanceof String id ? id : artemisGroupId();
    }

    private String artemisGroupId() {
        return Objects.toString(values.get(PropertyNames.ARTEMIS_GROUP_ID), "");
    }

    boolean contains(@Nullable String name) {
        if (name == null) {
            return false;
        }
        return get(name) != null || (applies(name) && isStored(name));
    }

    private boolean isReplacedOnSend(String name) {
        return sender.containsKey(name) || withheld.contains(name);
    }

    /** Whether the value that was received or set by the application applies. */
    private boolean applies(String name) {
        return !isReplacedOnSend(name) && (received == null || !name.equals(VendorProperties.SCHEDULED_DELAY));
    }

    /** The names, without those of header fields; JMSXDeliveryCount is a property (3.5.11). */
    List<String> names() {
        List<String> names = new ArrayList<>(values.keySet());
        if (received != null) {
            decoded = decoded == null ? received.properties() : decoded;
            names.addAll(decoded.keySet());
            received.groupId().ifPresent(id -> names.add(PropertyNames.GROUP_ID));
            received.groupSeq().ifPresent(sequence -> names.add(PropertyNames.GROUP_SEQ));
        }
        names.removeIf(name -> !applies(name) || delivery.containsKey(name));
        names.addAll(sender.keySet());
        names.addAll(delivery.keySet());
        if (streamOffset >= 0) {
            names.removeAll(PropertyNames.STREAM_POSITION);
            names.addAll(PropertyNames.STREAM_POSITION);
        }
        if (deliveryCount > 0) {
            names.add(PropertyNames.DELIVERY_COUNT);
        }
        if (received != null && origin.isElsewhere()) {
            PropertyNames.ORIGIN.forEach(name -> {
                names.remove(name); // of an earlier move, copied by an application
                if (originValue(name) != null) {
                    names.add(name);
                }
            });
        }
        return names;
    }

    private @Nullable String originValue(String name) {
        String value = name.equals(Origin.REASON_PROPERTY) ? origin.reason() : origin.destination();
        return value.isEmpty() ? null : value;
    }

    void set(@Nullable String newName, @Nullable Object value) throws JMSException {
        checkWriteable();
        String name = PropertyNames.check(newName, strictNames);
        if (value != null && !TypeConversions.isPropertyValue(value)) {
            throw new MessageFormatException("property \"" + name + "\" cannot have a value of "
                    + value.getClass().getName()
                    + "; allowed are Boolean, Byte, Short, Character, Integer, Long, Float, Double and String");
        }
        if (PropertyNames.isSetByProvider(name)) {
            return; // copied from a received message; the next send and delivery set their own values
        }
        if (PropertyNames.replyToOf(name, value).isEmpty()) {
            VendorProperties.PROCESS.onSet(name);
        }
        if (values.isEmpty()) {
            values = new LinkedHashMap<>();
        }
        values.put(name, value == null ? null : converted(name, value));
    }

    void checkWriteable() throws MessageNotWriteableException {
        if (received != null) {
            throw new MessageNotWriteableException(
                    "the properties of a received message are read-only; call clearProperties() first");
        }
    }

    /** The group properties have fixed types (3.5.9). Classic and Artemis convert other values. */
    private static Object converted(String name, Object value) throws MessageFormatException {
        if (name.equals(PropertyNames.GROUP_SEQ)) {
            return value instanceof Long number && number == number.intValue()
                    ? number.intValue()
                    : TypeConversions.toInt(value);
        }
        return name.equals(PropertyNames.GROUP_ID) ? value.toString() : value;
    }

    void writeTo(MessageFields fields) {
        if (received == null && values.isEmpty() && sender.isEmpty()) {
            return;
        }
        if (received != null) {
            received.forEachProperty((name, value) -> {
                if (applies(name)) {
                    fields.property(name, value);
                }
            });
            sender.forEach(fields::property);
            received.groupId().ifPresent(fields::groupId);
            received.groupSeq().ifPresent(fields::groupSeq);
            return;
        }
        if (values.get(PropertyNames.GROUP_ID) == null && !artemisGroupId().isEmpty()) {
            fields.groupId(artemisGroupId());
        }
        values.forEach((name, value) -> {
            if (name.equals(PropertyNames.GROUP_ID)) {
                if (value != null) {
                    fields.groupId((String) value);
                }
            } else if (name.equals(PropertyNames.GROUP_SEQ)) {
                if (value != null) {
                    fields.groupSeq((Integer) value);
                }
            } else if (applies(name) && !VendorProperties.SCHEDULE.contains(name)) {
                // The encoding has no char properties.
                fields.property(name, value instanceof Character ? value.toString() : value);
            }
        });
        sender.forEach(fields::property);
    }
}
