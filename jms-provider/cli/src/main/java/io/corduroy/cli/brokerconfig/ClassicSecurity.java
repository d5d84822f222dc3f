package io.corduroy.cli.brokerconfig;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts Classic's plugins. The rights of all matching entries add up, as they do here. */
final class ClassicSecurity {
    private static final List<Map.Entry<String, String>> RIGHTS =
            List.of(Map.entry("read", "consume,browse"), Map.entry("write", "send"), Map.entry("admin", "create"));

    /** Plugins that are known to deny nothing. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(logging|statistics|timeStamping|discardingDLQ|forcePersistencyMode|udpTrace|multicastTrace|subQueueSelectorCache)BrokerPlugin"
                    + "|(redelivery|runtimeConfiguration|traceBrokerPath|connectionDotFile|destinationDotFile)Plugin");

    private final SourceFiles sources;
    private final TargetConfig target;
    private final AccessConverter access;

    ClassicSecurity(SourceFiles sources, TargetConfig target) {
        this.sources = sources;
        this.target = target;
        this.access = target.access;
    }

    void convert(ConfigItem broker) {
        List<ConfigItem> lists = broker.at("plugins");
        List<ConfigItem> plugins =
                lists.stream().flatMap(list -> list.children.stream()).toList();
        // A second plugin of a kind restricts the first, and is left unhandled.
        plugins.stream()
                .filter(plugin -> plugin.name.matches("(simple|jaas)AuthenticationPlugin"))
                .findFirst()
                .ifPresent(this::authentication);
        plugins.stream()
                .filter(plugin -> plugin.name.equals("authorizationPlugin"))
                .findFirst()
                .ifPresent(this::authorization);
        plugins.stream()
                .filter(plugin -> !HARMLESS.matcher(plugin.name).matches())
                .flatMap(plugin -> plugin.unhandled().stream())
                .forEach(access::distrust);
        lists.stream().filter(list -> !list.value().isEmpty()).forEach(access::distrust);
        broker.tree()
                .filter(item -> item.name.equals("messageAuthorizationPolicy"))
                .forEach(access::distrust);
        // Spring's generic syntax can set plugins too, and a custom interceptor can reject.
        broker.named("property").forEach(access::distrust);
        broker.at("destinationInterceptors/bean").forEach(access::distrust);
    }

    private void authentication(ConfigItem plugin) {
        if (plugin.name.startsWith("jaas")) {
            plugin.take("discoverLoginConfig", "");
            new JaasLogins(sources, target, "group").convert(plugin, plugin.take("configuration", "activemq-domain"));
            return;
        }
        access.requireLogin();
        plugin.converted("login.users");
        plugin.child("anonymousUser").ifPresent(name -> name.unnecessary("an anonymous client has no name"));
        String anonymousGroup = plugin.take("anonymousGroup", "anonymous");
        if (Boolean.parseBoolean(plugin.take("anonymousAccessAllowed", ""))) {
            target.set(plugin, "login.anonymous", "true");
            access.assign(plugin, AccessConverter.ANONYMOUS, anonymousGroup);
        }
        List<ConfigItem> users = new ArrayList<>(plugin.at("users/authenticationUser"));
        Collections.reverse(users); // the last of a name counts
        for (ConfigItem user : users) {
            String name = user.take("username", "");
            List<String> groups = ConfigItem.list(user.take("groups", ""));
            if (access.user(
                    user,
                    name,
                    user.at("password").stream()
                            .findFirst()
                            .map(ConfigItem::exactValue)
                            .orElse(""))) {
                groups.forEach(group -> access.assign(user, "user:" + name, group));
            }
        }
    }

    private void authorization(ConfigItem plugin) {
        access.enforce();
        plugin.converted("enforce-access-rules");
        plugin.tree()
                .filter(item -> item.name.equals("groupClass")
                        && item.value().equals("org.apache.activemq.jaas.GroupPrincipal"))
                .forEach(item -> item.unnecessary("the default"));
        for (ConfigItem map : plugin.at("map/authorizationMap")) {
            map.at("authorizationEntries/authorizationEntry").forEach(this::entry);
            for (ConfigItem entry : map.at("defaultEntry/authorizationEntry")) {
                TargetConfig.KINDS.forEach(kind -> grant(entry, kind, Wildcard.of(">", ">")));
            }
            temporaries(map);
        }
        plugin.tree()
                .filter(item ->
                        item.name.matches("map|authorizationEntries|defaultEntry|tempDestinationAuthorizationEntry")
                                && !item.value().isEmpty())
                .forEach(access::distrust);
    }

    private void entry(ConfigItem entry) {
        List<ConfigItem> names = Stream.of("queue", "topic", "tempQueue", "tempTopic")
                .flatMap(kind -> entry.at(kind).stream())
                .toList();
        RIGHTS.forEach(right -> entry.take(right.getKey(), ""));
        if (names.size() != 1
                || !TargetConfig.KINDS.contains(names.get(0).name)
                || names.get(0).value().contains("?")) {
            entry.unsupported(
                    "not granted: an entry needs either a queue or a topic, without options; use \"corduroy acl grant\"");
        } else {
            ConfigItem.list(names.get(0).value())
                    .forEach(name -> grant(entry, names.get(0).name, Wildcard.of(name, ">")));
        }
    }

    private void grant(ConfigItem entry, String kind, Wildcard pattern) {
        if (pattern.isInternal()) {
            entry.unnecessary("clients need no rights on advisory topics");
            return;
        }
        List<Wildcard> parts = pattern.parts().isEmpty() ? pattern.among(target.declared(kind)) : pattern.parts();
        if (pattern.parts().isEmpty()) {
            entry.unsupported(
                    "no pattern matches the same names, so it is granted only on declared destinations; \"corduroy acl grant\" on "
                            + kind + ":" + pattern.glob() + " would permit more");
        }
        if (kind.equals("queue") && pattern.name().startsWith("Consumer.")) {
            entry.unsupported(
                    "the first consumer of a virtual topic's queue also needs consume on the topic; grant it unless another entry does, or create the queue first");
        }
        for (Map.Entry<String, String> right : RIGHTS) {
            for (String principal : principals(entry.take(right.getKey(), ""))) {
                parts.forEach(part -> access.grant(entry, principal, right.getValue(), kind + ":" + part.glob()));
            }
        }
        entry.child("admin")
                .ifPresent(admin ->
                        admin.unsupported("it gives create only; destroyDestination needs manage, which permits more"));
    }

    /** Without an entry Classic permits everything on temporary destinations. Here the creator can always read one. */
    private void temporaries(ConfigItem map) {
        Optional<ConfigItem> entry =
                map.at("tempDestinationAuthorizationEntry/tempDestinationAuthorizationEntry").stream()
                        .reduce((first, last) -> last);
        Function<String, List<String>> holders =
                right -> principals(entry.map(item -> item.take(right, "")).orElse("*"));
        ConfigItem origin = entry.orElse(map);
        List<String> readers = holders.apply("read");
        holders.apply("write").forEach(principal -> access.grant(origin, principal, "send", AccessConverter.TEMPORARY));
        for (String principal : holders.apply("admin")) {
            if (readers.contains(principal) || readers.contains("user:*")) {
                access.grant(origin, principal, "create", AccessConverter.TEMPORARY);
            } else {
                origin.unsupported(
                        principal + " lacks read, which create on temporary:* includes; use \"corduroy acl grant\"");
            }
        }
    }

    private List<String> principals(String groups) {
        if (ConfigItem.list(groups).contains("*")) {
            return target.settings.containsKey("login.anonymous")
                    ? List.of("user:*", AccessConverter.ANONYMOUS)
                    : List.of("user:*");
        }
        return ConfigItem.list(groups).stream().map(group -> "role:" + group).toList();
    }
}
