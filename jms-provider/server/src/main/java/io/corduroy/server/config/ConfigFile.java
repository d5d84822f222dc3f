package io.corduroy.server.config;

import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.SettingTable;
import io.corduroy.protocol.value.NearestName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A configuration in YAML. It is read as a tree of nodes and not as objects, so that an error can name its line. */
final class ConfigFile {

    private static final String MATCH = "match";
    private static final Set<String> NULLS = Set.of("", "~", "null", "Null", "NULL");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[A-Za-z_][^}]*}|^\\$[A-Z_][A-Z0-9_]*(/|$)");

    private final String name;
    private final String source;
    private final Map<Setting<?>, Object> values = new LinkedHashMap<>();
    private final Map<String, Integer> linesOfKeys = new HashMap<>();
    private final List<DestinationRule> rules = new ArrayList<>();

    private ConfigFile(String name, String source) {
        this.name = name;
        this.source = source;
    }

    /**
     * Reads a file's text.
     *
     * @param name of the file, for messages
     */
    static ConfigFile parse(String name, String yaml) {
        ConfigFile file = new ConfigFile(name, yaml);
        LoadSettings settings = LoadSettings.builder()
                .setLabel(name)
                .setMaxAliasesForCollections(20)
                .build();
        try {
            YamlNesting.check(settings, yaml);
            new Compose(settings).composeString(yaml).ifPresent(root -> file.readSection("", root));
        } catch (MarkedYamlEngineException e) {
            String line = e.getProblemMark()
                    .map(mark -> ":" + (mark.getLine() + 1) + ":" + (mark.getColumn() + 1))
                    .orElse("");
            throw new ConfigException(name + line + ": not YAML: " + e.getProblem(), e);
        } catch (YamlEngineException e) {
            throw new ConfigException(name + ": not YAML: " + e.getMessage(), e);
        }
        return file;
    }

    Map<Setting<?>, Object> values() {
        return values;
    }

    List<DestinationRule> rules() {
        return rules;
    }

    static boolean hasPlaceholder(String text) {
        return PLACEHOLDER.matcher(text).find();
    }

    private void readSection(String section, Node node) {
        if (isEmpty(node)) {
            return; // a heading whose settings are all commented out
        }
        for (NodeTuple entry : entriesOf(section, node)) {
            String key = section.isEmpty() ? keyOf(entry) : section + "." + keyOf(entry);
            rejectSecond(key, entry.getKeyNode());
            Optional<Setting<?>> setting = Settings.find(key);
            Optional<Setting<?>> secret = SecretSettings.ofFileKey(key);
            if (setting.isPresent()) {
                values.put(
                        setting.get(),
                        SecretSettings.parse(
                                setting.get(), valueOf(setting.get(), entry.getValueNode()), at(entry.getValueNode())));
            } else if (secret.isPresent()) {
                rejectSecond(secret.get().key(), entry.getKeyNode());
                Node path = entry.getValueNode();
                values.put(secret.get(), SecretSettings.fromFile(secret.get(), scalar(key, path), at(path)));
            } else if (key.equals(Settings.DESTINATION_RULES)) {
                readRules(entry.getValueNode());
            } else if (isSection(key)) {
                readSection(key, entry.getValueNode());
            } else {
                throw unknown(key, entry);
            }
        }
    }

    /** Whether its value may be a YAML list. */
    static boolean takesList(Setting<?> setting) {
        return setting.equals(Settings.CLUSTER_NODES) || setting.defaultValue() instanceof List;
    }

    private String valueOf(Setting<?> setting, Node node) {
        List<String> parts = new ArrayList<>();
        for (Node item : takesList(setting) && node instanceof SequenceNode list ? list.getValue() : List.of(node)) {
            parts.add(scalar(setting.key(), item));
            checkPlaceholder(
                    setting.key(), item, "remove it and set the environment variable " + setting.environmentVariable());
        }
        String text = String.join(", ", parts);
        LiteralCheck.checkValue(setting.name(), text, at(node));
        return text;
    }

    /** The source text is checked too, so that a YAML escape can express a literal dollar sign. */
    private void checkPlaceholder(String key, Node node, String remedy) {
        int start =
                source.offsetByCodePoints(0, node.getStartMark().orElseThrow().getIndex());
        int end = source.offsetByCodePoints(0, node.getEndMark().orElseThrow().getIndex());
        if (hasPlaceholder(scalar(key, node)) && source.substring(start, end).contains("$")) {
            throw new ConfigException(at(node) + ": " + key + " contains a placeholder, which is not expanded; "
                    + remedy + " (for a literal $, write \\x24 inside double quotes)");
        }
    }

    private void readRules(Node node) {
        if (isEmpty(node)) {
            return;
        }
        if (!(node instanceof SequenceNode list)) {
            throw new ConfigException(at(node) + ": " + Settings.DESTINATION_RULES
                    + " is a list; each entry begins with \"- match: PATTERN\"");
        }
        list.getValue().forEach(this::readRule);
    }

    private void readRule(Node node) {
        Map<Setting<?>, Object> overrides = new LinkedHashMap<>();
        Optional<DestinationPattern> pattern = Optional.empty();
        for (NodeTuple entry : entriesOf(Settings.DESTINATION_RULES, node)) {
            String key = keyOf(entry);
            String text = scalar(key, entry.getValueNode());
            Integer before = linesOfKeys.put(
                    Settings.DESTINATION_RULES + "[" + rules.size() + "]." + key, lineOf(entry.getKeyNode()));
            if (before != null) {
                throw new ConfigException(at(entry.getKeyNode()) + ": " + key + " is already set in line " + before);
            }
            checkPlaceholder(key, entry.getValueNode(), "write the value itself");
            if (key.equals(MATCH)) {
                pattern = DestinationPattern.parse(text);
                if (pattern.isEmpty()) {
                    throw new ConfigException(at(entry.getValueNode()) + ": match is \"" + text + "\"; allowed: "
                            + DestinationPattern.ALLOWED);
                }
                LiteralCheck.check(pattern.get().mistake(MATCH), text, at(entry.getValueNode()));
                continue;
            }
            Setting<?> setting = Settings.find(Settings.DESTINATION_DEFAULTS + "." + key)
                    .orElseThrow(() -> new ConfigException(at(entry.getKeyNode()) + ": unknown rule key \"" + key + "\""
                            + NearestName.hint(key, ruleKeys())));
            overrides.put(setting, setting.parse(text, at(entry.getValueNode())));
            LiteralCheck.checkValue(key, text, at(entry.getValueNode()));
        }
        DestinationPattern found = pattern.orElseThrow(
                () -> new ConfigException(at(node) + ": a rule needs \"match\": " + DestinationPattern.ALLOWED));
        for (DestinationSetting setting : DestinationSetting.values()) {
            if (!found.canUse(setting)
                    && overrides.keySet().stream().anyMatch(each -> each.name().equals(setting.key()))) {
                throw new ConfigException(at(node) + ": " + setting.key() + " has no effect in the rule for \"" + found
                        + "\"; it applies to " + SettingTable.typesOf(setting)
                        + ", so correct the pattern or remove it");
            }
        }
        rules.add(new DestinationRule(found, overrides));
    }

    private static List<String> ruleKeys() {
        List<String> keys = new ArrayList<>(List.of(MATCH));
        keys.addAll(DestinationSetting.keys());
        return keys;
    }

    private static boolean isSection(String key) {
        return Settings.ALL.stream().anyMatch(setting -> setting.key().startsWith(key + "."));
    }

    private List<NodeTuple> entriesOf(String section, Node node) {
        if (node instanceof MappingNode mapping) {
            return mapping.getValue();
        }
        throw new ConfigException(at(node) + ": " + (section.isEmpty() ? "the file" : section)
                + " must be a mapping of \"key: value\" lines");
    }

    private String keyOf(NodeTuple entry) {
        return scalar("a key", entry.getKeyNode());
    }

    private String scalar(String key, Node node) {
        if (node instanceof ScalarNode scalar) {
            return isEmpty(scalar) ? "" : scalar.getValue();
        }
        throw new ConfigException(at(node) + ": " + key + " must be a single value");
    }

    // A section may appear once: a second one further down would silently win otherwise.
    private void rejectSecond(String key, Node where) {
        Integer before = linesOfKeys.putIfAbsent(key, lineOf(where));
        if (before != null) {
            throw new ConfigException(at(where) + ": " + key + " is already set in line " + before);
        }
    }

    private ConfigException unknown(String key, NodeTuple entry) {
        return new ConfigException(at(entry.getKeyNode()) + ": unknown key \"" + key + "\"" + Settings.hint(key));
    }

    private static boolean isEmpty(Node node) {
        return node instanceof ScalarNode scalar && scalar.isPlain() && NULLS.contains(scalar.getValue());
    }

    private String at(Node node) {
        return name + ":" + lineOf(node);
    }

    private static int lineOf(Node node) {
        Function<Mark, Integer> fromOne = mark -> mark.getLine() + 1;
        return node.getStartMark().map(fromOne).orElse(0);
    }
}
