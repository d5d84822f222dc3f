package io.corduroy.cli.transfer;

import static io.corduroy.cli.transfer.JmsBridge.call;
import static io.corduroy.cli.transfer.JmsBridge.get;

import io.corduroy.artemis.message.CoreMessageConverter;
import io.corduroy.artemis.message.CoreNames;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.message.BodyType;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A queue on Artemis. */
final class ArtemisQueue implements SourceQueue {
    /** Unlike a rollback, closing a session in this mode does not use up delivery attempts. */
    private static final int INDIVIDUAL_ACKNOWLEDGE = 101;

    private static final byte MULTICAST = 0;
    private static final Set<String> HEADERS = Set.of("JMSCorrelationID", "JMSType");

    private final Connection connection;
    private final DueTimes dueTimes;
    private final String coreName;
    private final Map<String, String> subscriptions;

    /** Whether a new message can push out another, as in a ring or a last-value queue. */
    private final boolean evicts;

    /** The scheduled messages that are not released yet, earliest first. */
    private final Deque<Long> scheduled;

    private final Session session;
    private final Object coreSession;
    private final Queue queue;
    private final ArtemisDeliveryLimit redelivery;
    private final List<Object> unacknowledged = new ArrayList<>();
    private @Nullable MessageConsumer consumer;

    /** Scheduled messages, and those in a redelivery delay, are counted but cannot be browsed. */
    private long hidden;

    /**
     * @param statedAttempts the max-delivery-attempts to assume if the broker does not report it
     * @param hasChosenTarget whether an existing queue or subscription gets the messages
     * @param subscriptions what Corduroy calls the subscriptions that a dead letter may name, by the name of their queue
     */
    ArtemisQueue(
            Connection connection,
            String name,
            Optional<Integer> statedAttempts,
            boolean hasChosenTarget,
            DueTimes dueTimes,
            Map<String, String> subscriptions)
            throws JMSException {
        this.connection = connection;
        this.dueTimes = dueTimes;
        this.subscriptions = subscriptions;
        coreName = CoreNames.queueOf(name);
        scheduled = new ArrayDeque<>(dueTimes.scheduledIn(coreName));
        session = connection.createSession(false, INDIVIDUAL_ACKNOWLEDGE);
        coreSession = get(session, "getCoreSession");
        queue = session.createQueue(name);
        if (!(boolean) query("isExists")) {
            throw new JMSException("the source has no queue " + name, ErrorCode.DESTINATION_UNKNOWN.name());
        }
        if (!hasChosenTarget
                && String.valueOf(call(describe(), "getRoutingType")).equals("MULTICAST")) {
            throw new JMSException(
                    name + " is a subscription of " + query("getAddress") + "; move it with --all, or name an existing"
                            + " queue or subscription with --to",
                    ErrorCode.INVALID_ARGUMENT.name());
        }
        if (Boolean.TRUE.equals(call(describe(), "isNonDestructive"))) {
            throw new JMSException(
                    "source queue " + name + " is non-destructive, so each run would copy its messages again; set"
                            + " non-destructive to false on the source first",
                    ErrorCode.INVALID_ARGUMENT.name());
        }
        if (Boolean.TRUE.equals(call(describe(), "isPurgeOnNoConsumers"))) {
            throw new JMSException(
                    "source queue " + name
                            + " would lose its messages in an interruption; set purge-on-no-consumers to false on the source first",
                    ErrorCode.INVALID_ARGUMENT.name());
        }
        if ((int) query("getConsumerCount") > 0) {
            throw new JMSException(
                    "source queue " + name + " has consumers; stop them, or wait until their connections time out",
                    ErrorCode.IN_USE.name());
        }
        evicts = Boolean.TRUE.equals(call(describe(), "isLastValue"))
                || call(describe(), "getLastValueKey") != null
                || (call(describe(), "getRingSize") instanceof Long size && size >= 0);
        redelivery = ArtemisDeliveryLimit.query(connection, query("getAddress").toString(), statedAttempts);
        if (redelivery.isLimited() || redelivery.mayDelay) {
            survey();
        }
    }

