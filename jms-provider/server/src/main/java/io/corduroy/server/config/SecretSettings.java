package io.corduroy.server.config;

import io.corduroy.transport.text.TextInput;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Which settings are secret, how they are read from files, and how they are masked. */
public final class SecretSettings {

    static final String MASK = "<masked>";
    static final String KEY_SUFFIX = "-file";
    static final String VARIABLE_SUFFIX = "_FILE";

    private static final int MAX_FILE_BYTES = 64 << 10;

    /** A value that came from a file. A printed configuration names the file instead. */
    record FromFile(String path, Object value) {}

    /** The mask in place of a value. A later source may override it; using it fails. */
    record Masked(String where) {
        ConfigException failure(Setting<?> setting) {
            return new ConfigException(where + ": " + setting.key() + " is " + MASK
                    + ", which \"corduroy server config\" prints in place of a secret; set the real value, "
                    + setting.key() + KEY_SUFFIX + " or " + setting.environmentVariable()
                    + ", or print the file again with --show-secrets");
        }
    }

    private SecretSettings() {}

    /** A JDBC URL for discovery may contain a password. */
    static boolean isSecret(Setting<?> setting) {
        return setting.key().endsWith("password")
                || setting.key().endsWith("secret")
                || setting.equals(Settings.CLUSTER_DISCOVERY);
    }

    static String mask(Setting<?> setting, String text) {
        boolean hidden = setting.equals(Settings.CLUSTER_DISCOVERY)
                ? text.startsWith("jdbc:")
                : isSecret(setting) && !text.isEmpty();
        return hidden ? MASK : text;
    }

    /** The setting that a key such as {@code cluster.secret-file} stands for. */
    static Optional<Setting<?>> ofFileKey(String key) {
        return key.endsWith(KEY_SUFFIX)
                ? Settings.find(key.substring(0, key.length() - KEY_SUFFIX.length()))
                        .filter(SecretSettings::isSecret)
                : Optional.empty();
    }

    /** The value of any setting, or {@link Masked}. */
    static Object parse(Setting<?> setting, String text, String where) {
        return isSecret(setting) && text.strip().equals(MASK) ? new Masked(where) : setting.parse(text, where);
    }

    static FromFile fromFile(Setting<?> setting, String path, String where) {
        String source = where + ": " + setting.key() + KEY_SUFFIX;
        return new FromFile(
                path,
                setting.type()
                        .parse(read(path, source))
                        .orElseThrow(() -> new ConfigException(source + ": invalid content; allowed: "
                                + setting.type().allowed())));
    }

    /**
     * Reads a secret: text of at most 64 KiB, without surrounding white space.
     *
     * @param where what names the file, for messages
     * @throws ConfigException if the file is unreadable or empty; an empty secret would turn a protection off
     */
    public static String read(String path, String where) {
        try {
            String text = TextInput.readSecret(Path.of(path), MAX_FILE_BYTES)
                    .orElseThrow(
                            () -> new ConfigException(where + ": " + path + " must be UTF-8 text of at most 64 KiB"));
            if (text.isEmpty() || text.equals(MASK)) {
                throw new ConfigException(where + ": " + path + " contains no secret");
            }
            return text;
        } catch (IOException | InvalidPathException e) {
            throw new ConfigException(where + ": cannot read \"" + path + "\": " + e, e);
        }
    }
}
