package io.corduroy.cli.brokerconfig;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts Artemis's address-settings. For each element, the most specific match that has it decides. */
final class ArtemisSettings {
    private record Rule(String element, String setting, UnaryOperator<String> value) {}

    private record Match(ConfigItem item, Wildcard pattern) {}

    private static final List<Rule> RULES = List.of(
            new Rule(
                    "max-delivery-attempts", "max-deliveries", count -> count.equals("0") ? "unlimited" : limit(count)),
            new Rule("redelivery-delay", "redelivery-delay", ms -> ms + "ms"),
            new Rule("max-redelivery-delay", "redelivery-max-delay", ms -> ms + "ms"),
            new Rule("redelivery-delay-multiplier", "redelivery-backoff", factor -> factor),
            new Rule("default-exclusive-queue", "exclusive", flag -> flag),
            new Rule("id-cache-size", "duplicate-ids", ArtemisSettings::cacheSize));

    private static final String ROUTING_TYPE = "default-address-routing-type";

    private final ConfigItem core;
    private final ArtemisAddresses addresses;
    private final TargetConfig target;
    private final List<Match> matches = new ArrayList<>();
    private final List<Match> untranslated = new ArrayList<>();

    ArtemisSettings(ConfigItem core, ArtemisAddresses addresses, TargetConfig target) {
        this.core = core;
        this.addresses = addresses;
        this.target = target;
    }

    void convert() {
        core.converted(
                "as in Artemis, dead letters and expired messages are discarded unless an address-setting names their address");
        Set<String> seen = new TreeSet<>();
        for (ConfigItem item : core.at("address-settings/address-setting")) {
            String text = item.take("match", "");
            Wildcard pattern = Wildcard.of(text, "#");
            if (pattern.isInternal() || text.equals("activemq.management#")) {
                item.unnecessary("there are no management or advisory addresses");
            } else if (!seen.add(text)) {
                item.unnecessary("Artemis ignores a repeated match");
            } else if (pattern.understood()) {
                matches.add(new Match(item, pattern));
            } else {
                Map<String, String> kept = new TreeMap<>();
                List.of("dead-letter", "expiry")
                        .forEach(use ->
                                kept.put(use + "-queue", addresses.queueFor(item, item.value(use + "-address", ""))));
                target.rules.leaveOut(item, kept);
                untranslated.add(new Match(item, pattern));
            }
        }
        matches.sort(Comparator.comparing(Match::pattern, Wildcard.SPECIFIC_FIRST));
        target.rules.add(
                "queue",
                Stream.concat(
                        matches.stream().map(Match::pattern),
                        addresses.queues.keySet().stream().map(Wildcard::literal)),
                this::ofQueues);
        target.rules.add(
                "topic", matches.stream().map(Match::pattern), region -> new Region(region).settings("addresses"));
    }

    /**
     * Follows {@link #convert}. Where no match says otherwise, Artemis makes a new address multicast.
     *
     * @param needed whether a listener takes addresses without a kind; otherwise only a file that has the element gets rules
     */
    void convertDefaultKinds(boolean needed) {
        List<ConfigItem> origins = new ArrayList<>();
        List<String> rules = new ArrayList<>();
        for (Match match : untranslated) { // a queue for too many names loses no message
            if (match.item.value(ROUTING_TYPE, "").equalsIgnoreCase("ANYCAST")) {
                rules.add(new Wildcard(match.pattern.words(), true, true).match("queue"));
            }
        }
        for (Match match : matches) {
            match.item.child(ROUTING_TYPE).ifPresent(type -> {
                new Region(match.pattern).find(ROUTING_TYPE); // reports a tie
                origins.add(type);
                rules.add(match.pattern.match(type.value().equalsIgnoreCase("MULTICAST") ? "topic" : "queue"));
            });
        }
        if (origins.isEmpty() && !needed) {
            return;
        }
        rules.add("topic:*");
        List<String> reached = new ArrayList<>();
        for (String rule : rules) {
            if (rule.equals("queue:*")) {
                break;
            }
            reached.add(rule);
            if (rule.equals("topic:*")) {
                break;
            }
        }
        for (ConfigItem origin : origins.isEmpty() ? List.of(core) : origins) {
            target.set(origin, "gateway.default-kinds", String.join(",", reached));
        }
        if (needed && !reached.isEmpty()) {
            core.differsByDefault(
                    "reply-to",
                    "a JMS client replies to a queue if an AMQP or STOMP reply address states no kind; declare that queue, or its subscriber may get a topic");
        }
    }

