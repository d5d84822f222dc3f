package io.corduroy.cli.brokerconfig;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Converts Artemis's security. There the most specific match alone decides, whereas grants here add up and have no exceptions.
 * So a role gets a pattern only if every match that can take precedence within it also permits the role.
 */
final class ArtemisSecurity {
    /** A right, and all the permissions that it amounts to. The first is the one that asks for it. */
    private record Right(String kind, String name, List<String> needs) {}

    private static final List<Right> RIGHTS = List.of(
            new Right("queue", "send", List.of("send")),
            new Right("queue", "consume", List.of("consume")),
            new Right("queue", "browse", List.of("browse")),
            new Right("queue", "create", List.of("createDurableQueue", "createAddress")),
            new Right("topic", "send", List.of("send")),
            new Right(
                    "topic",
                    "consume",
                    List.of("consume", "createNonDurableQueue", "createDurableQueue", "deleteDurableQueue")),
            new Right("topic", "create", List.of("createAddress")),
            new Right("temporary", "send", List.of("send")),
            new Right("temporary", "create", List.of("createNonDurableQueue", "createAddress", "consume")));

    private static final String TEMPORARY_NAME = "00000000-0000-0000-0000-000000000000";

    /** A security-setting. One for {@code address::queue} has the address as its pattern, and only restricts. */
    private record Match(ConfigItem item, Wildcard pattern, boolean ofQueue, Map<String, Set<String>> roles) {
        boolean permits(String role, Right right) {
            return right.needs.stream()
                    .allMatch(type -> roles.getOrDefault(type, Set.of()).contains(role));
        }
    }

    private final SourceFiles sources;
    private final TargetConfig target;
    private final List<Match> matches = new ArrayList<>();

    private final ArtemisAddresses addresses;

    private final List<Wildcard> temporaryNames = new ArrayList<>(List.of(Wildcard.literal(TEMPORARY_NAME)));

    ArtemisSecurity(SourceFiles sources, TargetConfig target, ArtemisAddresses addresses) {
        this.addresses = addresses;
        this.sources = sources;
        this.target = target;
    }

    static boolean isEnabled(ConfigItem core) {
        return core.child("security-enabled").isEmpty() || core.isOn("security-enabled");
    }

    void convert(ConfigItem core, Optional<ConfigItem> dialect) {
        extensions(core);
        List<ConfigItem> switches = core.named("security-enabled");
        if (!isEnabled(core)) {
            switches.forEach(item -> item.converted("no users and no access rules"));
            core.named("security-settings").forEach(item -> item.unnecessary("security is disabled"));
            return;
        }
        target.access.enforce();
        switches.forEach(item -> item.converted("enforce-access-rules"));
        dialect.ifPresent(target.access::distrust);
        new JaasLogins(sources, target, "role").convert(core, domain());

        Stream.of("temporary-queue-namespace", "uuid-namespace")
                .flatMap(name -> core.named(name).stream())
                .forEach(space -> temporaryNames.add(Wildcard.literal(space.value() + "." + TEMPORARY_NAME)));
        Map<String, List<String>> mapped = new TreeMap<>();
        for (ConfigItem mapping : core.at("security-settings/role-mapping")) {
            mapped.computeIfAbsent(mapping.take("from", ""), any -> new ArrayList<>())
                    .addAll(ConfigItem.list(mapping.take("to", "")));
            mapping.converted("both roles get the grants");
        }
        Map<String, ConfigItem> latest = new LinkedHashMap<>();
        for (ConfigItem item : core.at("security-settings/security-setting")) {
            Optional.ofNullable(latest.put(
                            item.child("match").map(ConfigItem::exactValue).orElse(""), item))
                    .ifPresent(earlier -> earlier.tree()
                            .forEach(part -> part.unnecessary("Artemis uses the last setting of a match")));
        }
        latest.values().forEach(item -> read(item, mapped));
        core.named("security-settings").stream()
                .skip(1)
                .forEach(target.access::distrust); // Artemis reads only the first
        core.named("security-settings").forEach(item -> item.unhandled().forEach(target.access::distrust));
        for (Match match : matches) {
            if (match.ofQueue) {
                match.item.unsupported(
                        "there are no rights on one queue of an address; use \"corduroy acl grant\" on the queue or topic");
            } else {
                RIGHTS.forEach(right -> match.roles
                        .getOrDefault(right.needs.get(0), Set.of())
                        .forEach(role -> grant(match, role, right)));
            }
        }
    }

    /** Code and overrides that can reject clients. */
    private void extensions(ConfigItem core) {
        for (ConfigItem plugin : core.at("broker-plugins/broker-plugin")) {
            if (plugin.value("class-name", "")
                    .matches("org\\.apache\\.activemq\\..*\\.(Logging|Notification)ActiveMQServerPlugin")) {
                plugin.unsupported("use the audit log and metrics");
            } else {
                target.access.distrust(plugin);
            }
        }
        core.children.stream()
                .filter(item ->
                        item.name.matches("remoting-.*interceptors|connection-routers") && !item.children.isEmpty())
                .forEach(target.access::distrust);
        sources.find("broker.properties")
                .ifPresent(file -> file.properties().keySet().forEach(key -> {
                    ConfigItem item = sources.root(file.name(), key);
                    item.unsupported("broker.properties is not converted; move the value into broker.xml");
                    if (key.matches("(?i).*(security|acceptor|plugin|interceptor|jaas|wildcard).*")) {
                        target.access.distrust(item);
                    }
                }));
    }

