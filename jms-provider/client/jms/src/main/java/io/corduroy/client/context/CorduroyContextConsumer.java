package io.corduroy.client.context;

import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.error.RuntimeExceptions;
import io.corduroy.client.session.CorduroyConsumer;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.MessageListener;
import org.jspecify.annotations.Nullable;

/** A consumer of the simplified API. */
final class CorduroyContextConsumer implements JMSConsumer {

    private final CorduroyConsumer consumer;

    CorduroyContextConsumer(MessageConsumer consumer) {
        this.consumer = (CorduroyConsumer) consumer;
    }

    @Override
    public @Nullable String getMessageSelector() {
        return RuntimeExceptions.<String>find(consumer::getMessageSelector);
    }

    @Override
    public @Nullable MessageListener getMessageListener() {
        return RuntimeExceptions.<MessageListener>find(consumer::getMessageListener);
    }

    @Override
    public void setMessageListener(@Nullable MessageListener listener) {
        RuntimeExceptions.run(() -> consumer.setMessageListener(listener));
    }

    @Override
    public @Nullable Message receive() {
        return RuntimeExceptions.<Message>find(consumer::receive);
    }

    @Override
    public @Nullable Message receive(long timeoutMs) {
        return RuntimeExceptions.<Message>find(() -> consumer.receive(timeoutMs));
    }

    @Override
    public @Nullable Message receiveNoWait() {
        return RuntimeExceptions.<Message>find(consumer::receiveNoWait);
    }

    @Override
    public void close() {
        RuntimeExceptions.run(consumer::close);
    }

    @Override
    public <T> @Nullable T receiveBody(Class<T> type) {
        return bodyWithin(0, type);
    }

    @Override
    public <T> @Nullable T receiveBody(Class<T> type, long timeoutMs) {
        return bodyWithin(timeoutMs, type);
    }

    @Override
    public <T> @Nullable T receiveBodyNoWait(Class<T> type) {
        return bodyWithin(-1, type);
    }

    /** Without automatic acknowledgment, a message counts as received even if its body has another type (8.6). */
    private <T> @Nullable T bodyWithin(long timeoutMs, Class<T> type) {
        try {
            Message message = consumer.receiveIf(timeoutMs, received -> hasBodyOf(received, type));
            if (message == null) {
                return null;
            }
            T body = message.getBody(type);
            if (body == null) {
                throw new MessageFormatRuntimeException("the message has no body of " + type.getName());
            }
            return body;
        } catch (JMSException e) {
            throw RuntimeExceptions.of(e);
        }
    }

    /** Avoids {@code isBodyAssignableTo}, which hides the reason, such as a class that is not on the allow-list. */
    private static boolean hasBodyOf(Message message, Class<?> type) throws JMSException {
        try {
            return message.getBody(type) != null;
        } catch (MessageFormatException e) {
            throw JmsExceptions.withCause(
                    new MessageFormatException("the message was not consumed: " + e.getMessage()), e);
        }
    }
}