    private Map<String, String> ofQueues(Wildcard names) {
        ConfigItem queue = names.isName() ? addresses.queues.get(names.name()) : null;
        Wildcard address = queue == null ? names : addresses.aliases.getOrDefault(names, names);
        Map<String, String> values = new Region(address).settings("queues");
        if (!address.equals(names)) {
            values.replaceAll((key, value) -> value.replace("{name}", address.name()));
        }
        if (queue != null) {
            queue.child("exclusive").ifPresent(flag -> TargetConfig.set(flag, values, "exclusive", flag.value()));
        }
        return values;
    }

    /** Addresses to which the same matches apply. */
    private final class Region {
        private final List<Match> covering;
        private final Map<String, String> values =
                new TreeMap<>(Map.of("dead-letter-queue", "", "expiry-queue", "", "redelivery-backoff", "1"));

        Region(Wildcard names) {
            covering = matches.stream()
                    .filter(match -> match.pattern.covers(names))
                    .toList();
        }

        /** The argument is Artemis's word for the kind of destination. */
        Map<String, String> settings(String plural) {
            core.child("id-cache-size")
                    .ifPresent(size -> TargetConfig.set(size, values, "duplicate-ids", cacheSize(size.value())));
            for (Rule rule : RULES) {
                find(rule.element)
                        .ifPresent(
                                item -> TargetConfig.set(item, values, rule.setting, rule.value.apply(item.value())));
            }
            if (find("max-redelivery-delay").isEmpty()) { // the default is ten times the delay
                find("redelivery-delay")
                        .filter(delay -> !delay.value().equals("0"))
                        .ifPresent(delay ->
                                TargetConfig.set(delay, values, "redelivery-max-delay", delay.value() + "0ms"));
            }
            forwarding("dead-letter", "DLQ.");
            forwarding("expiry", "EXP.");
            limits();
            creation();
            deletion("auto-delete-" + plural);
            return values;
        }

        private void forwarding(String use, String defaultPrefix) {
            Optional<ConfigItem> own =
                    find("auto-create-" + use + "-resources").filter(flag -> Boolean.parseBoolean(flag.value()));
            String prefix = value(use + "-queue-prefix", defaultPrefix);
            String template = prefix + "{name}" + value(use + "-queue-suffix", "");
            find(use + "-address").ifPresent(address -> {
                String name = address.value();
                if (!name.isEmpty()
                        && !new Region(Wildcard.literal(name))
                                .value("address-full-policy", "PAGE")
                                .equals("PAGE")) {
                    address.unsupported("these messages are kept even if " + name + " is full");
                }
                if (own.isEmpty() || name.isEmpty()) {
                    TargetConfig.set(address, values, use + "-queue", addresses.queueFor(address, name));
                    return;
                }
                values.put(use + "-queue", name); // in case the template is refused
                TargetConfig.set(own.get(), values, use + "-queue", template);
                if (!addresses.queuesOf(name).isEmpty()) {
                    own.get().unsupported("the queues that " + name + " declares get no copy of these messages");
                }
                if (value("dead-letter-address", "").equals(value("expiry-address", ""))) {
                    own.get()
                            .unsupported("dead and expired messages share " + name
                                    + ", but here each goes to one queue only");
                }
                if (ArtemisSecurity.isEnabled(core)
                        && core.at("security-settings/security-setting").size() > 1) {
                    addresses.generated.add(Pattern.compile(
                            Pattern.quote(prefix) + "(?s).+" + Pattern.quote(value(use + "-queue-suffix", ""))));
                    addresses.aliases.merge(
                            Wildcard.of(prefix.substring(0, prefix.lastIndexOf('.') + 1) + "#", "#"),
                            Wildcard.literal(name),
                            (one, other) -> one.equals(other) ? one : Wildcard.EVERYTHING);
                    own.get()
                            .unsupported("rights on " + name
                                    + " do not extend to these queues; use \"corduroy acl grant\" on queue:"
                                    + template.replace("{name}", "*"));
                }
            });
        }