    private Object query(String getter) throws JMSException {
        return get(describe(), getter);
    }

    private Object describe() throws JMSException {
        return get(coreSession, "queueQuery", get(queue, "getSimpleAddress"));
    }

    /** Looks at every message: one that has failed before can be anywhere in the queue. */
    private void survey() throws JMSException {
        redelivery.requireSpareAttempt(0);
        hidden = (long) query("getMessageCount") - scheduled.size();
        Object browser = get(coreSession, "createConsumer", get(queue, "getSimpleAddress"), true);
        for (; hidden > 0; hidden--) {
            Object message = call(browser, "receiveImmediate");
            if (message == null) {
                break;
            }
            redelivery.requireSpareAttempt((int) get(message, "getDeliveryCount"));
        }
        call(browser, "close");
    }

    @Override
    public void requireSurveyed() throws JMSException {
        if (hidden > 0 && redelivery.mayDelay && redelivery.isLimited()) {
            throw new JMSException(
                    hidden + " messages of the source are delayed, and may be on their last delivery attempt; "
                            + redelivery.remedy() + ", or add --ignore-delayed if they are only scheduled",
                    ErrorCode.IN_USE.name());
        }
    }

    @Override
    public void requireReturned() throws JMSException {
        if (hidden > 0 && redelivery.mayDelay) {
            throw new JMSException(
                    hidden
                            + " messages of the source are delayed, and later ones could overtake them; wait for its redelivery-delay, then add --ignore-delayed if only scheduled messages remain",
                    ErrorCode.IN_USE.name());
        }
    }

    @Override
    public Optional<Received> receive(long timeoutMs) throws JMSException, IOException {
        if (consumer == null) {
            release(evicts ? 0 : scheduled.size());
            consumer = session.createConsumer(queue);
        }
        Message message = null;
        if (!scheduled.isEmpty() && unacknowledged.isEmpty()) {
            message = consumer.receiveNoWait();
            release(message == null ? 1 : 0); // alone in the queue, it pushes out nothing
        }
        message = message == null ? consumer.receive(timeoutMs) : message;
        if (message == null) {
            return Optional.empty();
        }
        Object core = get(message, "getCoreMessage");
        PortableMessage copy = MessageCapture.withoutBinaryBody(message);
        if (call(core, "getObjectProperty", "JMSCorrelationID") instanceof byte[] id) {
            copy.correlationId = id;
        }
        keepHiddenProperties(message, core, copy);
        keepOrigin(copy);
        keepSendersId(copy);
        copy.topic = String.valueOf(call(core, "getAddress"));
        copy.delayedUntilMs = dueTimes.dueMsOf((long) get(core, "getMessageID"));
        requireWholeBody(message, core, copy);
        if (copy.bodyType == BodyType.OBJECT && (int) get(core, "getBodySize") > 0) {
            copy.bytes.write(serializedObject(message));
        } else if (copy.bodyType == BodyType.BYTES
                || (copy.bodyType == BodyType.NONE && (int) get(core, "getBodySize") > 0)) {
            copy.bodyType = BodyType.BYTES; // the core API can send a body without a type
            call(core, "saveToOutputStream", copy.bytes);
        }
        unacknowledged.add(core);
        // JMSMessageID alone is optional, and copies of a message share it.
        return Optional.of(new Received(get(core, "getMessageID") + "/" + copy.timestampMs, copy));
    }

    /** Releases the earliest scheduled messages. The last of them goes first, because Artemis puts each at the head of the queue. */
    private void release(int count) throws JMSException {
        List<Long> ids = Stream.generate(scheduled::remove).limit(count).toList();
        if (!ids.isEmpty()) {
            try (ArtemisManagement management = new ArtemisManagement(connection)) {
                for (int i = ids.size() - 1; i >= 0; i--) {
                    management.call("queue." + coreName, "deliverScheduledMessage", ids.get(i));
                }
            }
        }
    }

