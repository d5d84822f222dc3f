package io.corduroy.cli.transfer;

import io.corduroy.artemis.message.CoreNames;
import io.corduroy.client.engine.routing.ForeignSelector;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.Origin;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.message.EncodedMessage;
import io.corduroy.protocol.message.MessageEncoder;
import io.corduroy.selector.Selector;
import io.corduroy.selector.SelectorException;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Sends messages to Artemis or Classic in transactions that also record the {@linkplain ProgressQueue progress} of a job there. */
final class ForeignSender implements TargetQueue {
    /** The broker would act on these again: it would schedule the message, route it, or reject it as a duplicate. */
    private static final Pattern STALE = Pattern.compile(
            "_AMQ_(?!LVQ_NAME|ORIG_).*|__AMQ_CID|__HDR_.*|JMS_AMQP_ENCODED.*|AMQ_SCHEDULED_.*|scheduledJobId");

    /** What JMS has no API for. */
    interface Dialect {
        /** Creates the queue if necessary, and returns whether it has a message, also one that is in flight. */
        boolean openProgressQueue(String name) throws JMSException;

        void deleteQueue(String name) throws JMSException;

        void setProperty(Message message, String name, @Nullable Object value) throws JMSException;

        void setSerializedObject(Message message, byte[] bytes) throws JMSException;

        void setDueTime(Message message, long dueMs, long nowMs) throws JMSException;

        /** Lets the broker's own retry return a dead letter. */
        void setOrigin(Message message, DestinationName origin, Optional<SubscriptionAddress> subscription)
                throws JMSException;
    }

    interface Check {
        void run() throws JMSException;
    }

    /**
     * The way to one queue or subscription.
     *
     * @param properties those that lead a message past all selectors; empty if there are none
     * @param isOpen fails if the messages of a batch may not have arrived
     */
    record Route(Destination destination, Map<String, Object> properties, Check isOpen) {}

    private final ForeignBroker broker;
    private final Dialect dialect;
    private final Connection connection;
    private final ProgressQueue progress;
    private final MessageProducer producer;
    private final Route route;
    private final @Nullable Selector selector;
    private int batchMessages;
    private long batchBytes;

    private ForeignSender(
            ForeignBroker broker,
            Dialect dialect,
            Connection connection,
            String selectorText,
            Route route,
            String progressQueue)
            throws JMSException {
        this.route = route;
        this.broker = broker;
        this.dialect = dialect;
        this.connection = connection;
        try {
            selector = selectorText.isEmpty() || !route.properties().isEmpty()
                    ? null
                    : Selector.parse(ForeignSelector.translated(selectorText));
        } catch (SelectorException e) {
            throw new JMSException(
                    "cannot tell which messages its selector at the target takes: " + e.getMessage(), null, e);
        }
        progress = new ProgressQueue(connection, progressQueue, dialect.openProgressQueue(progressQueue));
        progress.commit(progress.value()); // a new message has all its delivery attempts
        producer = progress.session.createProducer(route.destination());
    }

    /** @param selector that of the subscription at the target */
    static TargetQueue open(ForeignBroker broker, Dialect dialect, String selector, Route route, String job)
            throws JMSException {
        String name = ProgressQueue.nameOf(job);
        return broker.connect(
                name, connection -> new ForeignSender(broker, dialect, connection, selector, route, name));
    }

    @Override
    public String progress() {
        return progress.value();
    }

    @Override
    public String progressQueue() {
        return progress.name;
    }

