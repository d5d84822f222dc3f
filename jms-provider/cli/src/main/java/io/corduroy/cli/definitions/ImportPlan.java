package io.corduroy.cli.definitions;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.value.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the changes that make a server match a file. No change removes a destination, subscription, rule or stored
 * message.
 */
public final class ImportPlan {
    private final Map<List<String>, Definition> existing = new HashMap<>();
    private final Set<List<String>> rules = new HashSet<>();
    private final Set<String> topics = new HashSet<>();
    private final Set<String> queues = new HashSet<>();
    private final List<Change> changes = new ArrayList<>();

    private ImportPlan() {}

    /**
     * The changes in the order in which to make them; none if the server already matches.
     *
     * @throws InvalidArgumentException if the server reports a value that this release does not know
     */
    public static List<Change> of(Definitions file, Definitions server) throws InvalidArgumentException {
        ImportPlan plan = new ImportPlan();
        server.entries.forEach(plan::addExisting);
        for (Definition entry : file.entries.stream()
                .sorted(Comparator.comparing(ImportPlan::rank))
                .toList()) {
            if (entry.section().isOfDestinations()) {
                plan.planDestination(entry);
            } else if (entry.section() == Section.SUBSCRIPTIONS) {
                plan.planSubscription(entry);
            } else if (entry.section() == Section.BINDINGS) {
                plan.planBinding(entry);
            } else {
                plan.planRules(entry);
            }
        }
        if (file.enforced.isPresent() && !file.enforced.equals(server.enforced)) {
            plan.changes.add(enforcement(file.enforced.get()));
        }
        return List.copyOf(plan.changes);
    }

    /** A wildcard subscription creates its topic, and the topics that it matches are gathered only if they are created after it. */
    private static int rank(Definition entry) {
        return switch (entry.section()) {
            case QUEUES -> 0;
            case SUBSCRIPTIONS, BINDINGS -> entry.isWildcard() ? 1 : 3;
            case TOPICS, STREAMS -> 2;
            case GRANTS, ROLES, LIMITS -> 4;
        };
    }

    private void addExisting(Definition entry) {
        existing.put(entry.identity(), entry);
        switch (entry.section()) {
            case TOPICS, STREAMS -> topics.add(entry.name());
            case GRANTS ->
                List.of(entry.get("rights").split(",", -1))
                        .forEach(right -> rules.add(List.of(entry.name(), right, entry.get("on"))));
            case ROLES, LIMITS ->
                entry.fields().forEach((rule, value) -> rules.add(List.of(entry.name(), rule, value)));
            case QUEUES -> queues.add(entry.name());
            case SUBSCRIPTIONS, BINDINGS -> {}
        }
    }

    private void planDestination(Definition entry) throws InvalidArgumentException {
        Definition present = existing.get(entry.identity());
        if (present != null) {
            planAlteration(entry, present);
            return;
        }
        Map<String, String> given = new LinkedHashMap<>(entry.creation().settings());
        Map<String, String> unusual =
                DestinationSettings.DEFAULTS.with(given).differencesFrom(DestinationSettings.DEFAULTS);
        unusual.remove("stream");
        String detail =
                describe(unusual.keySet(), key -> entry.get(key).isEmpty() ? "\"\"" : unusual.getOrDefault(key, ""));
        if (!entry.isWildcard()) {
            changes.add(Change.of("create", entry, detail, entry.creation()));
            (entry.section() == Section.QUEUES ? queues : topics).add(entry.name());
        } else if (topics.contains(entry.name())) {
            given.keySet().removeAll(Set.of("layout", "partitions"));
            changes.add(Change.of("alter", entry, detail, alteration(entry, given)));
        } else {
            changes.add(Change.refused("create", entry, "a wildcard topic exists only with a subscription; add one"));
        }
    }

