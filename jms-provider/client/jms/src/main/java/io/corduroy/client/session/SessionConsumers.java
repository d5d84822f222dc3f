package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.engine.routing.ForeignSelector;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.routing.NameResolver;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.XASession;
import org.jspecify.annotations.Nullable;

/** Opens the consumers and browsers of a session. */
record SessionConsumers(
        CorduroySession session,
        CorduroyConnection connection,
        ConnectionCore core,
        SessionDeliveries deliveries,
        ClientOptions options,
        int sessionId) {

    /** Start with a small prefetch, because many consumers close after one message. */
    private static final int FIRST_BYTES = 128 << 10;

    CorduroyConsumer open(@Nullable Destination destination, SubscriptionSpec subscription, @Nullable String selector)
            throws JMSException {
        session.requireOpen();
        if (deliveries.loaded.listener() != null) {
            throw new IllegalStateException("a session with a message listener of its own receives what an application"
                    + " server loads into it, and nothing else; create the consumer on another session");
        }
        CorduroyDestination ours = connection.consumable(destination);
        return connection
                .names()
                .openConsumer(
                        ours, subscription, selector, target -> openOnce(connection.consumable(ours, target), target));
    }

    private CorduroyConsumer openOnce(CorduroyDestination ours, ConsumerTarget target) throws JMSException {
        if (session instanceof XASession) {
            NameResolver.requireSubscription(target, "an XA session");
        }
        ConsumerSpec spec = target.spec(
                        connection.nextConsumerId(), sessionId, options.prefetchBytes(), options.redelivery())
                .withFirstBytes(FIRST_BYTES);
        CorduroyConsumer consumer = new CorduroyConsumer(session, spec.consumerId(), ours, target);
        core.openConsumer(spec, consumer.queue);
        deliveries.add(consumer);
        return consumer;
    }

    CorduroyBrowser browse(CorduroyDestination given, @Nullable String selector, Mode mode) throws JMSException {
        ConsumerTarget target = connection.names().forBrowser(given, selector);
        CorduroyDestination of = NameResolver.destinationOf(target, given);
        session.find(of);
        // A final line break can end a comment.
        String text = target.selector().contains("--")
                ? target.selector()
                : target.selector().strip();
        CorduroyBrowser browser = new CorduroyBrowser(session, options, of, mode, text);
        browser.checkSelector();
        return browser;
    }

    /** An address has the stored name of its topic, so nothing is interpreted. */
    CorduroyBrowser browse(SubscriptionAddress subscription, String selector) {
        return new CorduroyBrowser(
                        session,
                        options,
                        CorduroyDestination.of(subscription.topicName()),
                        Mode.BROWSE,
                        ForeignSelector.translated(selector))
                .of(subscription);
    }
}