    private String domain() {
        return sources.find("bootstrap.xml")
                .map(sources::xml)
                .flatMap(bootstrap -> {
                    bootstrap.named("security-manager").forEach(target.access::distrust);
                    bootstrap.at("server").forEach(server -> server.unnecessary("the command line names the file"));
                    return bootstrap.child("jaas-security");
                })
                .map(jaas -> {
                    String domain = jaas.take("domain", "activemq");
                    jaas.converted("selects the entry of login.config");
                    jaas.unhandled().forEach(target.access::distrust);
                    return domain;
                })
                .orElse("activemq");
    }

    private void read(ConfigItem item, Map<String, List<String>> mapped) {
        item.take("match", "");
        String[] name =
                item.child("match").map(ConfigItem::exactValue).orElse("").split("::", 2);
        Match match = new Match(
                item,
                Wildcard.of(name[0].replace("activemq.management#", "activemq.management.#"), "#"),
                name.length > 1,
                new TreeMap<>());
        for (ConfigItem permission : item.at("permission")) {
            String type = permission.take("type", "").replace("TempQueue", "NonDurableQueue");
            Set<String> roles = match.roles.computeIfAbsent(type, any -> new TreeSet<>());
            roles.addAll(ConfigItem.list(permission.take("roles", "")));
            for (String role : permission.value("roles", "").split(",", -1)) { // Artemis maps before it trims
                roles.addAll(mapped.getOrDefault(role, List.of()));
            }
            if (type.equals("deleteNonDurableQueue")) {
                permission.unnecessary("a client can always delete its own");
            } else if (RIGHTS.stream().noneMatch(right -> right.needs.contains(type))) {
                permission.unsupported(
                        "not granted: monitor, manage and admin permit more; use \"corduroy acl grant\"");
            }
        }
        if (match.pattern.isInternal()) {
            item.unnecessary("there are no management or advisory addresses");
        } else {
            item.converted("for its names, only the roles that it lists can get rights");
            matches.add(match);
        }
    }

    private void grant(Match match, String role, Right right) {
        boolean temporary = right.kind.equals("temporary");
        if (temporary && temporaryNames.stream().noneMatch(match.pattern::covers)) {
            return;
        }
        String denied = "role:" + role + " does not get " + right.name + " on " + right.kind + ":"
                + (temporary ? "*" : match.pattern.glob());
        String advice = "; use \"corduroy acl grant\" if that is acceptable";
        if (!match.permits(role, right)) {
            match.item.unsupported(denied + ", which amounts to " + String.join(" + ", right.needs) + advice);
        } else if (temporary && temporaryNames.stream().allMatch(name -> permitted(name, role, right))) {
            target.access.grant(match.item, "role:" + role, right.name, AccessConverter.TEMPORARY);
        } else if (temporary) {
            match.item.unsupported(denied + ", which another match may deny" + advice);
        } else {
            Predicate<Wildcard> safe = part -> permitted(part, role, right)
                    && addresses.aliases.entrySet().stream()
                            .noneMatch(alias -> right.kind.equals("queue")
                                    && addresses.mayBeAlias(part, alias.getKey())
                                    && !permitted(alias.getValue(), role, right));
            List<Wildcard> parts = new ArrayList<>(match.pattern.parts());
            if (parts.isEmpty() || parts.removeIf(safe.negate())) {
                match.pattern.among(target.declared(right.kind)).stream()
                        .filter(safe)
                        .forEach(parts::add);
                match.item.unsupported(denied
                        + ", which includes names that Artemis may deny; it keeps the permitted declared destinations"
                        + advice);
            }
            addresses.aliases.forEach((queue, address) -> {
                if (right.kind.equals("queue")
                        && queue.isName()
                        && match.pattern.covers(address)
                        && permitted(address, role, right)) {
                    parts.add(queue);
                }
            });
            parts.forEach(part ->
                    target.access.grant(match.item, "role:" + role, right.name, right.kind + ":" + part.glob()));
        }
    }

    /** Whether Artemis is sure to permit it on all of these names. */
    private boolean permitted(Wildcard names, String role, Right right) {
        Optional<Wildcard> closest = matches.stream()
                .filter(match -> !match.ofQueue)
                .map(Match::pattern)
                .filter(pattern -> pattern.covers(names))
                .min(Wildcard.SPECIFIC_FIRST);
        return closest.isPresent()
                && matches.stream()
                        .filter(match -> match.pattern.overlaps(names))
                        .filter(match -> match.ofQueue
                                ? !right.name.equals("send")
                                : Wildcard.SPECIFIC_FIRST.compare(match.pattern, closest.get()) <= 0)
                        .allMatch(match -> match.permits(role, right));
    }
}
