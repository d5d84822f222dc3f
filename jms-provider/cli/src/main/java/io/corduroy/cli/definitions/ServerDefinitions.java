package io.corduroy.cli.definitions;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.QueueLayout;
import io.corduroy.protocol.routing.Binding;
import io.corduroy.protocol.routing.TopicPattern;
import io.corduroy.protocol.routing.VirtualQueue;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Reads a server's definitions with the list and stat verbs. It is not a snapshot: concurrent changes may or may not appear. */
public final class ServerDefinitions {
    /** Runs a verb, as {@link AdminConnection#administer} does. */
    interface Verbs {
        List<Map<String, String>> administer(AdminVerb verb, Map<String, String> arguments) throws JMSException;
    }

    private final Verbs connection;
    private final Predicate<List<String>> wanted;
    private final List<Definition> entries = new ArrayList<>();

    private ServerDefinitions(Verbs connection, Predicate<List<String>> wanted) {
        this.connection = connection;
        this.wanted = wanted;
    }

    /** Everything that an import can create. A wildcard topic is created only by a subscription. */
    public static Definitions export(AdminConnection connection, boolean withAccessRules) throws JMSException {
        Definitions all = new ServerDefinitions(connection::administer, identity -> true).read(withAccessRules);
        Set<String> subscribed = all.entries.stream()
                .filter(entry -> entry.section().subscribes())
                .map(subscription -> subscription.get("topic"))
                .collect(Collectors.toSet());
        return new Definitions(
                all.entries.stream()
                        .filter(entry -> entry.section() != Section.TOPICS
                                || !entry.isWildcard()
                                || subscribed.contains(entry.name()))
                        .toList(),
                all.enforced);
    }

    /** The server's definitions of the objects that a file defines or refers to. */
    public static Definitions matching(AdminConnection connection, Definitions file) throws JMSException {
        return matching(connection::administer, file);
    }

    static Definitions matching(Verbs connection, Definitions file) throws JMSException {
        Set<List<String>> named = file.entries.stream()
                .flatMap(entry -> List.of(
                        entry.identity(),
                        Definition.topicIdentity(entry.get("topic")),
                        List.of("queue", entry.get("queue")))
                        .stream())
                .collect(Collectors.toSet());
        return new ServerDefinitions(connection, named::contains).read(file.hasAccessRules());
    }

    private Definitions read(boolean withAccessRules) throws JMSException {
        Optional<Boolean> enforced = withAccessRules ? Optional.of(readAccessRules()) : Optional.empty();
        readDestinations(Section.QUEUES, AdminVerb.QUEUE_LIST, AdminVerb.QUEUE_STAT);
        readDestinations(Section.TOPICS, AdminVerb.TOPIC_LIST, AdminVerb.TOPIC_STAT);
        readSubscriptions();
        entries.sort(Comparator.comparing(entry -> String.join("\0", entry.identity())));
        return new Definitions(entries, enforced);
    }

    private void readDestinations(Section listed, AdminVerb list, AdminVerb stat) throws JMSException {
        List<String> names = connection.administer(list, Map.of()).stream()
                .filter(row -> cell(row, "kind").equals(listed.noun))
                .map(row -> cell(row, "name"))
                .filter(name -> !name.startsWith(DestinationName.OUTBOX_PREFIX))
                .toList();
        List<TopicPattern> patterns = names.stream()
                .flatMap(name -> TopicPattern.of(new DestinationName(DestinationName.Kind.TOPIC, name)).stream())
                .toList();
        for (String name : names) {
            Map<String, String> named = Map.of("name", name);
            if (wanted.test(new Definition(listed, named).identity())) {
                stat(stat, named).ifPresent(row -> entries.add(destination(listed, row, patterns)));
            }
        }
    }

    /** With every setting, since the defaults and rules of another server may differ. */
    private static Definition destination(Section listed, Map<String, String> row, List<TopicPattern> patterns) {
        Section section = cell(row, "stream").equals("true") ? Section.STREAMS : listed;
        Map<String, String> fields = new LinkedHashMap<>(Map.of("name", cell(row, "name")));
        DestinationSetting.keys().stream().filter(row::containsKey).forEach(key -> fields.put(key, cell(row, key)));
        fields.remove("stream");
        fields.remove("bound"); // its bindings set it

        fields.remove("paused", "false"); // importing an old file must not resume a queue that was paused since
        if (section == Section.TOPICS) {
            fields.remove("partitions");
        }
        fields.put("layout", portableLayout(section, row, patterns));
        fields.remove("layout", "");
        // A rule may have stored idle times that do not apply, and that a command cannot set.
        if (section == Section.QUEUES) {
            fields.remove("subscription-idle-time");
        }
        if (section == Section.STREAMS
                || !cell(row, "layout").isEmpty()
                || !fields.getOrDefault("partitions", "1").equals("1")) {
            fields.remove("delete-after-idle");
        }
        return new Definition(section, fields);
    }

