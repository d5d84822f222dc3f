package io.corduroy.cli.brokerconfig;

import io.corduroy.protocol.routing.VirtualQueue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts {@code activemq.xml}, apart from its plugins. */
final class ClassicBroker {
    private static final String DLQ = "ActiveMQ.DLQ";
    private static final Map<String, String> DEFAULTS = Map.of(
            "max-deliveries",
            "7",
            "redelivery-delay",
            "1s",
            "redelivery-backoff",
            "1",
            "redelivery-blocking",
            "true",
            "dead-letter-queue",
            DLQ,
            "expiry-queue",
            DLQ,
            "exclusive",
            "false",
            "subscription-limits",
            "none");

    private record Policy(Item entry, Wildcard pattern, Map<String, String> values) {}

    private final Sources sources;
    private final Target target;

    ClassicBroker(Sources sources, Target target) {
        this.sources = sources;
        this.target = target;
    }

    void convert(Item root, Item broker) {
        root.tree().filter(item -> item.name.equals("beans")).forEach(beans -> {
            beans.at("beans");
            beans.children.forEach(this::propertyFiles);
        });
        DEFAULTS.forEach((key, value) -> target.settings.put(Target.DEFAULTS + key, value));
        broker.converted(
                "destinations.defaults has Classic's redelivery, dead letters and expiry; non-persistent messages are kept too");
        broker.child("persistent").ifPresent(target::persistence);
        broker.child("populateJMSXUserID").ifPresent(flag -> target.set(flag, "login.populate-user-id", flag.value()));
        for (String kind : Target.KINDS) {
            for (Item destination : broker.at("destinations/" + kind)) {
                destination.child("name").ifPresent(name -> name.unnecessary("the name of a Spring bean"));
                for (String name : destination.take("physicalName", "").split(",", -1)) {
                    if (target.declare(destination, kind, name.strip()) && kind.equals("queue")) {
                        VirtualQueue.of(name.strip()).ifPresent(queue -> bind(destination, queue));
                    }
                }
            }
            policies(broker, kind);
        }
        broker.at("destinationInterceptors/virtualDestinationInterceptor/virtualDestinations/virtualTopic")
                .forEach(ClassicBroker::virtualTopic);
        broker.at("persistenceAdapter/kahaDB").forEach(store -> store.unnecessary(Advice.STORE));
        broker.at("systemUsage/systemUsage/memoryUsage").forEach(memory -> memory.unnecessary(Advice.MEMORY));
        Connectors connectors = new Connectors(sources, target);
        Optional<Item> ssl = broker.child("sslContext").flatMap(outer -> outer.child("sslContext"));
        broker.at("transportConnectors/transportConnector").forEach(item -> connectors.addClassic(item, ssl));
        connectors.convert();
        if (target.settings.containsKey("tls.enabled")) {
            broker.at("sslContext");
        }
        new ClassicSecurity(sources, target).convert(broker);
    }

    private void propertyFiles(Item bean) {
        if (!bean.name.equals("property-placeholder")
                && !bean.value("class", "").endsWith("PlaceholderConfigurer")) {
            return;
        }
        bean.unnecessary("placeholders are replaced by the conversion");
        bean.tree()
                .filter(item -> item.name.equals("prop"))
                .forEach(prop -> sources.placeholders.found.put(
                        prop.value("key", ""), prop.text.toString().strip()));
        Stream<Item> nested = bean.named("property").stream()
                .filter(property -> property.value("name", "").startsWith("location"))
                .flatMap(Item::tree)
                .filter(item -> item.name.equals("value"));
        for (Item location :
                Stream.concat(bean.named("location").stream(), nested).toList()) {
            for (String name : Item.list(location.text.toString())) {
                sources.find(name)
                        .ifPresentOrElse(
                                file -> {
                                    sources.placeholders.found.putAll(file.properties());
                                    location.converted("read " + file.path());
                                },
                                () -> sources.missing(location));
            }
        }
    }

    /** A declared consumer queue collects messages before its first consumer connects. */
    private void bind(Item origin, VirtualQueue queue) {
        target.declare(origin, "topic", queue.topic().name());
        target.definitions.add(
                origin,
                "subscriptions",
                "topic",
                queue.topic().name(),
                "subscription",
                queue.queue().name(),
                "client-id",
                VirtualQueue.CLIENT_ID,
                "shared",
                "true");
    }

