package io.corduroy.server.mirror;

import io.corduroy.server.config.SecretSettings;
import io.corduroy.transport.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/**
 * How to reach a source, as Java properties that only the owner can read. A promotion renames the file, and the promoted
 * server deletes it once the source is fenced.
 *
 * @param passwordFile empty if the password was given directly
 */
public record StoredSource(String url, String user, String password, String passwordFile) {
    /** The file in a mirror's directory. */
    public static final String CURRENT = "mirror-source";

    /** The file in a promoted directory. */
    public static final String TO_FENCE = "source-to-fence";

    public String currentPassword() {
        return passwordFile.isEmpty() ? password : SecretSettings.read(passwordFile, "CORDUROY_PASSWORD_FILE");
    }

    /** Reads a file, if it exists. */
    public static Optional<StoredSource> read(Path file) throws IOException {
        Properties values = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            values.load(TextInput.of(in).reader());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (CharacterCodingException | IllegalArgumentException e) {
            throw new IOException(file + " is damaged: " + e, e);
        }
        return Optional.of(new StoredSource(
                values.getProperty("url", ""),
                values.getProperty("user", ""),
                values.getProperty("password", ""),
                values.getProperty("password-file", "")));
    }

    /** Replaces a file atomically. The caller fsyncs the directory. */
    public void write(Path file) throws IOException {
        Properties values = new Properties();
        values.putAll(Map.of("url", url, "user", user, "password", password, "password-file", passwordFile));
        Path temporary = Files.createTempFile(Objects.requireNonNull(file.getParent()), CURRENT, ".tmp"); // mode 0600
        try {
            try (OutputStream out = Files.newOutputStream(
                    temporary, StandardOpenOption.WRITE, StandardOpenOption.SYNC, LinkOption.NOFOLLOW_LINKS)) {
                values.store(out, null);
            }
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
    }

    /** Omits the URL and the password. */
    @Override
    public String toString() {
        return "StoredSource[" + user + "]";
    }
}
