package io.corduroy.cli.brokerconfig;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Converts {@code broker.xml}, apart from its security. */
final class ArtemisBroker {
    private record Rule(String element, String setting, UnaryOperator<String> value) {}

    private record AddressSetting(Item item, Wildcard pattern) {}

    private final List<Rule> rules = List.of(
            new Rule("dead-letter-address", "dead-letter-queue", this::queueOf),
            new Rule("expiry-address", "expiry-queue", this::queueOf),
            new Rule("max-delivery-attempts", "max-deliveries", ArtemisBroker::limit),
            new Rule("redelivery-delay", "redelivery-delay", ms -> ms + "ms"),
            new Rule("max-redelivery-delay", "redelivery-max-delay", ms -> ms + "ms"),
            new Rule("redelivery-delay-multiplier", "redelivery-backoff", factor -> factor),
            new Rule("default-exclusive-queue", "exclusive", flag -> flag),
            new Rule("id-cache-size", "duplicate-ids", ArtemisBroker::cacheSize));

    private final Sources sources;
    private final Target target;
    private final Map<String, String> addressOfQueue = new LinkedHashMap<>();
    private final Set<String> subscriptions = new TreeSet<>();
    private final List<AddressSetting> addressSettings = new ArrayList<>();

    ArtemisBroker(Sources sources, Target target) {
        this.sources = sources;
        this.target = target;
    }

    void convert(Item root, Item core) {
        root.at("core");
        target.settings.put(Target.DEFAULTS + "dead-letter-queue", "");
        target.settings.put(Target.DEFAULTS + "expiry-queue", "");
        target.settings.put(Target.DEFAULTS + "redelivery-backoff", "1");
        core.converted(
                "as in Artemis, dead letters and expired messages are discarded unless an address-setting names their address");
        core.child("persistence-enabled").ifPresent(target::persistence);
        core.child("populate-validated-user")
                .ifPresent(flag -> target.set(flag, "login.populate-user-id", flag.value()));
        core.child("id-cache-size")
                .ifPresent(size -> target.set(size, Target.DEFAULTS + "duplicate-ids", cacheSize(size.value())));
        core.at("addresses/address").forEach(this::address);
        for (Item queue : core.named("queues").stream()
                .flatMap(old -> old.named("queue").stream())
                .toList()) {
            addressOfQueue.put(queue.value("name", ""), queue.value("address", ""));
        }
        Optional<Item> dialect = core.child("wildcard-addresses")
                .filter(item -> !(item.value("delimiter", ".")
                                + item.value("any-words", "#")
                                + item.value("single-word", "*"))
                        .equals(".#*"));
        if (dialect.isEmpty()) {
            addressSettings(core);
        } else {
            List.of("dead-letter-queue", "expiry-queue")
                    .forEach(key -> target.settings.put(Target.DEFAULTS + key, "DLQ"));
            core.named("address-settings")
                    .forEach(
                            item -> item.unsupported(
                                    "not read because of wildcard-addresses, so dead and expired messages go to DLQ; convert a copy that uses . * and #"));
        }
        Connectors connectors = new Connectors(sources, target);
        core.at("acceptors/acceptor").forEach(connectors::addArtemis);
        connectors.convert();
        new ArtemisSecurity(sources, target).convert(core, dialect, addressOfQueue);
    }

    private void address(Item address) {
        String name = address.take("name", "");
        List<Item> queues = address.at("anycast/queue");
        queues.forEach(queue -> queue(queue, name));
        if (queues.isEmpty()) {
            address.child("anycast").ifPresent(anycast -> target.declare(address, "queue", name));
        }
        if (address.child("multicast").isPresent() && target.declare(address, "topic", name)) {
            address.at("multicast/queue").forEach(queue -> subscription(queue, name));
        }
    }

    private void queue(Item queue, String address) {
        String name = queue.take("name", "");
        addressOfQueue.put(name, address);
        if (target.declare(queue, "queue", name)) {
            Map<String, String> values = new TreeMap<>();
            queue.child("exclusive").ifPresent(flag -> Target.set(flag, values, "exclusive", flag.value()));
            target.rule(queue, "queue", Wildcard.literal(name), values);
        }
        if (!name.equals(address)) {
            queue.unsupported(
                    "it gets neither the messages nor the settings and rights of its address; use the queue's own name for these");
        }
    }

