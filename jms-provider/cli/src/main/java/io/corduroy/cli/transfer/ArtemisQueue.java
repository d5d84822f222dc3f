package io.corduroy.cli.transfer;

import static io.corduroy.cli.transfer.JmsBridge.call;
import static io.corduroy.cli.transfer.JmsBridge.get;

import io.corduroy.protocol.ErrorCode;
import io.corduroy.protocol.message.BodyType;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A queue on Artemis. */
final class ArtemisQueue implements SourceQueue {
    /** Unlike a rollback, closing a session in this mode does not use up delivery attempts. */
    private static final int INDIVIDUAL_ACKNOWLEDGE = 101;

    private static final byte MULTICAST = 0;

    private final Session session;
    private final Object coreSession;
    private final Queue queue;
    private final ArtemisDeliveryLimit redelivery;
    private final List<Object> unacknowledged = new ArrayList<>();
    private @Nullable MessageConsumer consumer;

    ArtemisQueue(Connection connection, String name, Optional<Integer> statedAttempts) throws JMSException {
        session = connection.createSession(false, INDIVIDUAL_ACKNOWLEDGE);
        coreSession = get(session, "getCoreSession");
        queue = session.createQueue(name);
        if (!(boolean) query("isExists")) {
            throw new JMSException("the source has no queue " + name, ErrorCode.DESTINATION_UNKNOWN.name());
        }
        if (Boolean.TRUE.equals(call(describe(), "isNonDestructive"))) {
            throw new JMSException(
                    "source queue " + name + " is non-destructive, so each run would copy its messages again; set"
                            + " non-destructive to false on the source first",
                    ErrorCode.INVALID_ARGUMENT.name());
        }
        if ((int) query("getConsumerCount") > 0) {
            throw new JMSException(
                    "source queue " + name + " has consumers; stop them, or wait until their connections time out",
                    ErrorCode.IN_USE.name());
        }
        redelivery = ArtemisDeliveryLimit.query(connection, query("getAddress").toString(), statedAttempts);
        redelivery.requireSpareAttempt(connection, queue);
    }

    private Object query(String getter) throws JMSException {
        return get(describe(), getter);
    }

    private Object describe() throws JMSException {
        return get(coreSession, "queueQuery", get(queue, "getSimpleAddress"));
    }

    /** Messages that wait for a redelivery delay are counted but cannot be browsed. */
    @Override
    public void requireReturned() throws JMSException {
        if (!redelivery.mayDelay) {
            return;
        }
        long hidden = (long) query("getMessageCount");
        try (QueueBrowser browser = session.createBrowser(queue)) {
            for (Enumeration<?> all = browser.getEnumeration(); hidden > 0 && all.hasMoreElements(); hidden--) {
                all.nextElement();
            }
        }
        if (hidden > 0) {
            throw new JMSException(
                    hidden
                            + " messages of the source are delayed, and later ones could overtake them; wait for its redelivery-delay, then add --ignore-delayed if only scheduled messages remain",
                    ErrorCode.IN_USE.name());
        }
    }

    @Override
    public Optional<Received> receive(long timeoutMs) throws JMSException, IOException {
        if (consumer == null) {
            consumer = session.createConsumer(queue);
        }
        Message message = consumer.receive(timeoutMs);
        if (message == null) {
            return Optional.empty();
        }
        Object core = get(message, "getCoreMessage");
        PortableMessage copy = MessageCapture.withoutBinaryBody(message);
        if (call(core, "getObjectProperty", "JMSCorrelationID") instanceof byte[] id) {
            copy.correlationId = id;
        }
        keepOrigin(copy);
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

    /** The original queue of a multicast address is a subscription, so such a message names its topic. */
    private static void keepOrigin(PortableMessage copy) {
        boolean multicast = copy.properties.get("_AMQ_ORIG_ROUTING_TYPE") instanceof Byte type && type == MULTICAST;
        if (copy.properties.get(multicast ? "_AMQ_ORIG_ADDRESS" : "_AMQ_ORIG_QUEUE") instanceof String name) {
            copy.setOriginalDestination(!multicast, name);
        }
    }

    /** The client reads the body into a field when it receives the message, and has no accessor for it. */
    private static byte[] serializedObject(Message message) throws JMSException {
        Object original = JmsBridge.unwrap(message);
        try {
            Field data = original.getClass().getDeclaredField("data");
            data.setAccessible(true);
            if (data.get(original) instanceof byte[] bytes) {
                return bytes;
            }
        } catch (ReflectiveOperationException e) {
            throw JmsBridge.failure(e);
        }
        throw new JMSException("cannot read the body of source message " + message.getJMSMessageID());
    }

    @Override
    public void acknowledge() throws JMSException {
        for (Object message : unacknowledged) {
            call(message, "individualAcknowledge");
        }
        call(coreSession, "commit");
        unacknowledged.clear();
    }

    @Override
    public boolean hasMessages() throws JMSException {
        return (long) query("getMessageCount") > 0;
    }
}
