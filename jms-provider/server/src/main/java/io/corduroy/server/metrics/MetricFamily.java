package io.corduroy.server.metrics;

import io.corduroy.protocol.DestinationName;
import io.corduroy.server.health.Problem;
import io.corduroy.server.text.Printable;
import io.micrometer.core.instrument.Tags;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/**
 * Metrics whose series come and go with the things they describe.
 *
 * @param type as in the names of MBeans
 * @param members those of a snapshot, by their labels
 */
record MetricFamily<S>(String type, List<Metric<S>> metrics, Function<NodeSnapshot, Map<Tags, S>> members) {
    static final List<MetricFamily<?>> ALL = List.of(
            new MetricFamily<>("Destination", MetricDefinitions.OF_DESTINATION, MetricFamily::destinations),
            new MetricFamily<>("Subscription", MetricDefinitions.OF_SUBSCRIPTION, MetricFamily::subscriptions),
            new MetricFamily<>("Replica", MetricDefinitions.OF_REPLICA, MetricFamily::replicas),
            new MetricFamily<>("Group", MetricDefinitions.OF_GROUP, MetricFamily::groups),
            new MetricFamily<>("Certificate", MetricDefinitions.OF_CERTIFICATE, MetricFamily::certificates),
            new MetricFamily<>("Protocol", MetricDefinitions.OF_PROTOCOL, MetricFamily::protocols),
            new MetricFamily<>("Stall", MetricDefinitions.OF_STALL, MetricFamily::stalls),
            new MetricFamily<>("Problem", MetricDefinitions.OF_PROBLEM, MetricFamily::problems));

    private static final int SHORTENED_CHARACTERS = 200;

    String prefix() {
        return "corduroy." + type.toLowerCase(Locale.ROOT) + ".";
    }

    private static Map<Tags, DestinationSnapshot> destinations(NodeSnapshot node) {
        Map<Tags, DestinationSnapshot> all = new LinkedHashMap<>();
        for (PartitionSnapshot partition : node.partitions()) {
            for (DestinationSnapshot each : partition.destinations()) {
                all.put(on(partition.partition()).and("kind", each.kind(), "name", label(each.name())), each);
            }
        }
        return all;
    }

    private static Map<Tags, SubscriptionSnapshot> subscriptions(NodeSnapshot node) {
        Map<Tags, SubscriptionSnapshot> all = new LinkedHashMap<>();
        for (PartitionSnapshot partition : node.partitions()) {
            for (SubscriptionSnapshot each : partition.subscriptions()) {
                Tags tags = on(partition.partition())
                        .and("topic", label(each.topic()), "name", label(each.name()))
                        .and("client_id", label(each.clientId()), "durable", String.valueOf(each.durable()));
                all.put(tags, each);
            }
        }
        return all;
    }

    private static Map<Tags, Availability.Replica> replicas(NodeSnapshot node) {
        Map<Tags, Availability.Replica> all = new LinkedHashMap<>();
        for (Availability.Replica each : node.availability().replicas()) {
            all.put(on(each.partition()).and("replica", String.valueOf(each.node())), each);
        }
        return all;
    }

    private static Map<Tags, GroupSnapshot> groups(NodeSnapshot node) {
        Map<Tags, GroupSnapshot> all = new LinkedHashMap<>();
        node.groups()
                .forEach(each -> all.put(
                        on(each.partition()).and("group", label(each.group()), "topic", label(each.topic())), each));
        return all;
    }

    private static Map<Tags, Integer> protocols(NodeSnapshot node) {
        Map<Tags, Integer> all = new LinkedHashMap<>();
        node.protocols().forEach((protocol, count) -> all.put(Tags.of("protocol", protocol), count));
        return all;
    }

    private static Map<Tags, StallSnapshot> stalls(NodeSnapshot node) {
        Map<Tags, StallSnapshot> all = new LinkedHashMap<>();
        node.stalls().forEach(each -> all.put(Tags.of("stage", each.stage().key()), each));
        return all;
    }

    private static Map<Tags, Instant> certificates(NodeSnapshot node) {
        Map<Tags, Instant> all = new LinkedHashMap<>();
        node.certificates().forEach((listener, expiry) -> all.put(Tags.of("listener", listener), expiry));
        return all;
    }

    private static Map<Tags, Problem> problems(NodeSnapshot node) {
        Map<Tags, Problem> all = new LinkedHashMap<>();
        for (Problem each : node.problems()) {
            Tags tags = Tags.of("node_id", String.valueOf(each.node()));
            all.put(tags.and("kind", each.kind().key(), "severity", each.kind().severity()), each);
        }
        return all;
    }

    /** Clients choose these names, and operators read them in terminals and alerts. Each publisher keeps copies. */
    static String label(String name) {
        if (name.length() <= DestinationName.MAX_NAME_LENGTH) {
            return Printable.line(name);
        }
        String start = name.substring(0, name.offsetByCodePoints(0, SHORTENED_CHARACTERS));
        return Printable.line(start) + "..." + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }

    private static Tags on(int partition) {
        return Tags.of("partition", String.valueOf(partition));
    }
}
