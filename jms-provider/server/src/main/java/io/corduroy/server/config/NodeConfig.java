package io.corduroy.server.config;

import io.corduroy.protocol.DestinationName;
import io.corduroy.protocol.destination.DestinationSetting;
import io.corduroy.protocol.destination.DestinationSettings;
import io.corduroy.protocol.destination.QueueTemplates;
import io.corduroy.protocol.value.InvalidArgumentException;
import io.corduroy.server.text.TextLines;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** A node's immutable configuration. Later sources win: defaults, file, environment, {@code --set}, {@link #with}. */
public final class NodeConfig {

    private static final NodeConfig DEFAULTS = new NodeConfig(Map.of(), List.of());

    private final Map<Setting<?>, Object> values;
    private final List<DestinationRule> rules;

    private NodeConfig(Map<Setting<?>, Object> values, List<DestinationRule> rules) {
        this.values = Map.copyOf(values);
        this.rules = List.copyOf(rules);
    }

    /** Every setting at its default: in memory, on port 9750 of this machine. */
    public static NodeConfig defaults() {
        return DEFAULTS;
    }

    /**
     * Reads a configuration file.
     *
     * @param file YAML, as printed by {@code corduroy server config}
     * @throws ConfigException if it cannot be read, has an unknown key or a value that is not allowed
     */
    public static NodeConfig read(Path file) {
        try {
            return parse(file.toString(), TextLines.read(file));
        } catch (TextLines.InvalidTextException e) {
            throw new ConfigException(String.valueOf(e.getMessage()), e);
        } catch (NoSuchFileException e) {
            throw new ConfigException(
                    file + ": no such file; \"corduroy server config > " + file + "\" creates one with the defaults",
                    e);
        } catch (IOException e) {
            throw new ConfigException(file + ": cannot be read: " + e, e);
        }
    }

    /**
     * Reads a configuration from a text.
     *
     * @param name where the text comes from, for messages
     * @param yaml the text
     * @throws ConfigException if it has an unknown key or a value that is not allowed
     */
    public static NodeConfig parse(String name, String yaml) {
        ConfigFile file = ConfigFile.parse(name, yaml);
        return new NodeConfig(file.values(), file.rules());
    }

    /**
     * The value of a setting.
     *
     * @param setting one of {@link Settings}
     */
    @SuppressWarnings("unchecked") // written by Setting.parse of the same setting or by with(setting, value)
    public <T> T get(Setting<T> setting) {
        Object value = values.get(setting);
        if (value instanceof SecretSettings.Masked masked) {
            throw masked.failure(setting);
        }
        if (value instanceof SecretSettings.FromFile file) {
            return (T) file.value();
        }
        return value == null ? setting.defaultValue() : (T) value;
    }

    /**
     * A destination's configured settings. Each comes from the first matching rule that has it, else from the defaults.
     *
     * @param destination its name
     */
    public DestinationSettings settingsOf(DestinationName destination) {
        Map<String, String> texts = new LinkedHashMap<>();
        List<String> targets = new ArrayList<>();
        List<DestinationRule> matching =
                rules.stream().filter(rule -> rule.matches(destination)).toList();
        for (Setting<String> setting : Settings.OF_DESTINATIONS) {
            String text = matching.stream()
                    .flatMap(rule -> rule.get(setting).stream())
                    .findFirst()
                    .orElseGet(() -> get(setting));
            texts.put(setting.name(), LiteralCheck.unmarked(text));
            if (QueueTemplates.KEYS.contains(setting.name())) {
                targets.add(LiteralCheck.unmarked(get(setting)));
                rules.forEach(
                        rule -> rule.get(setting).map(LiteralCheck::unmarked).ifPresent(targets::add));
            }
        }
        QueueTemplates.expand(destination, texts, targets);
        try {
            return DestinationSettings.DEFAULTS.with(texts);
        } catch (InvalidArgumentException e) {
            throw new IllegalStateException("a validated destination setting is invalid", e);
        }
    }

    /**
     * Whether a rule or {@code destinations.defaults} gives a destination a retention time, which may be none. Otherwise a stream gets
     * seven days.
     *
     * @param destination its name
     */
    public boolean hasRetentionRule(DestinationName destination) {
        return sourcesOf(destination).containsKey(DestinationSetting.RETENTION_TIME.key());
    }

    /**
     * Where the configuration sets a destination's settings.
     *
     * @param destination its name
     * @return by key, "defaults", or "rule" and its pattern; no entry for a setting that it leaves out
     */
    public Map<String, String> sourcesOf(DestinationName destination) {
        List<DestinationRule> matching =
                rules.stream().filter(rule -> rule.matches(destination)).toList();
        Map<String, String> sources = new LinkedHashMap<>();
        for (Setting<String> setting : Settings.OF_DESTINATIONS) {
            matching.stream()
                    .filter(rule -> rule.get(setting).isPresent())
                    .findFirst()
                    .map(rule -> "rule " + rule.pattern())
                    .or(() -> Optional.of("defaults").filter(any -> isSet(setting)))
                    .ifPresent(source -> sources.put(setting.name(), source));
        }
        return sources;
    }

