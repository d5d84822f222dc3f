package io.corduroy.http;

import io.corduroy.protocol.routing.NamePattern;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.ObjectName;

/** How ActiveMQ Classic and Artemis name a queue's MBean, and what its attributes mean. Any broker name is accepted. */
enum JolokiaDialect {
    CLASSIC("org.apache.activemq", "destinationName"),
    ARTEMIS("org.apache.activemq.artemis", "queue");

    /** In a table of keys, the value that the caller chooses. */
    private static final String ANY = "";

    private final String domain;
    private final String queueKey;

    JolokiaDialect(String domain, String queueKey) {
        this.domain = domain;
        this.queueKey = queueKey;
    }

    static Optional<JolokiaDialect> of(ObjectName name) {
        return List.of(values()).stream()
                .filter(each -> each.domain.equals(name.getDomain()) && fits(name, each.keys()))
                .findFirst();
    }

    /** Those whose queues a search can find. Unlike a read, it may have a pattern for the domain. */
    static List<JolokiaDialect> searchedBy(ObjectName name) {
        return Stream.of(values())
                .filter(each -> each.isInDomain(name) && fits(name, each.keys()))
                .toList();
    }

    private boolean isInDomain(ObjectName name) {
        requireOnlyStars(name.getDomain());
        return NamePattern.of(name.getDomain()).matches(domain);
    }

    /** The name of Classic's health MBean, if the given one is that or a pattern for it. */
    static Optional<String> healthOf(ObjectName name, boolean canonical) {
        return name.getDomain().equals(CLASSIC.domain) && name.getKeyProperty("service") != null
                ? healthFoundBy(name, canonical)
                : Optional.empty();
    }

    /** The same for a search, whose pattern need not name the service. */
    static Optional<String> healthFoundBy(ObjectName name, boolean canonical) {
        Map<String, Object> keys = Json.object("type", "Broker", "brokerName", ANY, "service", "Health");
        return CLASSIC.isInDomain(name) && fits(name, keys)
                ? Optional.of(CLASSIC.format(name, keys, canonical))
                : Optional.empty();
    }

    /** In the broker's order. */
    private Map<String, Object> keys() {
        return this == CLASSIC
                ? Json.object("type", "Broker", "brokerName", ANY, "destinationType", "Queue", queueKey, ANY)
                : Json.object(
                        "broker",
                        ANY,
                        "component",
                        "addresses",
                        "address",
                        ANY,
                        "subcomponent",
                        "queues",
                        "routing-type",
                        "\"anycast\"",
                        queueKey,
                        ANY);
    }

    private static boolean fits(ObjectName name, Map<String, Object> keys) {
        Map<String, String> given = name.getKeyPropertyList();
        return keys.keySet().containsAll(given.keySet())
                && (name.isPropertyListPattern() || given.size() == keys.size())
                && given.entrySet().stream().allMatch(each -> {
                    String fixed = String.valueOf(keys.get(each.getKey()));
                    return fixed.equals(ANY) || NamePattern.of(each.getValue()).matches(fixed);
                });
    }

    /** Whether the name can stand for several queues. */
    boolean isPattern(ObjectName name) {
        return name.getKeyProperty(queueKey) == null || name.isPropertyValuePattern(queueKey);
    }

    /** The queue's name, or a pattern with {@code *}. */
    String queueOf(ObjectName name) {
        return valueOf(name, queueKey);
    }

    /** Artemis lists the queues of matching addresses. Here a queue is its own address. */
    NamePattern addressesOf(ObjectName name) {
        return NamePattern.of(isPattern(name) ? valueOf(name, "address") : "*");
    }

    private String valueOf(ObjectName name, String key) {
        String value = name.getKeyProperty(key);
        if (value == null) {
            return "*";
        }
        if (name.isPropertyValuePattern(key)) {
            requireOnlyStars(value);
        }
        if (value.startsWith("\"")) {
            return ObjectName.unquote(value.replaceAll("(?<!\\\\)\\*", "\\\\*"));
        }
        return this == CLASSIC
                ? value.replace("&qe;", "?").replace("&amp;", "=").replace("&ast;", "*")
                : value;
    }

    private static void requireOnlyStars(String pattern) {
        if (pattern.contains("?")) {
            throw ApiException.invalid("only * is supported as a wildcard");
        }
    }

    /** The name of a queue that a pattern has matched. */
    String nameOf(ObjectName pattern, String queue, boolean canonical) {
        Map<String, Object> keys = keys();
        if (this == CLASSIC) {
            keys.put(
                    queueKey,
                    queue.replaceAll("[:,'\"\n]", "_")
                            .replace("?", "&qe;")
                            .replace("=", "&amp;")
                            .replace("*", "&ast;"));
        } else {
            keys.put(queueKey, ObjectName.quote(queue));
            keys.put("address", ObjectName.quote(queue));
        }
        return format(pattern, keys, canonical);
    }

    private String format(ObjectName pattern, Map<String, Object> keys, boolean canonical) {
        List<String> order = canonical ? keys.keySet().stream().sorted().toList() : List.copyOf(keys.keySet());
        return order.stream()
                .map(key -> key + "=" + (ANY.equals(keys.get(key)) ? brokerOf(pattern, key) : keys.get(key)))
                .collect(Collectors.joining(",", domain + ":", ""));
    }

    private String brokerOf(ObjectName pattern, String key) {
        String given = pattern.getKeyProperty(key);
        if (given != null && !pattern.isPropertyValuePattern(key)) {
            return given;
        }
        return this == CLASSIC ? "corduroy" : "\"corduroy\"";
    }

    /** By attribute, the column of {@code queue.stat} that it is taken from. */
    Map<String, String> columns() {
        Map<String, String> columns = new LinkedHashMap<>();
        columns.put("Name", "name");
        columns.put("ConsumerCount", "consumers");
        if (this == CLASSIC) {
            columns.put("QueueSize", "messages");
            columns.put("InFlightCount", "in-flight");
            columns.put("EnqueueCount", "sent");
            columns.put("DequeueCount", "acknowledged");
            columns.put("ExpiredCount", "expired");
        } else {
            columns.put("MessageCount", "messages");
            columns.put("DeliveringCount", "in-flight");
            columns.put("ScheduledCount", "delayed");
            columns.put("MessagesAdded", "sent");
            columns.put("MessagesAcknowledged", "acknowledged");
        }
        return columns;
    }

    /** Classic keeps delayed messages outside the queue. */
    Object valueOf(Map<String, String> row, String column) {
        if (column.equals("name")) {
            return row.getOrDefault(column, "");
        }
        boolean withoutDelayed = this == CLASSIC && column.equals("messages");
        return QueueDepths.number(row, column) - (withoutDelayed ? QueueDepths.number(row, "delayed") : 0);
    }
}