    private static void virtualTopic(Item topic) {
        if (topic.take("name", ">").startsWith("VirtualTopic.")
                && topic.take("prefix", "Consumer.*.").equals("Consumer.*.")
                && !topic.isOn("selectorAware")) {
            topic.converted("virtual topics with these names are built in");
        } else {
            topic.unsupported(
                    "only Consumer.*.VirtualTopic.> without selectorAware exists; rename it, or use shared durable subscriptions");
        }
    }

    /** Classic applies only the closest entry, whereas rules add up. So a rule resets what a wider one sets. */
    private void policies(Item broker, String kind) {
        List<Policy> policies = new ArrayList<>();
        for (Item entry : broker.at("destinationPolicy/policyMap/policyEntries/policyEntry")) {
            Item.list(entry.take(kind, "")).forEach(name -> policies.add(policy(entry, kind, name)));
        }
        broker.at("destinationPolicy/policyMap/defaultEntry/policyEntry")
                .forEach(entry -> policies.add(policy(entry, kind, ">")));
        policies.sort(Comparator.comparing(
                Policy::pattern,
                Wildcard.SPECIFIC_FIRST.thenComparing(pattern -> pattern.words().contains("*"))));
        for (int i = 0; i < policies.size(); i++) {
            Policy policy = policies.get(i);
            policies.stream()
                    .skip(i + 1L)
                    .filter(wider -> wider.pattern.overlaps(policy.pattern))
                    .flatMap(wider -> wider.values.keySet().stream())
                    .forEach(key -> policy.values.computeIfAbsent(key, DEFAULTS::get));
            target.rule(policy.entry, kind, policy.pattern, policy.values);
        }
    }

    private static Policy policy(Item entry, String kind, String name) {
        Policy policy = new Policy(entry, Wildcard.of(name, ">"), new TreeMap<>());
        if (kind.equals("queue")) {
            entry.child("allConsumersExclusiveByDefault")
                    .ifPresent(flag -> Target.set(flag, policy.values, "exclusive", flag.value()));
        } else {
            entry.at("pendingMessageLimitStrategy/constantPendingMessageLimitStrategy")
                    .forEach(strategy -> pendingLimit(policy, strategy));
        }
        for (Item shared : entry.at("deadLetterStrategy/sharedDeadLetterStrategy")) {
            shared.named("deadLetterQueue").stream()
                    .filter(queue -> queue.children.isEmpty())
                    .forEach(queue -> queue.unsupported("set dead-letter-queue by hand"));
            deadLetters(
                    policy,
                    shared,
                    shared.at("deadLetterQueue/queue").stream()
                            .findFirst()
                            .map(queue -> queue.take("physicalName", DLQ))
                            .orElse(DLQ));
        }
        entry.at("deadLetterStrategy/discarding").forEach(strategy -> deadLetters(policy, strategy, ""));
        for (Item individual : entry.at("deadLetterStrategy/individualDeadLetterStrategy")) {
            String word = kind.equals("queue") ? "Queue" : "Topic";
            if (policy.pattern.isName()
                    && individual
                            .take("useQueueFor" + word + "Messages", "true")
                            .equals("true")) {
                deadLetters(
                        policy,
                        individual,
                        individual.take(kind + "Prefix", DLQ + "." + word + ".")
                                + name
                                + individual.take(kind + "Suffix", ""));
            } else {
                individual.unsupported(
                        "these destinations share " + DLQ
                                + " and its readers; set dead-letter-queue on each, or select by JMS_CORDUROY_OriginalDestination");
                expiry(policy, individual, DLQ);
            }
        }
        return policy;
    }

    /** Classic counts only the messages beyond the prefetch. */
    private static void pendingLimit(Policy policy, Item strategy) {
        try {
            long limit = Integer.parseInt(strategy.take("limit", "-1"));
            long prefetch = Integer.parseInt(policy.entry.value("topicPrefetch", "32767"));
            Target.set(
                    strategy,
                    policy.values,
                    "subscription-limits",
                    limit > 0 ? "non-durable=" + (limit + prefetch) + ":drop-oldest" : "none");
        } catch (NumberFormatException e) {
            strategy.unsupported("the limit or prefetch is not a number; set subscription-limits by hand");
        }
    }

    private static void deadLetters(Policy policy, Item strategy, String queue) {
        Target.set(strategy, policy.values, "dead-letter-queue", queue);
        expiry(policy, strategy, queue);
    }

    private static void expiry(Policy policy, Item strategy, String queue) {
        policy.values.put("expiry-queue", queue);
        strategy.child("processExpired")
                .ifPresent(flag -> Target.set(
                        flag, policy.values, "expiry-queue", flag.value().equalsIgnoreCase("false") ? "" : queue));
    }
}