    /** Numbers of log partitions mean nothing on another cluster, so a layout becomes the keyword with the same purpose. */
    private static String portableLayout(Section section, Map<String, String> row, List<TopicPattern> patterns) {
        String name = cell(row, "name");
        String layout = cell(row, "layout");
        if (section != Section.TOPICS) {
            return layout.isEmpty() ? "" : QueueLayout.EVEN;
        }
        if (name.startsWith(TopicPattern.PREFIX)) {
            return "";
        }
        if (!layout.isEmpty()) {
            return QueueLayout.startsOn(layout, QueueLayout.GATHERING_PARTITION)
                    ? QueueLayout.GATHERED
                    : QueueLayout.EVEN;
        }
        boolean apart = !cell(row, "partition").equals(String.valueOf(QueueLayout.GATHERING_PARTITION));
        return apart
                        && (name.startsWith(VirtualQueue.TOPIC_PREFIX)
                                || patterns.stream().anyMatch(pattern -> pattern.matches(name)))
                ? QueueLayout.HASHED
                : "";
    }

    private void readSubscriptions() throws JMSException {
        for (Map<String, String> row : connection.administer(AdminVerb.SUBSCRIPTION_LIST, Map.of())) {
            Map<String, String> fields = new LinkedHashMap<>();
            List.of("topic", "subscription", "client-id").forEach(key -> fields.put(key, cell(row, key)));
            fields.remove("client-id", "");
            fields.put("shared", String.valueOf(cell(row, "kind").startsWith("shared")));
            Optional<Binding> binding =
                    Binding.of(cell(row, "topic"), cell(row, "client-id"), cell(row, "subscription"));
            if (binding.isPresent()) {
                readBinding(binding.get(), fields);
            } else if (cell(row, "kind").endsWith("shared-durable")
                    && wanted.test(new Definition(Section.SUBSCRIPTIONS, fields).identity())) {
                stat(AdminVerb.SUBSCRIPTION_STAT, fields).ifPresent(found -> entries.add(subscription(fields, found)));
            }
        }
    }

    private void readBinding(Binding binding, Map<String, String> subscription) throws JMSException {
        Map<String, String> fields = new LinkedHashMap<>(Map.of("topic", binding.topic()));
        fields.put("queue", binding.queue());
        if (wanted.test(new Definition(Section.BINDINGS, fields).identity())) {
            stat(AdminVerb.SUBSCRIPTION_STAT, subscription).ifPresent(row -> {
                fields.put("selector", cell(row, "selector"));
                fields.remove("selector", "");
                entries.add(new Definition(Section.BINDINGS, fields));
            });
        }
    }

    /** With every argument of its creation that the stat verb reports. */
    private static Definition subscription(Map<String, String> identity, Map<String, String> row) {
        Map<String, String> fields = new LinkedHashMap<>(identity);
        VerbSpec.of(AdminVerb.SUBSCRIPTION_CREATE).optional().stream()
                .map(AdminArgument::key)
                .filter(key -> !cell(row, key).isEmpty())
                .forEach(key -> fields.put(key, cell(row, key)));
        return new Definition(Section.SUBSCRIPTIONS, fields);
    }

    /** Returns whether the rules are enforced. */
    private boolean readAccessRules() throws JMSException {
        Map<List<String>, Map<String, String>> grants = new LinkedHashMap<>();
        Map<String, Map<String, String>> limits = new LinkedHashMap<>();
        for (Map<String, String> row : connection.administer(AdminVerb.ACL_LIST, Map.of())) {
            String principal = cell(row, "principal");
            String rule = cell(row, "rule");
            String value = cell(row, "value");
            Map<String, String> fields = new LinkedHashMap<>(Map.of("principal", principal));
            switch (rule) {
                case "role" -> {
                    fields.put(rule, value);
                    entries.add(new Definition(Section.ROLES, fields));
                }
                case "connections", "rate" ->
                    limits.computeIfAbsent(principal, key -> fields).put(rule, value);
                default -> {
                    Map<String, String> grant = grants.computeIfAbsent(List.of(principal, value), key -> fields);
                    grant.merge("rights", rule, (earlier, right) -> earlier + "," + right);
                    grant.put("on", value);
                    grant.remove("on", "");
                }
            }
        }
        grants.values().forEach(fields -> entries.add(new Definition(Section.GRANTS, fields)));
        limits.values().forEach(fields -> entries.add(new Definition(Section.LIMITS, fields)));
        return cell(connection.administer(AdminVerb.ACL_STATUS, Map.of()).get(0), "enforcement")
                .equals("on");
    }

    /** Empty if it was deleted after it was listed. */
    private Optional<Map<String, String>> stat(AdminVerb verb, Map<String, String> arguments) throws JMSException {
        try {
            return Optional.of(connection.administer(verb, arguments).get(0));
        } catch (JMSException e) {
            if ("DESTINATION_UNKNOWN".equals(e.getErrorCode()) || "SUBSCRIPTION_UNKNOWN".equals(e.getErrorCode())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static String cell(Map<String, String> row, String column) {
        return row.getOrDefault(column, "");
    }
}
