package io.corduroy.cli.brokerconfig;

import io.corduroy.server.config.ConfigException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The result of converting the configuration of ActiveMQ Classic or Artemis. */
public final class ConfigImport {
    /** The file with the server's settings. */
    public static final String CONFIGURATION = "corduroy.yaml";

    /** The file with destinations and access rules. */
    public static final String DEFINITIONS = "definitions.json";

    /** The users file, which the caller writes from {@link #passwords}. */
    public static final String USERS = "users.txt";

    /** The file with the findings that need a decision. */
    public static final String REPORT = "report.txt";

    /** The file with all findings. */
    public static final String ITEMS = "items.txt";

    /** A new user for administration, because no user of the original gets the admin right. */
    public static final String ADMINISTRATOR = "corduroy-admin";

    private final TargetConfig target;
    private final List<Finding> findings;

    /**
     * Converts a file and those that it names.
     *
     * @param file absolute
     * @param directory absolute; where the results will be
     * @param properties values for placeholders, which override the broker's property files and then the environment
     * @param disk the content of a file, if it exists
     * @throws ConfigException if a file is invalid, or an include or a placeholder's value is missing
     */
    public ConfigImport(
            Path file,
            Path directory,
            Map<String, String> properties,
            Map<String, String> environment,
            Function<Path, Optional<byte[]>> disk) {
        SourceFiles sources = new SourceFiles(file, disk, new PlaceholderResolver(properties, environment));
        target = new TargetConfig(directory);
        ConfigItem root = sources.xml(new SourceFiles.File(file, disk));
        ConfigItem broker = root.tree()
                .filter(item ->
                        item.name.matches("broker|core") && item.child("server").isEmpty())
                .findFirst()
                .orElseThrow(() -> new ConfigException(
                        file + " is neither an activemq.xml with <broker> nor Artemis's broker.xml with <core>"));
        if (broker.name.equals("core")) {
            new ArtemisBroker(sources, target).convert(root, broker);
        } else {
            new ClassicBroker(sources, target).convert(root, broker);
        }
        if (Stream.of("artemis", "openwire", "amqp", "stomp", "websocket")
                .anyMatch(key -> target.settings.containsKey(key + ".address"))) {
            broker.differsByDefault(
                    "message size",
                    "over Core, OpenWire, AMQP and STOMP, a message must fit gateway.max-message-size and a sixteenth of the heap");
        }
        sources.placeholders.check();
        target.access.writeTo(target.definitions);
        if (target.access.needsLogin()) {
            target.settings.put("login.users", directory.resolve(USERS).toString());
            target.definitions.add(broker, "grants", "principal", "user:" + ADMINISTRATOR, "rights", "admin");
        } else if (target.listensBeyondLoopback()) {
            target.settings.put("login.anonymous", "true");
            broker.differsByDefault(
                    "authentication",
                    "login.anonymous gives every client that reaches a port full access, as the original does; replace it with login.users");
        }
        findings = sources.roots.stream()
                .flatMap(item -> item.report("", Optional.empty()).stream())
                .toList();
        ConversionReport report = new ConversionReport(findings);
        target.files.put(REPORT, report.text());
        target.files.put(ITEMS, report.items());
        target.files.put(DEFINITIONS, target.definitions.text(target.access.isEnforced()));
        target.files.put(CONFIGURATION, target.yaml());
    }

    /** At least one finding for every element, attribute, URL option, login module, user and role. */
    public List<Finding> findings() {
        return findings;
    }

    /** The text of each file by name, apart from the users file. */
    public Map<String, String> files() {
        return Collections.unmodifiableMap(target.files);
    }

    /** The plain passwords by user; empty if the server needs no login. */
    public Optional<Map<String, String>> passwords() {
        return target.access.needsLogin()
                ? Optional.of(Collections.unmodifiableMap(target.access.passwords))
                : Optional.empty();
    }

    /** Whether the server has no data directory. */
    public boolean isInMemory() {
        return target.isInMemory();
    }

    /** The URL at which the command reaches the new server. */
    public String url() {
        String address = target.settings.getOrDefault("listen.address", "127.0.0.1:9750");
        return (target.settings.containsKey("tls.enabled") ? "corduroy+ssl://" : "corduroy://")
                + address.replaceFirst("^0\\.0\\.0\\.0:", "127.0.0.1:");
    }
}
