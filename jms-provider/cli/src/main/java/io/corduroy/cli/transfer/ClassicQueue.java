package io.corduroy.cli.transfer;

import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.value.ErrorCode;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Session;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A queue or durable subscription on ActiveMQ Classic. */
final class ClassicQueue implements SourceQueue {
    /** Tells whether a subscription has messages, which no browser can. */
    interface Probe {
        boolean hasMessages() throws JMSException;
    }

    private interface Opener {
        MessageConsumer open() throws JMSException;
    }

    private final Connection connection;
    private final Session session;
    private final Opener opener;
    private final Probe probe;
    private @Nullable MessageConsumer consumer;

    ClassicQueue(Connection connection, String name) throws JMSException {
        if (name.chars().anyMatch(each -> "*>,?".indexOf(each) >= 0)) {
            throw new JMSException(
                    name + " is a pattern, a list or has options; name one queue, or use --all",
                    ErrorCode.INVALID_ARGUMENT.name());
        }
        this.connection = connection;
        session = connection.createSession(true, Session.SESSION_TRANSACTED);
        opener = () -> session.createConsumer(
                session.createQueue(name + "?consumer.exclusive=true&consumer.prefetchSize=100"));
        // A browser also ends if its connection fails. Opening a second one then throws.
        probe = () -> {
            boolean found = browse(name);
            return found || browse(name);
        };
    }

    /** The connection has the subscription's client ID. */
    ClassicQueue(Connection connection, Backlog subscription, Probe probe) throws JMSException {
        this.connection = connection;
        this.probe = probe;
        session = connection.createSession(true, Session.SESSION_TRANSACTED);
        opener = () -> subscribe(session, subscription);
    }

    /** With another topic, selector or noLocal than it has, Classic would delete the subscription's messages. */
    static MessageConsumer subscribe(Session session, Backlog subscription) throws JMSException {
        SubscriptionSpec spec = subscription.subscription().orElseThrow();
        String selector = subscription.selector().isEmpty() ? null : subscription.selector();
        return session.createDurableSubscriber(
                session.createTopic(subscription.own()), spec.name(), selector, spec.noLocal());
    }

    @Override
    public void requireReturned() {
        // An exclusive consumer receives nothing until the broker has taken back its predecessor's messages.
    }

    @Override
    public Optional<Received> receive(long timeoutMs) throws JMSException, IOException {
        if (consumer == null) {
            consumer = opener.open();
        }
        Message message = consumer.receive(timeoutMs);
        return message == null
                ? Optional.empty()
                : Optional.of(new Received(
                        JmsBridge.get(JmsBridge.get(message, "getMessageId"), "toProducerKey")
                                .toString(),
                        ClassicMessages.capture(message)));
    }

    @Override
    public void acknowledge() throws JMSException {
        session.commit();
    }

    @Override
    public boolean hasMessages() throws JMSException {
        return probe.hasMessages();
    }

    private boolean browse(String name) throws JMSException {
        try (QueueBrowser browser = session.createBrowser(session.createQueue(name))) {
            return browser.getEnumeration().hasMoreElements();
        }
    }

    @Override
    public void close() throws JMSException {
        connection.close();
    }
}
