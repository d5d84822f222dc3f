package io.corduroy.cli.brokerconfig;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts Classic's policy entries, and the plugins for redelivery and dead letters, to destination settings. */
final class ClassicPolicies {
    private static final String DLQ = "ActiveMQ.DLQ";
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("max-deliveries", "7"),
            Map.entry("redelivery-delay", "1s"),
            Map.entry("redelivery-backoff", "1"),
            Map.entry("redelivery-blocking", "true"),
            Map.entry("dead-letter-queue", DLQ),
            Map.entry("expiry-queue", DLQ),
            Map.entry("dead-letter-non-persistent", "false"),
            Map.entry("subscription-limits", "none"));

    private final ConfigItem broker;
    private final TargetConfig target;
    private boolean ignoresPriorities;

    ClassicPolicies(ConfigItem broker, TargetConfig target) {
        this.broker = broker;
        this.target = target;
    }

    void convert() {
        TargetConfig.KINDS.forEach(this::rules);
        broker.converted("destinations.defaults has Classic's redelivery, dead letters and expiry");
        broker.at("plugins/redeliveryPlugin").forEach(ClassicPolicies::redeliveryPlugin);
        if (ignoresPriorities) {
            broker.differsByDefault("prioritizedMessages", Advice.PRIORITIES);
        }
    }

    private void rules(String kind) {
        String map = "destinationPolicy/policyMap/";
        ClassicPolicyMap policies = new ClassicPolicyMap(
                kind,
                broker.at(map + "policyEntries/policyEntry"),
                broker.at(map + "defaultEntry/policyEntry"),
                entry -> policy(entry, kind),
                target.rules);
        String plugin = "plugins/redeliveryPlugin/redeliveryPolicyMap/redeliveryPolicyMap/";
        ClassicPolicyMap redeliveries = new ClassicPolicyMap(
                kind,
                broker.at(plugin + "redeliveryPolicyEntries/redeliveryPolicy"),
                broker.at(plugin + "defaultEntry/redeliveryPolicy"),
                ClassicPolicies::redelivery,
                target.rules);
        Map<String, String> everywhere = ofBroker(kind);
        target.rules.add(kind, Stream.concat(policies.patterns(), redeliveries.patterns()), region -> {
            List<ClassicPolicyMap.Entry> candidates = policies.candidates(region);
            ignoresPriorities |= candidates.isEmpty()
                    || candidates.stream()
                            .anyMatch(entry ->
                                    entry.item().child("prioritizedMessages").isEmpty());
            Map<String, String> values = new TreeMap<>(DEFAULTS);
            candidates.stream().limit(1).forEach(entry -> values.putAll(entry.values()));
            redeliveries.candidates(region).stream().limit(1).forEach(entry -> values.putAll(entry.values()));
            values.putAll(everywhere);
            return values;
        });
    }

    private Map<String, String> ofBroker(String kind) {
        Map<String, String> values = new TreeMap<>();
        long offlineMs = broker.number("offlineDurableSubscriberTimeout", -1);
        if (kind.equals("topic") && offlineMs >= 0) {
            TargetConfig.set(
                    broker.child("offlineDurableSubscriberTimeout").orElseThrow(),
                    values,
                    "subscription-idle-time",
                    Math.max(1, offlineMs) + "ms");
        }
        for (ConfigItem plugin : broker.at("plugins/discardingDLQBrokerPlugin")) {
            if (Boolean.parseBoolean(plugin.take("dropAll", "true"))) {
                deadLetters(values, plugin, "");
                plugin.unhandled().forEach(option -> option.unnecessary("dropAll covers every destination"));
            } else {
                plugin.unsupported(
                        "dead letters are kept; leave dead-letter-queue and expiry-queue empty in a rule for these names");
            }
        }
        return values;
    }

    private Map<String, String> policy(ConfigItem entry, String kind) {
        Map<String, String> values = new TreeMap<>(DEFAULTS);
        if (kind.equals("queue")) {
            entry.child("allConsumersExclusiveByDefault")
                    .ifPresent(flag -> TargetConfig.set(flag, values, "exclusive", flag.value()));
        } else {
            for (ConfigItem strategy : entry.at("pendingMessageLimitStrategy/constantPendingMessageLimitStrategy")) {
                pendingLimit(values, strategy, entry);
            }
        }
        for (ConfigItem shared : entry.at("deadLetterStrategy/sharedDeadLetterStrategy")) {
            shared.named("deadLetterQueue").stream()
                    .filter(queue -> queue.children.isEmpty())
                    .forEach(queue -> queue.unsupported("set dead-letter-queue by hand"));
            deadLetters(
                    values,
                    shared,
                    shared.at("deadLetterQueue/queue").stream()
                            .findFirst()
                            .map(queue -> queue.take("physicalName", DLQ))
                            .orElse(DLQ));
        }
        entry.at("deadLetterStrategy/discarding").forEach(strategy -> deadLetters(values, strategy, ""));
        entry.at("deadLetterStrategy/individualDeadLetterStrategy")
                .forEach(strategy -> individual(values, strategy, kind));
        idleDeletion(values, entry);
        flowControl(entry);
        return values;
    }

    /** Classic counts only the messages beyond the prefetch. */
    private static void pendingLimit(Map<String, String> values, ConfigItem strategy, ConfigItem entry) {
        long limit = strategy.number("limit", -1);
        long prefetch = entry.number("topicPrefetch", Short.MAX_VALUE);
        entry.named("topicPrefetch").forEach(ConfigItem::advise);
        TargetConfig.set(
                strategy,
                values,
                "subscription-limits",
                limit > 0 ? "non-durable=" + (limit + prefetch) + ":drop-oldest" : "none");
    }

    private static void individual(Map<String, String> values, ConfigItem strategy, String kind) {
        String word = kind.equals("queue") ? "Queue" : "Topic";
        // The options for the other kind have no effect.
        List.of(
                        "queuePrefix",
                        "queueSuffix",
                        "topicPrefix",
                        "topicSuffix",
                        "useQueueForQueueMessages",
                        "useQueueForTopicMessages")
                .forEach(strategy::at);
        deadLetters(
                values,
                strategy,
                strategy.value(kind + "Prefix", DLQ + "." + word + ".") + "{name}"
                        + strategy.value(kind + "Suffix", ""));
        if (!Boolean.parseBoolean(strategy.value("useQueueFor" + word + "Messages", "true"))) {
            strategy.unsupported("dead letters go to a queue of that name instead of a topic");
        }
        if (strategy.isOn("destinationPerDurableSubscriber") && kind.equals("topic")) {
            strategy.unsupported("the subscriptions of a topic share one dead-letter queue");
        }
    }

    private static void deadLetters(Map<String, String> values, ConfigItem strategy, String queue) {
        TargetConfig.set(strategy, values, "dead-letter-queue", queue);
        TargetConfig.set(
                strategy,
                values,
                "expiry-queue",
                strategy.take("processExpired", "").equalsIgnoreCase("false") ? "" : queue);
        strategy.child("processNonPersistent")
                .ifPresent(flag -> TargetConfig.set(flag, values, "dead-letter-non-persistent", flag.value()));
    }

    private void idleDeletion(Map<String, String> values, ConfigItem entry) {
        long idleMs = entry.number("inactiveTimeoutBeforeGC", entry.number("inactiveTimoutBeforeGC", 60_000));
        for (ConfigItem flag : entry.named("gcInactiveDestinations")) {
            if (Boolean.parseBoolean(flag.value()) && broker.number("schedulePeriodForDestinationPurge", 0) > 0) {
                TargetConfig.set(flag, values, "delete-after-idle", Math.max(1, idleMs) + "ms");
            } else {
                flag.unnecessary(
                        "Classic deletes nothing unless this is true and schedulePeriodForDestinationPurge is set");
            }
        }
    }

    /** The memory limit bounds a backlog only if that cannot go to disk. */
    private void flowControl(ConfigItem entry) {
        Optional<ConfigItem> cursor = entry.children.stream()
                .filter(policy -> policy.tree().anyMatch(item -> item.name.matches("vm.*Cursor")))
                .findFirst();
        if ((cursor.isPresent() || target.isInMemory())
                && Boolean.parseBoolean(entry.value("producerFlowControl", "true"))) {
            entry.child("memoryLimit")
                    .or(() -> cursor)
                    .ifPresent(
                            limit -> limit.unsupported(
                                    "producers do not wait for memory; to limit the backlog, set max-bytes and overflow: block"));
        }
    }

    private static Map<String, String> redelivery(ConfigItem policy) {
        Map<String, String> values = new TreeMap<>(Map.of("redelivery-blocking", "false"));
        long count = policy.number("maximumRedeliveries", 6);
        long firstMs = policy.number("initialRedeliveryDelay", 1_000);
        long laterMs = policy.number("redeliveryDelay", 1_000);
        long mostMs = policy.number("maximumRedeliveryDelay", -1);
        String factor = policy.take("backOffMultiplier", "5");
        boolean grows = policy.isOn("useExponentialBackOff");
        TargetConfig.set(policy, values, "max-deliveries", count < 0 ? "unlimited" : Long.toString(count + 1));
        TargetConfig.set(policy, values, "redelivery-delay", (grows ? firstMs : laterMs) + "ms");
        TargetConfig.set(policy, values, "redelivery-backoff", grows ? factor : "1");
        if ((grows ? firstMs : laterMs) > 0) {
            TargetConfig.set(
                    policy,
                    values,
                    "redelivery-max-delay",
                    grows && mostMs >= 0 ? Math.max(mostMs, laterMs) + "ms" : "30d");
        }
        if (!grows && firstMs != laterMs) {
            policy.unsupported("the first redelivery waits for redeliveryDelay too");
        }
        return values;
    }

    private static void redeliveryPlugin(ConfigItem plugin) {
        plugin.converted("max-deliveries and redelivery-*");
        plugin.unsupported(
                "when Classic's own client gives a message up, it is a dead letter at once; put this policy into jms.redeliveryPolicy.* of that client's URL");
        Stream.of("fallbackToDeadLetter", "sendToDlqIfMaxRetriesExceeded")
                .flatMap(flag -> plugin.at(flag).stream())
                .filter(flag -> !Boolean.parseBoolean(flag.value()))
                .forEach(flag -> flag.unsupported("dead letters are kept, unless dead-letter-queue is empty"));
    }
}
