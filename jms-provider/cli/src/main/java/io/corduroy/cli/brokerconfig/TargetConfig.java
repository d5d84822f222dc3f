package io.corduroy.cli.brokerconfig;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.LiteralCheck;
import io.corduroy.server.config.NodeConfig;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The configuration that the rules build. */
final class TargetConfig {
    static final String DEFAULTS = "destinations.defaults.";
    static final List<String> KINDS = List.of("queue", "topic");

    final Path directory;
    final Map<String, String> settings = new TreeMap<>();

    final Map<String, String> files = new LinkedHashMap<>();
    final DefinitionsFile definitions = new DefinitionsFile();
    final AccessConverter access = new AccessConverter();

    final DestinationRules rules = new DestinationRules();

    private final Set<List<String>> bindings = new LinkedHashSet<>();
    private final Map<String, Set<String>> declared = new TreeMap<>();

    TargetConfig(Path directory) {
        this.directory = directory;
        settings.put("node.data", directory.resolve("data").toString());
        settings.put(
                "node.definitions", directory.resolve(ConfigImport.DEFINITIONS).toString());
    }

    void set(ConfigItem origin, String key, String value) {
        put(origin, settings, "", key, value);
    }

    /** Adds a destination setting to a rule. */
    static void set(ConfigItem origin, Map<String, String> rule, String key, String value) {
        put(origin, rule, DEFAULTS, key, value);
    }

    static void put(ConfigItem origin, Map<String, String> into, String prefix, String key, String value) {
        try {
            NodeConfig.defaults().with(prefix + key, LiteralCheck.escapeValue(key, value), origin.name);
            into.put(key, value);
            origin.converted(key + ": " + quote(value));
        } catch (ConfigException e) {
            origin.unsupported("set " + key + " by hand: " + e.getMessage());
        }
    }

    void persistence(ConfigItem flag) {
        boolean inMemory = flag.value().equalsIgnoreCase("false");
        set(flag, "node.data", inMemory ? "" : directory.resolve("data").toString());
        if (inMemory) {
            flag.converted("sends fail when node.memory is full");
        }
    }

    boolean isInMemory() {
        return "".equals(settings.get("node.data"));
    }

    /** Whether other hosts can reach a listener. A name is not looked up, because the server may run elsewhere. */
    boolean listensBeyondLoopback() {
        return settings.entrySet().stream()
                .filter(setting -> setting.getKey().endsWith(".address"))
                .flatMap(setting -> ConfigItem.list(setting.getValue()).stream())
                .anyMatch(address -> !address.matches("(localhost|127(\\.\\d+){3}|\\[::1]):\\d+"));
    }

    boolean declare(ConfigItem origin, String kind, String name) {
        if (name.matches("(?s).*([*>#?]|::|://).*")) {
            origin.unsupported("the name has a wildcard, prefix or option; create each destination with \"corduroy "
                    + kind + " create\"");
        } else if (definitions.add(origin, kind + "s", "name", name)) {
            declared(kind).add(name);
        }
        return declared(kind).contains(name);
    }

    Set<String> declared(String kind) {
        return declared.computeIfAbsent(kind, any -> new TreeSet<>());
    }

    /** Declares a topic and a queue, and feeds the queue from the topic. */
    boolean bind(ConfigItem origin, String topic, String queue, String selector) {
        if (!bindings.add(List.of(topic, queue))) {
            origin.unsupported(
                    "a topic feeds a queue only once; join the selectors with OR in " + ConfigImport.DEFINITIONS);
            return false;
        }
        return declare(origin, "topic", topic)
                && declare(origin, "queue", queue)
                && definitions.add(origin, "bindings", "topic", topic, "queue", queue, "selector", selector);
    }

    String yaml() {
        StringBuilder yaml =
                new StringBuilder("# Written by \"corduroy migrate-config\"; see " + ConfigImport.REPORT + ".\n");
        settings.forEach((key, value) -> yaml.append(key + ": " + quote(value) + "\n"));
        return yaml + rules.yaml();
    }

    static String quote(String value) {
        return DefinitionsFile.quote(value).replace("$", "\\x24");
    }
}