    /** Artemis gives a message from AMQP or OpenWire an ID of its own when a Core client reads it, and keeps the sender's in a property. */
    private static void keepSendersId(PortableMessage copy) {
        for (String name : List.of("NATIVE_MESSAGE_ID", "__HDR_MESSAGE_ID")) {
            if (copy.properties.get(name) instanceof String id) {
                copy.messageId = id;
            }
        }
    }

    /** The JMS API shows no reply address without a prefix, and no property whose name begins with JMS. */
    private static void keepHiddenProperties(Message message, Object core, PortableMessage copy)
            throws JMSException, IOException {
        for (Object key : List.copyOf((Set<?>) get(core, "getPropertyNames"))) {
            String name = key.toString();
            if (!name.startsWith("JMS") || copy.properties.containsKey(name) || HEADERS.contains(name)) {
                continue;
            }
            Object value = message.getObjectProperty(name);
            if (!name.equals(CoreMessageConverter.REPLY_TO)) {
                copy.properties.put(name, value);
            } else if (value != null) {
                try {
                    copy.replyTo = CoreNames.ofReply(value.toString());
                } catch (IllegalArgumentException e) {
                    throw copy.cannotConvert("its reply address is invalid: " + e.getMessage());
                }
            }
        }
    }

    /** A program on the Core API can write any bytes under any type, and JMS reads only as many as that type has. */
    private static void requireWholeBody(Message message, Object core, PortableMessage copy)
            throws JMSException, IOException {
        if (copy.bodyType == BodyType.NONE || copy.bodyType == BodyType.BYTES) {
            return;
        }
        if (message instanceof StreamMessage stream) { // an incomplete last value looks like the end
            stream.reset();
            for (int i = 0; i < copy.stream.size(); i++) {
                stream.readObject();
            }
        }
        if ((int) get(get(core, "getBodyBuffer"), "readableBytes") > 0) {
            throw copy.cannotConvert("its body was written with the Core API, and is not in the form of a JMS "
                    + copy.bodyType.name().toLowerCase(Locale.ROOT) + " message");
        }
    }

    /** The original queue of a multicast address is a subscription, so such a message names its topic too. */
    private void keepOrigin(PortableMessage copy) {
        boolean multicast = copy.properties.get("_AMQ_ORIG_ROUTING_TYPE") instanceof Byte type && type == MULTICAST;
        if (copy.properties.get(multicast ? "_AMQ_ORIG_ADDRESS" : "_AMQ_ORIG_QUEUE") instanceof String name) {
            copy.setOriginalDestination(!multicast, name);
            if (multicast && copy.properties.get("_AMQ_ORIG_QUEUE") instanceof String queue) {
                SubscriptionSpec spec = ArtemisSide.subscriptionOf(queue, true, false);
                copy.properties.put(
                        SubscriptionAddress.PROPERTY,
                        subscriptions.getOrDefault(
                                queue, new SubscriptionAddress(name, spec.clientId(), spec.name()).toString()));
            }
        }
    }

    /** The client reads the body into a field when it receives the message, and has no accessor for it. */
    private static byte[] serializedObject(Message message) throws JMSException {
        if (JmsBridge.read(message, "data") instanceof byte[] bytes) {
            return bytes;
        }
        throw new JMSException("cannot read the body of source message " + message.getJMSMessageID());
    }

    @Override
    public void acknowledge() throws JMSException {
        for (Object message : unacknowledged) {
            call(message, "acknowledge"); // the client sends one packet for many
        }
        call(coreSession, "commit");
        unacknowledged.clear();
    }

    @Override
    public boolean hasMessages() throws JMSException {
        return (long) query("getMessageCount") > 0;
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
