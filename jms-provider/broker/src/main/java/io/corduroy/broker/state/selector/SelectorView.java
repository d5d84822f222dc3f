package io.corduroy.broker.state.selector;

import io.corduroy.broker.record.Feature;
import io.corduroy.broker.record.MessageRecord;
import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.protocol.destination.DestinationText;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.message.CoreMessageId;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MalformedMessageException;
import io.corduroy.protocol.message.PropertySearch;
import io.corduroy.selector.MessageView;
import io.corduroy.selector.Selector;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Presents a message record to selectors. An instance is reused for many messages. */
public final class SelectorView implements MessageView {
    /** Stands for the header fields that are not in the encoded message. */
    private static final int RECORD_FIELDS_BYTES = 32;

    private static final int KNOWN_VALUES = 8;

    private final EncodedMessage encoded = new EncodedMessage();
    private final MessageView encodedProperties = encoded::property;

    /** The first values that selectors have read of the current message, which many selectors usually share. */
    private final String[] knownNames = new String[KNOWN_VALUES];

    private final @Nullable Object[] knownValues = new Object[KNOWN_VALUES];
    private int knownCount;

    private @Nullable MessageRecord message;
    private long logId;
    private int encodedHeaderBytes;
    private Origin origin = Origin.HERE;
    private boolean showsCorrelationBytes = true;
    private boolean showsForeignIds = true;
    private boolean showsCoreIds = true;

    public SelectorView() {}

    /** For a view whose verdicts are replicated state: it shows only what every node of that level sees. */
    public SelectorView atLevel(int level) {
        showsCorrelationBytes = Feature.CORRELATION_BYTES.isAt(level);
        showsForeignIds = Feature.FOREIGN_IDS.isAt(level);
        showsCoreIds = Feature.CORE_MESSAGE_IDS.isAt(level);
        return this;
    }

    /**
     * Moves the view to a message.
     *
     * @param newMessage as read; valid as long as its bytes are
     * @param newLogId of the partition, part of the JMSMessageID
     */
    public SelectorView of(MessageRecord newMessage, long newLogId) {
        message = newMessage;
        logId = newLogId;
        encodedHeaderBytes = -1;
        knownCount = 0;
        origin = Origin.HERE;
        encoded.wrap(newMessage.message());
        return this;
    }

    /** Sets the origin of the current message. */
    public SelectorView movedFrom(Origin newOrigin) {
        origin = newOrigin.reason().equals(Origin.WILDCARD) ? Origin.HERE : newOrigin;
        knownCount = 0;
        return this;
    }

    /** The size of what a selector can see of the message; see {@link Selector#cost}. */
    public int headerBytes() {
        if (encodedHeaderBytes < 0) {
            encodedHeaderBytes = encoded.headerBytes();
        }
        return RECORD_FIELDS_BYTES + origin.destination().length() + encodedHeaderBytes;
    }

    /** The values that a selector names, decoded in one pass, so that each look-up takes constant time. */
    public MessageView decodedFor(Selector selector) {
        return decoded(selector, encoded.properties(selector.identifiers()));
    }

    /** This view, or a quicker one if many identifiers are going to be read. */
    public MessageView reading(Set<String> identifiers, Tuning tuning) {
        if (identifiers.size() <= tuning.get(Threshold.FEW_IDENTIFIERS)) {
            return this;
        }
        MessageView properties = encoded.properties(identifiers)::get;
        return identifier -> value(identifier, properties);
    }

    /** Searches about {@code maxBytes} more for a selector's properties; returns whether the search has ended. */
    boolean search(PropertySearch search, int maxBytes) {
        return encoded.search(search, maxBytes);
    }

    /** As {@link #decodedFor(Selector)}, after such a search. */
    MessageView decodedFor(Selector selector, PropertySearch search) {
        return decoded(selector, encoded.properties(search));
    }

    private MessageView decoded(Selector selector, Map<String, @Nullable Object> properties) {
        Map<String, @Nullable Object> values = new HashMap<>();
        selector.identifiers().forEach(identifier -> values.put(identifier, value(identifier, properties::get)));
        return values::get;
    }

    @Override
    public @Nullable Object value(String identifier) {
        for (int i = 0; i < knownCount; i++) {
            if (knownNames[i].equals(identifier)) {
                return knownValues[i];
            }
        }
        Object value = value(identifier, encodedProperties);
        if (knownCount < KNOWN_VALUES) {
            knownNames[knownCount] = identifier;
            knownValues[knownCount++] = value;
        }
        return value;
    }

    private @Nullable Object value(String identifier, MessageView properties) {
        MessageRecord record = message;
        if (record == null) {
            throw new IllegalStateException("no message is selected");
        }
        try {
            return switch (identifier) {
                case "JMSDeliveryMode" -> record.persistent() ? "PERSISTENT" : "NON_PERSISTENT";
                case "JMSPriority" -> record.priority();
                case "JMSTimestamp" -> record.timestampMs();
                case "JMSExpiration" -> record.expirationMs();
                case "JMSMessageID" -> idOf(record);
                case CORE_MESSAGE_ID -> showsCoreIds ? CoreMessageId.textOf(idOf(record)) : idOf(record);
                case "JMSCorrelationID" -> correlationId();
                case "JMSReplyTo" ->
                    encoded.replyTo().map(DestinationText::format).orElse(null);
                case "JMSType" -> encoded.type().orElse(null);
                case "JMSXGroupID" -> encoded.groupId().orElse(null);
                case "JMSXGroupSeq" -> groupSequence();
                case Origin.DESTINATION_PROPERTY, Origin.REASON_PROPERTY ->
                    origin.isElsewhere() ? originValue(identifier) : properties.value(identifier);
                default -> properties.value(identifier);
            };
        } catch (MalformedMessageException e) {
            return null; // a malformed message has no values; its consumer gets the error
        }
    }

    private String idOf(MessageRecord record) {
        return record.senderId()
                .filter(id -> showsForeignIds)
                .orElseGet(() -> record.identity(logId).toString());
    }

    /** The text that {@code getJMSCorrelationID} returns. */
    private @Nullable String correlationId() {
        String text = encoded.correlationId().orElse(null);
        if (text != null || !showsCorrelationBytes) {
            return text;
        }
        return encoded.correlationIdBytes()
                .map(id -> new String(id, StandardCharsets.UTF_8))
                .orElse(null);
    }

    private @Nullable Object originValue(String identifier) {
        String value = identifier.equals(Origin.REASON_PROPERTY) ? origin.reason() : origin.destination();
        return value.isEmpty() ? null : value;
    }

    private @Nullable Object groupSequence() {
        OptionalInt sequence = encoded.groupSeq();
        return sequence.isPresent() ? sequence.getAsInt() : null;
    }
}