    private void planAlteration(Definition entry, Definition present) throws InvalidArgumentException {
        if (present.section() != entry.section()) {
            changes.add(
                    Change.refused("alter", entry, "it exists as a " + present.section().noun + "; delete it first"));
            return;
        }
        DestinationSettings before =
                DestinationSettings.DEFAULTS.with(present.creation().settings());
        DestinationSettings after = before.with(entry.creation().settings());
        Map<String, String> different = after.differencesFrom(before);
        Map<String, String> previous = before.toMap();
        Map<String, String> next = after.toMap();
        UnaryOperator<String> transition =
                key -> transition(previous.getOrDefault(key, ""), next.getOrDefault(key, ""));
        String advice = "; use \"corduroy " + (entry.section() == Section.QUEUES ? "queue" : "topic") + " alter\"";
        different.remove(DestinationSetting.LAYOUT.key()); // it places a new destination
        if (different.remove("partitions") != null) {
            changes.add(Change.refused(
                    "alter",
                    entry,
                    describe(Set.of("partitions"), transition) + " would remap groups and keys" + advice));
        }
        List<String> deleting = Stream.of(DestinationSetting.values())
                .filter(setting ->
                        different.containsKey(setting.key()) && SettingTable.couldDelete(setting, before, after))
                .map(DestinationSetting::key)
                .toList();
        if (!deleting.isEmpty()) {
            different.keySet().removeAll(deleting);
            changes.add(
                    Change.refused("alter", entry, describe(deleting, transition) + " could delete messages" + advice));
        }
        if (!different.isEmpty()) {
            changes.add(
                    Change.of("alter", entry, describe(different.keySet(), transition), alteration(entry, different)));
        }
    }

    private static AdminRequest alteration(Definition entry, Map<String, String> settings) {
        Map<String, String> arguments = new LinkedHashMap<>(settings);
        arguments.put("name", entry.name());
        return new AdminRequest(
                entry.section() == Section.QUEUES ? AdminVerb.QUEUE_ALTER : AdminVerb.TOPIC_ALTER, arguments);
    }

    private void planBinding(Definition entry) {
        Definition present = existing.get(entry.identity());
        if (!queues.contains(entry.get("queue"))) {
            changes.add(Change.refused(
                    "create", entry, "queue \"" + entry.get("queue") + "\" is neither in the file nor on the server"));
        } else if (present == null) {
            planSubscription(entry);
        } else if (!present.get("selector").equals(entry.get("selector"))) {
            changes.add(Change.refused(
                    "alter",
                    entry,
                    "selector " + transition(present.get("selector"), entry.get("selector"))
                            + " requires \"corduroy topic bind --replace\""));
        }
    }

    private void planSubscription(Definition entry) {
        Definition present = existing.get(entry.identity());
        if (present != null) {
            Set<String> different = new LinkedHashSet<>(entry.fields().keySet());
            different.removeIf(key -> entry.get(key).equals(present.get(key)));
            if (!different.isEmpty()) {
                changes.add(Change.refused(
                        "alter",
                        entry,
                        describe(different, key -> transition(present.get(key), entry.get(key)))
                                + " requires deleting the subscription with its messages"));
            }
        } else if (entry.isWildcard() || topics.contains(entry.get("topic"))) {
            topics.add(entry.get("topic"));
            changes.add(Change.of("create", entry, describeFields(entry, "subscription"), entry.creation()));
        } else {
            changes.add(Change.refused(
                    "create", entry, "topic \"" + entry.get("topic") + "\" is neither in the file nor on the server"));
        }
    }

    private void planRules(Definition entry) throws InvalidArgumentException {
        boolean adds = rules.addAll(entry.rules().stream()
                .map(rule -> List.of(rule.principal(), rule.rule(), rule.value()))
                .toList());
        if (adds) {
            boolean replaces = entry.section() == Section.LIMITS && existing.containsKey(entry.identity());
            changes.add(
                    Change.of(replaces ? "alter" : "add", entry, describeFields(entry, "principal"), entry.creation()));
        }
    }

    private static Change enforcement(boolean on) {
        return on
                ? new Change(
                        "enable",
                        "access rules",
                        "",
                        "whatever is not granted is denied",
                        Optional.of(new AdminRequest(AdminVerb.ACL_ENABLE, Map.of())))
                : new Change(
                        "disable",
                        "access rules",
                        "",
                        "an import never turns enforcement off; use \"corduroy acl disable\"",
                        Optional.empty());
    }

    private static String transition(String before, String after) {
        return (before.isEmpty() ? "\"\"" : before) + " -> " + (after.isEmpty() ? "\"\"" : after);
    }

    private static String describeFields(Definition entry, String except) {
        return describe(
                entry.fields().keySet().stream()
                        .filter(key -> !key.equals(except) && !entry.get(key).equals("false"))
                        .toList(),
                entry::get);
    }

    private static String describe(Collection<String> keys, UnaryOperator<String> value) {
        return keys.stream().map(key -> key + " " + value.apply(key)).collect(Collectors.joining(", "));
    }
}
