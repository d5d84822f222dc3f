package io.corduroy.cli.setup;

import io.corduroy.cli.brokerconfig.ConfigImport;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.config.ConfigPrinter;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Setting;
import io.corduroy.server.config.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the configurations of all nodes have in common: their ports, and the lines that the set-up does not decide. It comes from the
 * defaults, a converted configuration or an existing node, and keeps that file's comments.
 */
final class NodeTemplate {
    static final int PEER_PORT = 9760;

    /** The ports of a cluster that is not converted. */
    static final String DEFAULTS = """
            artemis.address: 0.0.0.0:61617
            openwire.address: 0.0.0.0:61617
            amqp.address: 0.0.0.0:5671
            kafka.address: 0.0.0.0:9093
            """;

    private static final String HEAD =
            "# Written by \"corduroy cluster init\". Start the node in this folder, because the paths are relative.";
    private static final List<String> LISTENERS =
            List.of("listen", "http", "artemis", "openwire", "amqp", "stomp", "websocket", "kafka");

    /** The keys that differ between nodes, or that make the set-up secure. */
    private static final Pattern DECIDED = Pattern.compile(
            "node\\.(id|definitions)|cluster\\.(nodes|bind|secret|authentication|tls\\.).*|tls\\.(enabled|certificates|private-key|key-).*"
                    + "|login\\.(users|anonymous|superusers)|http\\.(tls|metrics-users)|\\w+\\.advertised");

    private static final Pattern KEY = Pattern.compile("([\\w.-]+) *:.*");

    /** Without the decided keys. */
    private final List<String> lines = new ArrayList<>();

    private final NodeConfig config;

    /** @param assignments those of {@code --set}, which replace the lines with their keys */
    NodeTemplate(String source, String yaml, List<String> assignments) {
        yaml.lines()
                .filter(line -> !line.startsWith("# Written by ")
                        && !DECIDED.matcher(keyOf(line)).matches())
                .forEach(lines::add);
        for (String assignment : assignments) {
            NodeConfig.defaults().withAssignment(assignment);
            String[] parts = assignment.split("=", 2);
            String key = parts[0].strip();
            if (DECIDED.matcher(key).matches()) {
                throw new ConfigException(
                        "--set " + key + ": this command sets it; edit the nodes' files if you need another value");
            }
            lines.removeIf(line -> keyOf(line).equals(key));
            lines.add(key + ": " + ConfigPrinter.scalar(parts[1]));
        }
        config = NodeConfig.parse(source, String.join("\n", lines));
        for (Setting<?> setting : Settings.ALL) {
            boolean isLine = lines.stream().anyMatch(line -> keyOf(line).equals(setting.key()));
            if (config.isSet(setting)
                    && (DECIDED.matcher(setting.key()).matches() || (isAddress(setting.key()) && !isLine))) {
                throw new ConfigException(source + ": write " + setting.key()
                        + " on a line of its own with its full key, so that it can be replaced");
            }
        }
        if (ports("listen").isEmpty()
                || ports("http").isEmpty()
                || LISTENERS.stream().anyMatch(each -> ports(each).contains(0))) {
            throw new ConfigException("listen.address and http.address must not be empty, and no port may be 0");
        }
    }

    private static String keyOf(String line) {
        Matcher key = KEY.matcher(line);
        return key.matches() ? key.group(1) : "";
    }

    private static boolean isAddress(String key) {
        return LISTENERS.stream().anyMatch(listener -> key.equals(listener + ".address"));
    }

    /** The number in an existing node's configuration. */
    static int idIn(String source, String yaml) {
        NodeConfig only = NodeConfig.parse(
                source,
                yaml.lines().filter(line -> keyOf(line).equals("node.id")).collect(Collectors.joining("\n")));
        if (!only.isSet(Settings.NODE_ID)) {
            throw new ConfigException(source + " has no line for node.id");
        }
        return only.get(Settings.NODE_ID);
    }

    /** Empty if the listener is off. */
    List<Integer> ports(String listener) {
        Setting<?> setting = Settings.find(listener + ".address").orElseThrow();
        if (listener.equals("http") && !config.isSet(setting)) {
            return List.of(9780);
        }
        return Pattern.compile(":(\\d+) *(,|$)")
                .matcher(textOf(setting))
                .results()
                .map(port -> Integer.valueOf(port.group(1)))
                .toList();
    }

    private <T> String textOf(Setting<T> setting) {
        return setting.type().format(config.get(setting));
    }

    /** The files that its settings name, which no folder contains. */
    List<String> otherFiles() {
        return Settings.ALL.stream()
                .filter(setting -> config.isSet(setting)
                        && !setting.equals(Settings.NODE_DATA)
                        && !setting.equals(Settings.NODE_BACKUPS))
                .filter(setting ->
                        config.get(setting) instanceof Optional<?> value && value.orElse(null) instanceof Path)
                .map(this::textOf)
                .toList();
    }

    /**
     * A node's configuration.
     *
     * @param certificate the name of the files with the identity for clients
     */
    String yaml(int id, Map<Integer, Host> nodes, String certificate) {
        Host host = Objects.requireNonNull(nodes.get(id));
        Map<String, String> own = new LinkedHashMap<>();
        own.put("node.id", Integer.toString(id));
        own.put("node.definitions", ConfigImport.DEFINITIONS);
        own.put(
                "cluster.nodes",
                nodes.entrySet().stream()
                        .map(node -> node.getKey() + "=" + node.getValue() + ":" + PEER_PORT)
                        .collect(Collectors.joining(", ")));
        own.put("cluster.bind", host.bound() + ":" + PEER_PORT);
        own.put("cluster.secret-file", ClusterFolder.SECRET);
        own.put("cluster.tls.enabled", "true");
        own.put("cluster.tls.certificates", ClusterFolder.NODE_IDENTITY + ".crt");
        own.put("cluster.tls.private-key", ClusterFolder.NODE_IDENTITY + ".key");
        own.put("cluster.tls.trusted", ClusterFolder.CA);
        own.put("tls.enabled", "true");
        own.put("tls.certificates", certificate + ".crt");
        own.put("tls.private-key", certificate + ".key");
        own.put("login.users", ConfigImport.USERS);
        own.put("login.superusers", ConfigImport.ADMINISTRATOR);
        own.put("http.metrics-users", ClientFiles.PROMETHEUS_USER);
        for (String listener : LISTENERS) {
            List<Integer> ports = ports(listener);
            if (!ports.isEmpty()) {
                own.put(
                        listener + ".address",
                        ports.stream().map(port -> host.bound() + ":" + port).collect(Collectors.joining(", ")));
                switch (listener) {
                    case "listen", "kafka" -> own.put(listener + ".advertised", host + ":" + ports.get(0));
                    // Artemis' client would replace the addresses of its URL, and with them its trust store.
                    case "artemis" -> own.put("artemis.advertised", "none");
                    default -> {}
                }
            }
        }
        StringBuilder yaml = new StringBuilder(HEAD + "\n");
        own.forEach((key, value) -> yaml.append(key + ": " + ConfigPrinter.scalar(value) + "\n"));
        lines.stream().filter(line -> !isAddress(keyOf(line))).forEach(line -> yaml.append(line + "\n"));
        return yaml.toString();
    }
}
