package io.corduroy.ra.inbound;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.CorduroyDestination;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What exists on the broker, as far as the bean's user may see it. It connects on first use, and creates nothing. */
final class BrokerCatalog implements AutoCloseable {

    record Subscription(String topic, String clientId) {}

    private final CorduroyConnectionFactory factory;
    private @Nullable AdminConnection connection;

    BrokerCatalog(CorduroyConnectionFactory factory) {
        this.factory = factory;
    }

    boolean has(CorduroyDestination destination) throws JMSException {
        DestinationName name = destination.destinationName();
        return !ask(name.kind().isQueue() ? AdminVerb.QUEUE_STAT : AdminVerb.TOPIC_STAT, Map.of("name", name.name()))
                .isEmpty();
    }

    List<Subscription> subscriptionsNamed(String name) throws JMSException {
        return ask(AdminVerb.SUBSCRIPTION_LIST, Map.of()).stream()
                .filter(row -> name.equals(row.get("subscription")))
                .map(row -> new Subscription(row.getOrDefault("topic", ""), row.getOrDefault("client-id", "")))
                .toList();
    }

    /** Whether the subscription with this name and no client identifier has more than one consumer. */
    boolean isSharedWithOthers(String topic, String name) throws JMSException {
        return ask(AdminVerb.SUBSCRIPTION_LIST, Map.of("topic", topic)).stream()
                .filter(row -> name.equals(row.get("subscription")) && "".equals(row.get("client-id")))
                .anyMatch(row -> Integer.parseInt(row.getOrDefault("consumers", "0")) > 1);
    }

    private List<Map<String, String>> ask(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        if (connection == null) {
            connection = (AdminConnection) factory.createConnection();
        }
        try {
            return connection.administer(verb, arguments);
        } catch (InvalidDestinationException | JMSSecurityException e) {
            return List.of();
        }
    }

    @Override
    public void close() throws JMSException {
        if (connection != null) {
            connection.close();
        }
    }
}