        /** Under PAGE the sizes are no limit, but the point at which messages go to disk. */
        private void limits() {
            Optional<ConfigItem> bytes = find("max-size-bytes");
            Optional<ConfigItem> messages = find("max-size-messages");
            find("address-full-policy")
                    .filter(policy -> !policy.value().equals("PAGE"))
                    .ifPresent(policy -> {
                        bytes.ifPresent(size -> TargetConfig.set(size, values, "max-bytes", limit(size.value())));
                        messages.ifPresent(size -> TargetConfig.set(size, values, "max-messages", limit(size.value())));
                        TargetConfig.set(
                                policy, values, "overflow", policy.value().equals("BLOCK") ? "block" : "reject");
                        if (!policy.value().matches("BLOCK|FAIL")) {
                            policy.unsupported("a send to a full destination fails instead; see overflow: drop-oldest");
                        }
                        bytes.filter(size -> !size.value().equals("-1"))
                                .ifPresent(size -> size.unsupported(
                                        "max-bytes counts stored bytes instead of memory, so more messages fit"));
                        String global =
                                "no limit covers all destinations together; set max-bytes or max-messages on each";
                        core.children.stream()
                                .filter(item -> item.name.startsWith("global-max-")
                                        && !item.value().equals("-1"))
                                .forEach(item -> item.unsupported(global));
                        if (core.child("global-max-size").isEmpty()) {
                            policy.unsupported("Artemis also applies it at half of its heap, but " + global);
                        }
                    });
        }

        /** The widest region comes first, and decides for all. */
        private void creation() {
            List<String> flags = List.of("auto-create-queues", "auto-create-addresses");
            String chosen = target.settings.computeIfAbsent(
                    "destinations.auto-create",
                    key -> String.valueOf(flags.stream().allMatch(flag -> Boolean.parseBoolean(value(flag, "true")))));
            boolean same = flags.stream().allMatch(flag -> value(flag, "true").equalsIgnoreCase(chosen));
            for (String name : flags) {
                find(name).ifPresent(flag -> {
                    if (same) {
                        flag.converted("destinations.auto-create: " + chosen);
                    } else {
                        flag.unsupported("destinations.auto-create is " + chosen
                                + " for all queues and topics; limit it with the create right");
                    }
                });
            }
            for (String name : List.of("auto-create-jms-queues", "auto-create-jms-topics")) {
                find(name)
                        .filter(flag -> !flag.value().equalsIgnoreCase(chosen))
                        .ifPresent(flag -> flag.unsupported(
                                "only older releases of Artemis read it; destinations.auto-create is " + chosen));
            }
        }

        /** Without a delay, Artemis deletes at its next scan. */
        private void deletion(String element) {
            String delayMs = value(element + "-delay", "0");
            long scanMs = core.number("address-queue-scan-period", 30_000);
            find(element)
                    .filter(flag -> Boolean.parseBoolean(flag.value()) && scanMs > 0)
                    .ifPresent(flag -> TargetConfig.set(
                            flag,
                            values,
                            "delete-after-idle",
                            (delayMs.equals("0") ? Long.toString(scanMs) : delayMs) + "ms"));
        }

        private String value(String element, String otherwise) {
            return find(element).map(ConfigItem::value).orElse(otherwise);
        }

        private Optional<ConfigItem> find(String element) {
            List<Match> having = covering.stream()
                    .filter(match -> !match.item.at(element).isEmpty())
                    .toList();
            for (Match other : having) {
                Match first = having.get(0);
                if (Wildcard.SPECIFIC_FIRST.compare(first.pattern, other.pattern) == 0
                        && !first.item.value(element, "").equals(other.item.value(element, ""))) {
                    first.item
                            .named(element)
                            .forEach(item -> item.unsupported("Artemis may prefer " + other.item.value("match", "")
                                    + " where both match; this one applies"));
                }
            }
            return having.stream().findFirst().flatMap(match -> match.item.child(element));
        }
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