    /**
     * The same with another value.
     *
     * @param setting the setting to change
     * @param value in its range
     */
    public <T> NodeConfig with(Setting<T> setting, T value) {
        return withParsed(setting, setting.type().format(value), "program");
    }

    /**
     * The same with one setting given as text.
     *
     * @param key such as {@code log.segment-size}
     * @param text such as {@code 64MiB}
     * @param where for messages, such as {@code --set}
     * @throws ConfigException if there is no such key, or the value is not allowed
     */
    public NodeConfig with(String key, String text, String where) {
        Optional<Setting<?>> secret = SecretSettings.ofFileKey(key);
        if (secret.isPresent()) {
            return withValue(secret.get(), SecretSettings.fromFile(secret.get(), text, where));
        }
        Setting<?> setting = Settings.find(key)
                .orElseThrow(() -> new ConfigException(where + ": unknown key \"" + key + "\"" + Settings.hint(key)));
        return withParsed(setting, text, where);
    }

    /**
     * The same with an assignment.
     *
     * @param assignment {@code key=value}
     * @throws ConfigException if it is malformed or not allowed
     */
    public NodeConfig withAssignment(String assignment) {
        int equals = assignment.indexOf('=');
        if (equals < 1) {
            throw new ConfigException("--set " + assignment + ": expected key=value, such as log.durability=os");
        }
        return with(assignment.substring(0, equals).strip(), assignment.substring(equals + 1), "--set");
    }

    /**
     * The same with what the environment says: {@code CORDUROY_LOG_SEGMENT_SIZE} sets {@code log.segment-size}. Other
     * variables are ignored.
     *
     * @param environment as of {@link System#getenv()}
     * @throws ConfigException if a value is not allowed, or a variable looks like a misspelled setting
     */
    public NodeConfig withEnvironment(Map<String, String> environment) {
        EnvironmentCheck.check(environment);
        NodeConfig result = this;
        for (Setting<?> setting : Settings.ALL) {
            String text = environment.get(setting.environmentVariable());
            String fileVariable = setting.environmentVariable() + SecretSettings.VARIABLE_SUFFIX;
            String path = environment.get(fileVariable);
            if (path != null && SecretSettings.isSecret(setting)) {
                if (text != null) {
                    throw new ConfigException(
                            "set only one of " + setting.environmentVariable() + " and " + fileVariable);
                }
                result = result.withValue(
                        setting, SecretSettings.fromFile(setting, path, "environment variable " + fileVariable));
            } else if (text != null) {
                result = result.withParsed(setting, text, "environment variable " + setting.environmentVariable());
            }
        }
        return result;
    }

    /**
     * Whether the value was set explicitly, even to its default.
     *
     * @param setting one of {@link Settings}
     */
    public boolean isSet(Setting<?> setting) {
        return values.containsKey(setting);
    }

    /** A text that is equal for configurations whose defaults and rules for destinations are. */
    public String rulesDigest() {
        List<Object> parts = new ArrayList<>();
        for (Setting<String> setting : Settings.OF_DESTINATIONS) {
            // Only for the retention time does it matter whether the built-in default is stated.
            if (!get(setting).equals(setting.defaultValue())
                    || (isSet(setting) && setting.name().equals(DestinationSetting.RETENTION_TIME.key()))) {
                parts.add(List.of(setting.name(), get(setting)));
            }
            rules.forEach(rule ->
                    rule.get(setting).ifPresent(value -> parts.add(List.of(setting.name(), rule.pattern(), value))));
        }
        return UUID.nameUUIDFromBytes(parts.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** The rules for single destinations, in their order. */
    List<DestinationRule> rules() {
        return rules;
    }

    /** As a commented YAML file that {@link #read} reads back as the same configuration. */
    public String toYaml() {
        return new ConfigPrinter(this, false).print();
    }

    /** Like {@link #toYaml}, with each secret replaced by the name of its file or by a mask. */
    public String toMaskedYaml() {
        return new ConfigPrinter(this, true).print();
    }

    /**
     * Checks that no secret is the mask that {@link #toMaskedYaml} prints.
     *
     * @throws ConfigException if one is
     */
    public void requireUnmasked() {
        for (Setting<?> setting : Settings.ALL) {
            if (values.get(setting) instanceof SecretSettings.Masked masked) {
                throw masked.failure(setting);
            }
        }
    }

    Optional<String> fileOf(Setting<?> setting) {
        return values.get(setting) instanceof SecretSettings.FromFile file
                ? Optional.of(file.path())
                : Optional.empty();
    }

    /** Whether the node runs without a cluster. */
    public boolean isStandalone() {
        return get(Settings.CLUSTER_NODES).isEmpty();
    }

    /** The data directory; empty for an in-memory node. */
    public Optional<Path> dataDirectory() {
        return get(Settings.NODE_DATA);
    }

    private NodeConfig withParsed(Setting<?> setting, String text, String where) {
        LiteralCheck.checkValue(setting.name(), text, where);
        return withValue(setting, SecretSettings.parse(setting, text, where));
    }

    private NodeConfig withValue(Setting<?> setting, Object value) {
        Map<Setting<?>, Object> changed = new LinkedHashMap<>(values);
        changed.put(setting, value);
        return new NodeConfig(changed, rules);
    }
}
