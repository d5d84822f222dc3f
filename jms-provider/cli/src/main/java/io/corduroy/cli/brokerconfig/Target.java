package io.corduroy.cli.brokerconfig;

import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.NodeConfig;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The configuration that the rules build. */
final class Target {
    static final String DEFAULTS = "destinations.defaults.";
    static final List<String> KINDS = List.of("queue", "topic");

    final Path directory;
    final Map<String, String> settings = new TreeMap<>();

    /** The settings that open a port. */
    final Map<String, String> listeners = new TreeMap<>();

    final Map<String, String> files = new LinkedHashMap<>();
    final DefinitionsFile definitions = new DefinitionsFile();
    final Access access = new Access();

    private final Map<String, Map<String, String>> rules = new LinkedHashMap<>();
    private final Map<String, Set<String>> declared = new TreeMap<>();

    /** Settings that keep messages, from rules that could not be translated. They replace those that discard. */
    private final Map<String, String> keeping = new TreeMap<>();

    Target(Path directory) {
        this.directory = directory;
        settings.put("node.data", directory.resolve("data").toString());
    }

    void set(Item origin, String key, String value) {
        put(origin, settings, "", key, value);
    }

    /** Adds a destination setting to a rule. */
    static void set(Item origin, Map<String, String> rule, String key, String value) {
        put(origin, rule, DEFAULTS, key, value);
    }

    static void put(Item origin, Map<String, String> into, String prefix, String key, String value) {
        try {
            NodeConfig.defaults().with(prefix + key, value, origin.name);
            into.put(key, value);
            origin.converted(key + ": " + quote(value));
        } catch (ConfigException e) {
            origin.unsupported("set " + key + " by hand: " + e.getMessage());
        }
    }

    void persistence(Item flag) {
        set(
                flag,
                "node.data",
                flag.value().equalsIgnoreCase("false")
                        ? ""
                        : directory.resolve("data").toString());
    }

    boolean declare(Item origin, String kind, String name) {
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

    /** Adds a destination rule. Earlier ones take precedence. */
    void rule(Item origin, String kind, Wildcard pattern, Map<String, String> values) {
        if (values.isEmpty()) {
            return;
        }
        List<Wildcard> parts = pattern.parts();
        if (parts.isEmpty()) {
            parts = pattern.among(declared(kind));
            origin.unsupported(
                    "no pattern matches the same names, so its settings apply only to declared destinations; \""
                            + pattern.glob() + "\" in destinations.rules would match more");
            values.forEach((key, value) -> {
                if (((key.endsWith("-queue") && !value.isEmpty())
                                || (key.equals("subscription-limits") && value.equals("none")))
                        && keeping.putIfAbsent(key, value) == null) {
                    origin.unsupported("so that its messages are not lost, " + key + " is " + value
                            + " wherever that setting would discard");
                }
            });
        }
        for (Wildcard part : parts) {
            String match = kind + ":" + part.glob();
            values.forEach(rules.computeIfAbsent(match, any -> new TreeMap<>())::putIfAbsent);
            origin.converted("destinations.rules for " + match);
        }
    }

    /** A server permits everything until its rules are imported, so with rules it first listens on loopback only. */
    String yaml() {
        StringBuilder yaml =
                new StringBuilder("# Written by \"corduroy migrate-config\"; see " + ConfigImport.REPORT + ".\n");
        listeners.forEach((key, address) -> {
            if (access.isEnforced()) {
                yaml.append("# Change to " + quote(address) + " once " + ConfigImport.DEFINITIONS
                        + " is imported: no access rule applies before.\n");
            }
            yaml.append(key + ": " + quote(access.isEnforced() ? address.replaceFirst(".*:", "127.0.0.1:") : address)
                    + "\n");
        });
        settings.forEach((key, value) -> yaml.append(line(key, value)));
        yaml.append(rules.isEmpty() ? "" : "destinations.rules:\n");
        rules.forEach((match, values) -> {
            yaml.append("  - match: " + quote(match) + "\n");
            values.forEach((key, value) -> yaml.append("    " + line(key, value)));
        });
        return yaml.toString();
    }

    private String line(String key, String value) {
        boolean discards = value.isEmpty() || value.endsWith(":drop-oldest");
        return key + ": " + quote(discards ? keeping.getOrDefault(key.replace(DEFAULTS, ""), value) : value) + "\n";
    }

    private static String quote(String value) {
        return DefinitionsFile.quote(value).replace("$", "\\x24");
    }
}
