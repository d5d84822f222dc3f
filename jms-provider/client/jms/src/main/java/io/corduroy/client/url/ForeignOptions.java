package io.corduroy.client.url;

import io.corduroy.protocol.value.BooleanText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Collects options of ActiveMQ Classic and Artemis. Each is translated, ignored with a warning, or rejected. */
public final class ForeignOptions {
    private static final String FACTORY_PREFIX = "jms.";
    private static final String NESTED_PREFIX = "nested.";
    private static final Pattern SSL_ENABLED = Pattern.compile("(?:\\w+\\.)*sslenabled");

    private final Map<String, String> translated = new LinkedHashMap<>();
    private final List<Map.Entry<String, String>> given = new ArrayList<>();
    private final ForeignValues values = new ForeignValues();
    private final List<String> rejected = new ArrayList<>();
    private final Consumer<String> warnings;
    private boolean enablesTls;
    private boolean disablesTls;

    ForeignOptions(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    /** Whether this is a supported bean property of Classic's connection factory, such as {@code userName}. */
    public static boolean isFactoryProperty(String name) {
        return isKnown(FACTORY_PREFIX + name)
                && !SSL_ENABLED.matcher(keyOf(name)).matches();
    }

    /**
     * Translates bean properties of Classic's connection factory to Corduroy options.
     *
     * @throws IllegalArgumentException naming the unsupported properties
     */
    public static Map<String, String> ofFactoryProperties(Map<String, String> properties) {
        ForeignOptions options = new ForeignOptions(UrlWarnings::once);
        properties.forEach((name, value) -> {
            if (isFactoryProperty(name)) {
                options.add(FACTORY_PREFIX + name, value);
            } else {
                options.rejected.add(name);
            }
        });
        return options.ofProperties();
    }

    private Map<String, String> ofProperties() {
        if (!rejected.isEmpty()) {
            throw new IllegalArgumentException(
                    "unsupported properties: " + String.join(", ", rejected) + "; see docs/migration.md");
        }
        return toOurs(false);
    }

    /**
     * Translates options of a Classic or Artemis URL to Corduroy options.
     *
     * @throws IllegalArgumentException naming the unsupported options
     */
    public static Map<String, String> ofUrlOptions(Map<String, String> foreign) {
        ForeignOptions options = new ForeignOptions(UrlWarnings::once);
        foreign.forEach(options::add);
        if (!options.rejected.isEmpty()) {
            throw new IllegalArgumentException("unsupported: " + String.join(", ", options.rejected));
        }
        return options.toOurs(false);
    }

    /** Whether a Classic or Artemis URL can have this option. */
    public static boolean isKnown(String name) {
        String key = keyOf(name);
        return SSL_ENABLED.matcher(key).matches()
                || OptionMappings.find(key).isPresent()
                || ForeignValues.isKnown(key)
                || UrlOption.exists(name)
                || IgnoredOptions.contains(key);
    }

    private static String keyOf(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** The Corduroy options that change if these foreign options are added, or replace those of the same name. */
    Map<String, String> changesBy(Map<String, String> overrides) {
        ForeignOptions changed = new ForeignOptions(warnings);
        given.stream()
                .filter(option -> overrides.keySet().stream().noneMatch(option.getKey()::equalsIgnoreCase))
                .forEach(option -> changed.add(option.getKey(), option.getValue()));
        overrides.forEach(changed::add);
        Map<String, String> ours = changed.ofProperties();
        ours.entrySet().removeAll(toOurs(false).entrySet());
        return ours;
    }

    void add(String name, String value) {
        given.add(Map.entry(name, value));
        String shown = UrlText.withoutPasswords(name + "=" + UrlText.encode(value));
        try {
            if (!accept(name, value)) {
                rejected.add(shown);
            }
        } catch (NumberFormatException e) {
            rejected.add(shown + " (expected a number)");
        } catch (IllegalArgumentException e) {
            rejected.add(shown + " (" + UrlText.withoutPasswords(String.valueOf(e.getMessage())) + ")");
        }
    }

    private boolean accept(String name, String value) {
        String key = keyOf(name);
        Optional<OptionMappings.Mapping> mapping = OptionMappings.find(key);
        if (SSL_ENABLED.matcher(key).matches()) {
            enablesTls |= BooleanText.parse(value).orElse(true); // never suggest a plaintext URL for a typo
            disablesTls |= !BooleanText.require("the value", value);
        } else if (key.startsWith(NESTED_PREFIX) && isKnown(name.substring(NESTED_PREFIX.length()))) {
            return accept(name.substring(NESTED_PREFIX.length()), value); // applies to every address
        } else if (mapping.isPresent()) {
            mapping.get().apply(value).forEach(this::put);
        } else if (ForeignValues.isKnown(key)) {
            values.put(key, value);
        } else if (UrlOption.exists(name)) {
            put(name, value);
        } else if (IgnoredOptions.contains(key)) {
            warnings.accept("option " + name + " has no effect in Corduroy and can be removed");
        } else {
            return false;
        }
        return true;
    }

    private void put(String name, String value) {
        if (name.equals("deserialization")) { // the first match decides, and a deny list wins
            translated.merge(
                    name, value, (old, added) -> added.startsWith("!") ? added + "," + old : old + "," + added);
        } else {
            translated.put(name, value);
        }
    }

    /** Returns a modifiable map. A Corduroy option in the URL wins over a value derived from foreign defaults. */
    Map<String, String> toOurs(boolean failover) {
        Map<String, String> ours = new LinkedHashMap<>(translated);
        ForeignRetries.toOurs(values, failover).forEach(ours::putIfAbsent);
        ForeignRedelivery.toOurs(values, warnings).forEach(ours::putIfAbsent);
        return ours;
    }

    ForeignValues values() {
        return values;
    }

    List<String> rejected() {
        return rejected;
    }

    boolean enablesTls() {
        return enablesTls;
    }

    boolean disablesTls() {
        return disablesTls;
    }
}