    private void subscription(Item queue, String topic) {
        String name = queue.take("name", "");
        String selector = queue.at("filter").stream()
                .findFirst()
                .map(filter -> filter.take("string", ""))
                .orElse("");
        if (selector.matches("(?s).*\\bAMQ[A-Z].*")
                || queue.take("durable", "").equals("false")
                || !subscriptions.add(name)) {
            queue.unsupported(
                    "it is repeated, not durable or filters by core identifiers; let its consumer subscribe with a JMS selector");
        } else if (target.definitions.add(
                        queue,
                        "subscriptions",
                        "topic",
                        topic,
                        "subscription",
                        name,
                        "shared",
                        "true",
                        "selector",
                        selector)
                && name.contains(".")) {
            queue.unsupported("if the name stands for CLIENT-ID.NAME, split it into client-id and subscription in "
                    + ConfigImport.DEFINITIONS);
        }
    }

    /** As here, the most specific match that has a setting decides it. */
    private void addressSettings(Item core) {
        for (Item item : core.at("address-settings/address-setting")) {
            Wildcard pattern = Wildcard.of(item.take("match", ""), "#");
            if (pattern.isInternal() || item.value("match", "").equals("activemq.management#")) {
                item.unnecessary("there are no management or advisory addresses");
            } else {
                addressSettings.add(new AddressSetting(item, pattern));
            }
        }
        addressSettings.sort(Comparator.comparing(AddressSetting::pattern, Wildcard.SPECIFIC_FIRST));
        for (AddressSetting setting : addressSettings) {
            Map<String, String> values = new TreeMap<>();
            for (Rule rule : rules) {
                setting.item
                        .child(rule.element)
                        .ifPresent(item -> Target.set(item, values, rule.setting, rule.value.apply(item.value())));
            }
            if (effective(setting, "max-redelivery-delay").isEmpty()) { // the default is ten times the delay
                setting.item
                        .child("redelivery-delay")
                        .filter(delay -> !delay.value().equals("0"))
                        .ifPresent(delay -> Target.set(delay, values, "redelivery-max-delay", delay.value() + "0ms"));
            }
            limits(setting, values);
            if (setting.pattern.isEverything()) {
                values.forEach((key, value) -> target.settings.put(Target.DEFAULTS + key, value));
                setting.item.converted("destinations.defaults");
                List<Item> flags = setting.item.children.stream()
                        .filter(item -> item.name.matches("auto-create-(queues|addresses|jms-queues|jms-topics)"))
                        .toList();
                boolean all = flags.stream().allMatch(flag -> Boolean.parseBoolean(flag.value()));
                flags.forEach(flag -> target.set(flag, "destinations.auto-create", String.valueOf(all)));
            } else {
                Target.KINDS.forEach(kind -> target.rule(setting.item, kind, setting.pattern, values));
            }
        }
    }

    /** Under PAGE the sizes are no limit, but the point at which messages go to disk. */
    private void limits(AddressSetting setting, Map<String, String> values) {
        String policy = effective(setting, "address-full-policy").orElse("PAGE");
        Optional<Item> own = setting.item.child("address-full-policy");
        for (String unit : List.of("bytes", "messages")) {
            String size = policy.equals("PAGE")
                    ? "-1"
                    : effective(setting, "max-size-" + unit).orElse("-1");
            setting.item
                    .child("max-size-" + unit)
                    .or(() -> own)
                    .ifPresent(origin -> Target.set(origin, values, "max-" + unit, limit(size)));
        }
        own.ifPresent(item -> {
            Target.set(item, values, "overflow", policy.equals("BLOCK") ? "block" : "reject");
            if (!policy.matches("PAGE|BLOCK|FAIL")) {
                item.unsupported("a send to a full destination fails instead; see overflow: drop-oldest");
            }
        });
    }

    private Optional<String> effective(AddressSetting setting, String element) {
        return Stream.concat(
                        Stream.of(setting),
                        addressSettings.stream().filter(wider -> wider.pattern.covers(setting.pattern)))
                .flatMap(each -> each.item.child(element).stream())
                .findFirst()
                .map(Item::value);
    }

    private String queueOf(String address) {
        return addressOfQueue.containsKey(address)
                ? address
                : addressOfQueue.entrySet().stream()
                        .filter(queue -> queue.getValue().equals(address))
                        .map(Map.Entry::getKey)
                        .findFirst()
                        .orElse(address);
    }

    /** Artemis's units are all binary. */
    private static String limit(String value) {
        return value.equals("-1")
                ? "unlimited"
                : value.toUpperCase(Locale.ROOT).replaceFirst("\\s*([KMG])I?B?$", "$1iB");
    }

    private static String cacheSize(String value) {
        return value.equals("0") ? "none" : value;
    }
}
