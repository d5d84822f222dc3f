package io.corduroy.cli.brokerconfig;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts Artemis's addresses, queues and diverts. */
final class ArtemisAddresses {
    /** The elements that have become queues, by name. */
    final Map<String, ConfigItem> queues = new TreeMap<>();

    /** The address of each queue that has another name. Its settings and rights are those of the address. */
    final Map<Wildcard, Wildcard> aliases = new LinkedHashMap<>();

    /** The names of the dead-letter and expiry queues that Artemis creates. Each has an alias for a pattern that covers them. */
    final List<Pattern> generated = new ArrayList<>();

    private final ConfigItem core;
    private final TargetConfig target;
    private final Map<String, List<ConfigItem>> queuesOfAddress = new TreeMap<>();
    private final Set<String> subscriptions = new TreeSet<>();

    ArtemisAddresses(ConfigItem core, TargetConfig target) {
        this.core = core;
        this.target = target;
    }

    void convert() {
        Set<String> forwardedTo = core.tree()
                .filter(item -> item.name.matches("(dead-letter|expiry|forwarding)-address"))
                .map(ConfigItem::value)
                .collect(Collectors.toSet());
        for (ConfigItem address : core.at("addresses/address")) {
            String name = address.take("name", "");
            address.at("anycast/queue").forEach(queue -> anycast(queue, name));
            if (address.child("anycast").isPresent() && queuesOf(name).isEmpty()) {
                target.declare(address, "queue", name);
            }
            if (address.child("multicast").isPresent() && target.declare(address, "topic", name)) {
                address.at("multicast/queue").forEach(queue -> multicast(queue, name, forwardedTo.contains(name)));
            }
        }
        core.named("queues")
                .forEach(old -> old.named("queue").forEach(queue -> note(queue, queue.value("address", ""))));
        core.at("diverts/divert").forEach(this::divert);
    }

    List<ConfigItem> queuesOf(String address) {
        return queuesOfAddress.computeIfAbsent(address, any -> new ArrayList<>());
    }

    /** Whether the rights of an alias's address can apply to any of some queues. */
    boolean mayBeAlias(Wildcard names, Wildcard alias) {
        return names.overlaps(alias)
                && (alias.isName()
                        || !names.isName()
                        || generated.stream()
                                .anyMatch(each -> each.matcher(names.name()).matches()));
    }

    /** The queue that stands for an address to which the broker sends messages. */
    String queueFor(ConfigItem origin, String address) {
        List<ConfigItem> all = queuesOf(address);
        String queue = all.isEmpty() ? address : all.get(0).value("name", "");
        if (all.isEmpty() && !address.isEmpty()) {
            origin.unsupported("Artemis discards these messages while " + address + " has no queue; here the queue "
                    + queue + " keeps them");
        } else if (all.size() > 1
                || all.stream().anyMatch(item -> item.child("filter").isPresent())) {
            origin.unsupported(
                    "of the queues of " + address + ", only " + queue + " gets these messages, whatever its filter");
        }
        return queue;
    }

    private void note(ConfigItem queue, String address) {
        String name = queue.value("name", "");
        queuesOf(address).add(queue);
        if (!name.equals(address)) {
            aliases.put(Wildcard.literal(name), Wildcard.literal(address));
        }
    }

    private void anycast(ConfigItem queue, String address) {
        String name = queue.take("name", "");
        note(queue, address);
        if (target.declare(queue, "queue", name)) {
            queues.put(name, queue);
        }
        if (!name.equals(address)) {
            queue.unsupported("it does not get what clients send to its address; send to the queue's own name");
        }
    }

    /** A subscription serves the most forms of address, but it belongs to one user and takes messages only from its topic. */
    private void multicast(ConfigItem queue, String topic, boolean forwardedTo) {
        String name = queue.take("name", "");
        Optional<String> selector = selector(queue);
        if (selector.isEmpty() || queue.take("durable", "").equals("false") || !subscriptions.add(name)) {
            queue.unsupported(
                    "it is repeated, not durable or filters by core identifiers; let its consumer subscribe with a JMS selector");
        } else if (forwardedTo || ArtemisSecurity.isEnabled(core)) {
            note(queue, topic);
            if (target.bind(queue, topic, name, selector.get())) {
                queues.put(name, queue);
                queue.unsupported(
                        "read it as the queue " + topic + "::" + name
                                + "; a consumer that opens it as a topic or durable subscription gets copies, and leaves it to fill");
            }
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
                        selector.get())
                && name.contains(".")) {
            queue.unsupported("if the name stands for CLIENT-ID.NAME, split it into client-id and subscription in "
                    + ConfigImport.DEFINITIONS);
        }
    }

    private void divert(ConfigItem divert) {
        List.of("name", "routing-name").forEach(divert::at);
        String from = divert.take("address", "");
        String to = divert.take("forwarding-address", "");
        Optional<String> selector = selector(divert);
        String routing = divert.take("routing-type", "STRIP");
        boolean toTopic = target.declared("topic").contains(to);
        if (divert.isOn("exclusive")
                || selector.isEmpty()
                || !target.declared("topic").contains(from)
                || queuesOf(to).isEmpty()
                || !routing.matches(toTopic ? "STRIP|PASS|MULTICAST" : "STRIP|ANYCAST")
                || divert.children.stream().anyMatch(child -> child.name.startsWith("transformer"))) {
            divert.unsupported(
                    "only a plain, non-exclusive divert from a declared multicast address to a declared queue is converted; send to a composite destination instead");
        } else if (target.bind(divert, from, queueFor(divert, to), selector.get())
                && (toTopic || target.declared("queue").contains(from))) {
            divert.unsupported("it copies only what is sent to the topic " + from + ", and only to a queue");
        }
    }

    /** Empty if the filter uses Artemis's own names for headers. */
    private static Optional<String> selector(ConfigItem owner) {
        String text = owner.at("filter").stream()
                .findFirst()
                .map(filter -> filter.take("string", ""))
                .orElse("");
        return text.matches("(?s).*\\b(AMQ[A-Z]|_AMQ_).*") ? Optional.empty() : Optional.of(text);
    }
}
