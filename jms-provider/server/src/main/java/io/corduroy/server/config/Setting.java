package io.corduroy.server.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The single declaration of a setting, for the file, the environment, {@code --set} and the printed defaults.
 *
 * @param key sections and name with dots, such as {@code log.segment-size}
 * @param type its syntax and range
 * @param defaultValue the value when it is not set
 * @param comment its description, in lines
 * @param <T> the parsed type
 */
public record Setting<T>(String key, ValueType<T> type, T defaultValue, List<String> comment) {

    static <T> Setting<T> of(String key, ValueType<T> type, T defaultValue, String... comment) {
        return new Setting<>(key, type, defaultValue, List.of(comment));
    }

    /** The part of the key after the last dot. */
    public String name() {
        return key.substring(key.lastIndexOf('.') + 1);
    }

    /** The part of the key before the last dot. */
    public String section() {
        return key.substring(0, key.lastIndexOf('.'));
    }

    /** The environment variable that overrides the file: {@code CORDUROY_LOG_SEGMENT_SIZE}. */
    public String environmentVariable() {
        return "CORDUROY_" + key.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
    }

    T parse(String text, String where) {
        T value = type.parse(text)
                .orElseThrow(() -> new ConfigException(
                        where + ": " + key + " is " + (SecretSettings.isSecret(this) ? "invalid" : "\"" + text + "\"")
                                + "; allowed: " + type.allowed()));
        if (value instanceof Optional<?> optional
                && optional.orElse(null) instanceof Path path
                && path.startsWith("~")) {
            throw new ConfigException(
                    where + ": " + key + " is \"" + text + "\", but ~ is not expanded; write the full path or set "
                            + environmentVariable() + " (./~ is a directory named ~)");
        }
        return value;
    }

    // Explicit, because a record's generated method loads dozens of classes on first use, which slows every start.

    @Override
    public boolean equals(Object other) {
        return other instanceof Setting<?> setting && key.equals(setting.key);
    }

    @Override
    public int hashCode() {
        return key.hashCode();
    }
}
