package io.corduroy.cli.command;

import io.corduroy.server.config.SecretSettings;
import io.corduroy.server.mirror.StoredSource;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options for the user name and the password, with their defaults in the environment. */
public final class CredentialOptions {

    @Option(names = "--user", paramLabel = "NAME", description = "User name. Default: $CORDUROY_USER, or anonymous.")
    private Optional<String> user = Optional.empty();

    @Option(
            names = "--password",
            paramLabel = "PASSWORD",
            interactive = true,
            arity = "0..1",
            description =
                    "Password or access token; prompts if given without a value. Default: $CORDUROY_PASSWORD, or the content of $CORDUROY_PASSWORD_FILE.")
    private Optional<String> password = Optional.empty();

    private final Map<String, String> environment = System.getenv();

    String user() {
        return user.or(() -> Optional.ofNullable(environment.get("CORDUROY_USER")))
                .orElse("");
    }

    String password() {
        return password.or(() -> Optional.ofNullable(environment.get("CORDUROY_PASSWORD")))
                .or(() -> Optional.ofNullable(environment.get("CORDUROY_PASSWORD_FILE"))
                        .map(file -> SecretSettings.read(file, "CORDUROY_PASSWORD_FILE")))
                .orElse("");
    }

    /** A password file is checked now, and read again for each login. */
    public StoredSource forSource(String url) {
        String current = password();
        String file = password.isPresent() || environment.containsKey("CORDUROY_PASSWORD")
                ? null
                : environment.get("CORDUROY_PASSWORD_FILE");
        return file == null
                ? new StoredSource(url, user(), current, "")
                : new StoredSource(
                        url, user(), "", Path.of(file).toAbsolutePath().toString());
    }
}