    @Override
    public void send(PortableMessage message) throws JMSException, IOException {
        EncodedMessage head = EncodedMessage.of(MessageEncoder.encode(MessageAssembly.head(message, true)));
        if (selector != null && !selector.matches(name -> valueOf(name, message, head))) {
            throw message.cannotConvert("the selector of the subscription at the target would discard it");
        }
        Message built = withBody(message);
        setHeaders(built, message);
        Map<String, @Nullable Object> properties = new LinkedHashMap<>();
        head.forEachProperty(properties::put);
        properties.keySet().removeIf(STALE.asMatchPredicate());
        properties.putAll(route.properties());
        for (var property : properties.entrySet()) {
            dialect.setProperty(built, property.getKey(), property.getValue());
        }
        if (head.groupId().isPresent()) {
            built.setStringProperty("JMSXGroupID", head.groupId().get());
        }
        if (head.groupSeq().isPresent()) {
            built.setIntProperty("JMSXGroupSeq", head.groupSeq().getAsInt());
        }
        if (properties.get(Origin.DESTINATION_PROPERTY) instanceof String origin) {
            dialect.setOrigin(
                    built,
                    CoreNames.ofReply(origin),
                    SubscriptionAddress.parse(String.valueOf(properties.get(SubscriptionAddress.PROPERTY))));
        }
        long nowMs = System.currentTimeMillis();
        if (message.delayedUntilMs > nowMs) {
            dialect.setDueTime(built, message.delayedUntilMs, nowMs);
        }
        producer.send(built, message.deliveryMode(), message.priority, message.timeToLiveMs(nowMs));
        batchMessages++;
        batchBytes += message.bytes.lengthBytes() + (message.text == null ? 0 : message.text.length());
    }

    /** The target gives a message a new ID and timestamp, so a selector on those matches nothing. */
    private static @Nullable Object valueOf(String name, PortableMessage message, EncodedMessage head) {
        return switch (name) {
            case "JMSDeliveryMode" -> message.persistent ? "PERSISTENT" : "NON_PERSISTENT";
            case "JMSPriority" -> message.priority;
            case "JMSCorrelationID" -> message.correlationId instanceof String id ? id : null;
            case "JMSType" -> message.type;
            case "JMSXGroupID", "JMSXGroupSeq" -> message.properties.get(name);
            default -> head.property(name);
        };
    }

    private void setHeaders(Message built, PortableMessage message) throws JMSException {
        if (message.correlationId instanceof byte[] id) {
            built.setJMSCorrelationIDAsBytes(id);
        } else if (message.correlationId instanceof String id) {
            built.setJMSCorrelationID(id);
        }
        if (message.type != null) {
            built.setJMSType(message.type);
        }
        if (message.replyTo != null) {
            built.setJMSReplyTo(broker.destination(message.replyTo.kind().isQueue(), message.replyTo.name()));
        }
    }

    private Message withBody(PortableMessage message) throws JMSException, IOException {
        Session session = progress.session;
        return switch (message.bodyType) {
            case NONE -> session.createMessage();
            case TEXT -> session.createTextMessage(message.text);
            case BYTES -> {
                BytesMessage bytes = session.createBytesMessage();
                bytes.writeBytes(message.bytes.open().readAllBytes());
                yield bytes;
            }
            case OBJECT -> {
                Message object = session.createObjectMessage();
                if (message.bytes.lengthBytes() > 0) {
                    dialect.setSerializedObject(object, message.bytes.open().readAllBytes());
                }
                yield object;
            }
            case MAP -> {
                MapMessage map = session.createMapMessage();
                for (var entry : message.map.entrySet()) {
                    map.setObject(entry.getKey(), entry.getValue());
                }
                yield map;
            }
            case STREAM -> {
                StreamMessage stream = session.createStreamMessage();
                for (Object value : message.stream) {
                    stream.writeObject(value);
                }
                yield stream;
            }
        };
    }

    @Override
    public boolean isFull() {
        return batchMessages >= ResumableSender.BATCH_MESSAGES || batchBytes >= ResumableSender.BATCH_BYTES;
    }

    @Override
    public void commit(String newProgress) throws JMSException {
        route.isOpen().run();
        progress.commit(newProgress);
        batchMessages = 0;
        batchBytes = 0;
    }

    @Override
    public void finish() throws JMSException {
        progress.session.commit(); // consumes the progress
        progress.session.close();
        dialect.deleteQueue(progress.name);
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
