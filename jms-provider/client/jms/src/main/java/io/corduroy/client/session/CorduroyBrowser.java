package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.CorduroyQueue;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.Delivery;
import io.corduroy.client.engine.Failure;
import io.corduroy.client.error.JmsExceptions;
import io.corduroy.client.error.RuntimeExceptions;
import io.corduroy.client.large.BodyDownload;
import io.corduroy.client.link.BrokerWait;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.message.BrowsedMessages;
import io.corduroy.client.receive.ConsumerQueue;
import io.corduroy.protocol.consumer.ConsumerOptions;
import io.corduroy.protocol.destination.SubscriptionAddress;
import io.corduroy.protocol.destination.SubscriptionSpec;
import io.corduroy.protocol.frame.ClientFrame.OpenConsumer.Mode;
import io.corduroy.protocol.value.MessageAddress;
import jakarta.jms.IllegalStateException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A queue browser. Each enumeration is a separate pass over the messages present when it begins. For
 * {@code AdminConnection} it also browses the retained messages of a queue or topic, and durable subscriptions.
 */
final class CorduroyBrowser implements QueueBrowser {

    private final CorduroySession session;
    private final ConnectionCore core;
    private final ClientOptions options;
    private final CorduroyDestination destination;
    private final Mode mode;
    private final String selector;
    private final List<BrowseEnumeration> looks = new ArrayList<>();
    private ConsumerOptions shown = ConsumerOptions.NONE;
    private boolean closed;

    CorduroyBrowser(
            CorduroySession session,
            ClientOptions options,
            CorduroyDestination destination,
            Mode mode,
            String selector) {
        this.session = session;
        this.core = session.core();
        this.options = options;
        this.destination = destination;
        this.mode = mode;
        this.selector = selector;
    }

    /** From now on it shows only the delayed messages. */
    CorduroyBrowser ofDelayed() {
        shown = shown.withBrowsesDelayed();
        return this;
    }

    /** From now on it shows the messages of one of the topic's durable subscriptions. */
    CorduroyBrowser of(SubscriptionAddress subscription) {
        shown = shown.withBrowsedSubscription(subscription);
        return this;
    }

    /** Opens and closes an enumeration, so that an invalid selector fails when the browser is created. */
    void checkSelector() throws JMSException {
        if (!selector.isEmpty()) {
            openEnumeration().end();
        }
    }

    @Override
    public Queue getQueue() throws JMSException {
        session.core().status().requireAlive(); // both getters work when closed, as in Classic and Artemis
        if (destination instanceof CorduroyQueue queue) {
            return queue;
        }
        throw new IllegalStateException(destination + " is not a queue");
    }

    @Override
    public @Nullable String getMessageSelector() throws JMSException {
        session.core().status().requireAlive();
        return selector.isEmpty() ? null : selector;
    }

    @Override
    public Enumeration<Message> getEnumeration() throws JMSException {
        requireOpen();
        BrowseEnumeration look = openEnumeration();
        looks.removeIf(each -> each.ended);
        looks.add(look);
        return look;
    }

    @Override
    public void close() throws JMSException {
        closed = true;
        looks.forEach(BrowseEnumeration::end);
        looks.clear();
    }

    private BrowseEnumeration openEnumeration() throws JMSException {
        return core.resolvingAgain(destination.destinationName(), BrowseEnumeration::new);
    }

    private SubscriptionSpec subscription() {
        return destination.destinationName().kind().isQueue()
                ? SubscriptionSpec.OF_QUEUE
                : new SubscriptionSpec(SubscriptionSpec.Kind.UNSHARED, "", "", false);
    }

    private void requireOpen() throws JMSException {
        session.requireOpen();
        if (closed) {
            throw new IllegalStateException("the browser of " + destination + " is closed");
        }
    }

    /** One pass over the queue. */
    @SuppressWarnings("JdkObsolete") // the interface asks for an Enumeration
    private final class BrowseEnumeration implements BrowsedMessages {
        private final Object lock = new Object();
        private final ConsumerQueue arrived = new ConsumerQueue(lock, () -> {}, () -> {});
        private final int id = session.connection.nextConsumerId();
        private Optional<Message> next = Optional.empty();
        private Optional<Delivery> delivery = Optional.empty();
        private boolean ended;

        BrowseEnumeration() throws JMSException {
            ConsumerSpec spec = new ConsumerSpec(
                    id,
                    session.id(),
                    destination.destinationName(),
                    subscription(),
                    selector,
                    mode,
                    Math.max(1, options.prefetch()),
                    options.prefetchBytes(),
                    shown.map());
            core.openConsumer(spec, arrived);
        }

        @Override
        public boolean hasMoreElements() {
            while (next.isEmpty() && !ended) {
                delivery = RuntimeExceptions.get(this::await);
                if (delivery.isPresent()) {
                    core.post(engine -> engine.taken(id, 1));
                    next = RuntimeExceptions.get(() -> messageOf(delivery.get()));
                } else {
                    end();
                }
            }
            return next.isPresent();
        }

        /** Empty if a large message was consumed before all its chunks were fetched. */
        private Optional<Message> messageOf(Delivery delivery) throws JMSException {
            try {
                return Optional.of(session.messages.browsedMessageOf(delivery, destination, null));
            } catch (JMSException e) {
                if (BodyDownload.isLost(e)) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        /** An enumeration that is cut short throws: it must not look like the end of the queue. */
        private Optional<Delivery> await() throws JMSException {
            synchronized (lock) {
                while (true) {
                    Optional<Failure> failure = arrived.failure().filter(why -> why.kind() != Failure.Kind.CLOSED);
                    if (failure.isPresent()) {
                        throw JmsExceptions.of(failure.get());
                    }
                    Optional<Delivery> arrival = Optional.ofNullable(arrived.poll());
                    if (arrival.isPresent() || arrived.isBrowsed() || arrived.isClosed()) {
                        return arrival;
                    }
                    try {
                        BrokerWait.on(lock);
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                        throw JmsExceptions.withCause(
                                new JMSException("interrupted while browsing " + destination, "INTERRUPTED"), e);
                    }
                }
            }
        }

        @Override
        public MessageAddress nextAddress() {
            String messageId = RuntimeExceptions.get(() -> String.valueOf(peek().getJMSMessageID()));
            return delivery.orElseThrow().address(messageId, shown.browsesDelayed());
        }

        @Override
        public Message nextElement() {
            Message message = peek();
            next = Optional.empty();
            delivery = Optional.empty();
            return message;
        }

        private Message peek() {
            if (!hasMoreElements()) {
                throw new NoSuchElementException("the browser has no more messages");
            }
            return next.orElseThrow();
        }

        void end() {
            if (!ended) {
                ended = true;
                synchronized (lock) {
                    arrived.close();
                }
                core.unregister(id);
                core.post(engine -> engine.closeConsumer(id, List.of(), Completion.ignored()));
            }
        }
    }
}
