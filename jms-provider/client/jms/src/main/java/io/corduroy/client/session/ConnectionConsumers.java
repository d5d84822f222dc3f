package io.corduroy.client.session;

import io.corduroy.client.CorduroyDestination;
import io.corduroy.client.config.ClientOptions;
import io.corduroy.client.engine.Completion;
import io.corduroy.client.engine.ConsumerSpec;
import io.corduroy.client.engine.routing.ConsumerTarget;
import io.corduroy.client.link.ConnectionCore;
import io.corduroy.client.routing.NameResolver;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.JMSException;
import jakarta.jms.ServerSessionPool;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/** A connection's connection consumers, including closed ones whose messages are still being processed. */
final class ConnectionConsumers {

    private final CorduroyConnection connection;
    private final ConnectionCore core;
    private final ClientOptions options;
    private final ConcurrentMap<Integer, CorduroyConnectionConsumer> byId = new ConcurrentHashMap<>();

    ConnectionConsumers(CorduroyConnection connection, ConnectionCore core, ClientOptions options) {
        this.connection = connection;
        this.core = core;
        this.options = options;
    }

    /** Opens one, which waits to be {@linkplain CorduroyConnectionConsumer#open started}. */
    CorduroyConnectionConsumer open(
            CorduroyDestination destination, ConsumerTarget target, @Nullable ServerSessionPool pool, int maxMessages)
            throws JMSException {
        NameResolver.requireSubscription(target, "a connection consumer");
        if (pool == null) {
            throw new JMSException("a connection consumer needs a ServerSessionPool");
        }
        if (maxMessages < 1) {
            throw new JMSException("maxMessages is " + maxMessages + ": a connection consumer requires at least 1");
        }
        int consumerId = connection.nextConsumerId();
        int sessionId = connection.nextSessionId();
        ConsumerSpec spec = target.spec(consumerId, sessionId, options.prefetchBytes(), options.redelivery());
        CorduroyConnectionConsumer consumer =
                new CorduroyConnectionConsumer(connection, core, options, destination, pool, maxMessages, spec);
        byId.put(consumerId, consumer);
        core.post(engine -> engine.openSession(sessionId));
        try {
            core.openConsumer(spec, consumer);
        } catch (JMSException e) {
            byId.remove(consumerId);
            core.post(engine -> engine.closeSession(sessionId, Completion.ignored()));
            throw e;
        }
        return consumer;
    }

    Optional<CorduroyConnectionConsumer> find(int consumerId) {
        return Optional.ofNullable(byId.get(consumerId));
    }

    List<CorduroyConnectionConsumer> all() {
        return List.copyOf(byId.values());
    }

    boolean isAnyOn(DestinationName name) {
        return byId.values().stream()
                .anyMatch(each ->
                        each.isOpen() && each.destination().destinationName().equals(name));
    }

    void onEnded(CorduroyConnectionConsumer consumer) {
        byId.remove(consumer.id());
    }
}
