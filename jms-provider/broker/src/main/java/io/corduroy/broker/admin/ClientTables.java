package io.corduroy.broker.admin;

import io.corduroy.broker.attachment.AttachedClient;
import io.corduroy.broker.connection.AttachedClients;
import io.corduroy.broker.delivery.Consumer;
import io.corduroy.broker.delivery.SubscriptionDelivery;
import io.corduroy.broker.state.destination.Destination;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.frame.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** The connections and consumers of one partition, as rows for administrators. */
record ClientTables(int partition, AttachedClients clients, LongSupplier clockMs) {

    ListSource<AttachedClient> connections() {
        return new ListSource<AttachedClient>(
                        action -> clients.external().forEach(action),
                        client -> "",
                        client -> Optional.of(connection(client)))
                .unlimited()
                .visiting(client -> client.consumers.size());
    }

    Map<String, String> connection(AttachedClient client) {
        List<Consumer> consumers = consumersOf(client);
        Row row = rowOf(AdminVerb.CONNECTION_LIST, client);
        row.set(AdminColumn.STATUS, client.connected ? "connected" : "reconnecting");
        if (client.hasTraffic()) {
            TrafficTables.setTraffic(row, client.traffic(), clockMs.getAsLong());
        }
        row.set(
                AdminColumn.IN_FLIGHT,
                consumers.stream().mapToLong(Consumer::heldCount).sum());
        // The consumers' IDs instead of their count, because a consumer of a partitioned queue is open on several
        // partitions.
        Map<String, String> withConsumers = new LinkedHashMap<>(row);
        withConsumers.put(
                AdminColumn.CONSUMER.key(),
                consumers.stream()
                        .filter(each -> !each.isClosed() && isOnFirstQueuePartition(each))
                        .map(each -> String.valueOf(each.id()))
                        .collect(Collectors.joining(",")));
        return withConsumers;
    }

    /** On the other partitions of an explicit layout, the same consumer has other numbers. */
    private static boolean isOnFirstQueuePartition(Consumer consumer) {
        Destination destination = consumer.destination();
        return destination == null || destination.name().queuePartition() == 0;
    }

    /** The clients that a request selects: the one it names, or all. */
    List<AttachedClient> selected(AdminRequest request) {
        return clients.external().stream()
                .filter(each -> request.text(AdminArgument.CONNECTION)
                        .map(each.instance.toString()::equals)
                        .orElse(true))
                .toList();
    }

    /** A consumer and what it belongs to. */
    record Listed(AttachedClient client, Consumer consumer, Destination destination) {}

    ListSource<Listed> consumers(AdminRequest request) {
        return new ListSource<Listed>(
                        action -> forEachConsumer(request, action),
                        item -> item.destination().name().name(),
                        item -> Optional.of(
                                consumer(item.client(), item.consumer(), item.destination(), clockMs.getAsLong())))
                .countedBy(Listed::consumer);
    }

    private void forEachConsumer(AdminRequest request, java.util.function.Consumer<Listed> action) {
        for (AttachedClient client : selected(request)) {
            for (Consumer consumer : consumersOf(client)) {
                Destination destination = consumer.destination();
                if (destination != null) {
                    action.accept(new Listed(client, consumer, destination));
                }
            }
        }
    }

    private Map<String, String> consumer(
            AttachedClient client, Consumer consumer, Destination destination, long nowMs) {
        Row row = rowOf(AdminVerb.CONSUMER_LIST, client);
        row.set(AdminColumn.NAME, destination.name().name());
        row.set(AdminColumn.KIND, AdminTables.kind(destination.name().kind()));
        row.set(AdminColumn.CONSUMER, consumer.id());
        row.set(AdminColumn.SELECTOR, consumer.selectorText());
        if (!destination.settings().layout().isEmpty()) {
            row.set(AdminColumn.STREAM_PARTITION, destination.name().queuePartition());
        }
        SubscriptionDelivery delivery = consumer.delivery();
        if (delivery != null && !destination.isQueue()) {
            row.set(AdminColumn.SUBSCRIPTION, delivery.subscription().spec().name());
            row.set(AdminColumn.SELECTOR, delivery.subscription().selectorText());
        }
        row.set(AdminColumn.STATUS, status(consumer));
        row.set(AdminColumn.IN_FLIGHT, consumer.heldCount());
        row.set(AdminColumn.HELD_MS, consumer.heldCount() == 0 ? "" : String.valueOf(consumer.heldMs(nowMs)));
        return row;
    }

    private static String status(Consumer consumer) {
        if (!consumer.link().isOpen()) {
            return "reconnecting";
        }
        if (consumer.isClosed()) {
            return "closed";
        }
        if (consumer.browser() != null) {
            return "browsing";
        }
        SubscriptionDelivery delivery = consumer.delivery();
        return delivery != null && delivery.isStandby(consumer) ? "standby" : "active";
    }

    private Row rowOf(AdminVerb verb, AttachedClient client) {
        Row row = new Row(verb);
        row.set(AdminColumn.CONNECTION, client.instance.toString());
        row.set(AdminColumn.CLIENT_ID, client.info.clientId());
        row.set(AdminColumn.USER, client.info.user());
        row.set(AdminColumn.PARTITION, partition);
        return row;
    }

    private static List<Consumer> consumersOf(AttachedClient client) {
        List<Consumer> all = new ArrayList<>();
        client.consumers.forEach(all::add);
        client.stale.forEach(all::add);
        all.removeIf(each -> each.isClosed() && each.heldCount() == 0);
        return all;
    }
}
