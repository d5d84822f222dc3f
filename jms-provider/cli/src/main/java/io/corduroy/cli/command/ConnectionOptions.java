package io.corduroy.cli.command;

import io.corduroy.client.AdminConnection;
import io.corduroy.client.CorduroyConnectionFactory;
import io.corduroy.client.spi.InspectingFactory;
import io.corduroy.server.health.IsolationNotice;
import jakarta.jms.JMSException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the server's URL and the credentials. */
public final class ConnectionOptions {

    private static final String DEFAULT_URL = "corduroy://127.0.0.1:9750";
    /** Servers report every failed backup with the same error code. */
    private static final String BACKUP_EXISTS = " is not empty; choose another name";

    private static final Pattern EMBEDDED_DIRECTORY = Pattern.compile("corduroy:embedded:([^?%]+)(\\?.*)?");

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Server URL. Default: $CORDUROY_URL, or " + DEFAULT_URL + ".")
    private Optional<String> url = Optional.empty();

    @Mixin
    public final CredentialOptions credentials = new CredentialOptions();

    private final Map<String, String> environment = System.getenv();

    private boolean literalNames;
    private boolean readOnly;

    private static final class ReadingFactory extends CorduroyConnectionFactory implements InspectingFactory {
        private static final long serialVersionUID = 1L;

        ReadingFactory(String url) {
            super(url);
        }
    }

    public ConnectionOptions() {}

    /** For a command that has a --password of its own, and so logs in by the environment or the URL. */
    public ConnectionOptions(Optional<String> url) {
        this.url = url;
    }

    /** Whether an option or the environment names a server or a user. */
    public boolean isNamed() {
        return givenUrl().isPresent() || !user().isEmpty();
    }

    /** Turns the option {@code routing} off, whatever the URL says. */
    public ConnectionOptions withLiteralNames() {
        literalNames = true;
        return this;
    }

    public String url() {
        return givenUrl().orElse(DEFAULT_URL);
    }

    private Optional<String> givenUrl() {
        return url.or(() -> Optional.ofNullable(environment.get("CORDUROY_URL")));
    }

    String user() {
        return credentials.user();
    }

    String password() {
        return credentials.password();
    }

    /** What a command does with a connection. */
    public interface Work {
        int run(AdminConnection connection) throws JMSException;
    }

    /** Connects, runs the work, and maps JMS exceptions to exit statuses. */
    public int run(Work work) {
        try (AdminConnection connection = connect()) {
            return work.run(connection);
        } catch (JMSException e) {
            throw new CommandFailure(exitCode(e), String.valueOf(e.getMessage()), e);
        }
    }

    /** Like {@link #run}, for read-only commands: a node without a quorum may respond, and an embedded broker must not create its data directory. */
    public int read(Work work) {
        Matcher embedded = EMBEDDED_DIRECTORY.matcher(url());
        if (embedded.matches() && Files.notExists(Path.of(embedded.group(1), "node"))) {
            throw new CommandFailure(ExitCode.NOT_FOUND, embedded.group(1) + " is not a Corduroy data directory");
        }
        readOnly = true;
        return run(work);
    }

    /** Opens a connection, which the caller closes. */
    public AdminConnection connect() {
        try {
            CorduroyConnectionFactory factory =
                    readOnly ? new ReadingFactory(url()) : new CorduroyConnectionFactory(url());
            if (literalNames) {
                factory.setOption("routing", "false");
            }
            if (!user().isEmpty()) {
                return (AdminConnection) factory.createConnection(user(), password());
            }
            // An access token needs no user name.
            String token = factory.hasOption("password") ? "" : password();
            return (AdminConnection) factory.createConnection(null, token.isEmpty() ? null : token);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, String.valueOf(e.getMessage()), e);
        } catch (JMSException e) {
            String elsewhere = givenUrl().isPresent() ? "" : "\nto use another server, set --url or CORDUROY_URL";
            throw new CommandFailure(connectExitCode(e), e.getMessage() + elsewhere, e);
        }
    }

    /** Not every failure to connect is the server's: the URL may name an unusable file or directory. */
    private static int connectExitCode(JMSException e) {
        return switch (String.valueOf(e.getErrorCode())) {
            case "CONFIGURATION", "TLS" -> ExitCode.USAGE;
            case "CLIENT_ID_IN_USE" -> ExitCode.CONFLICT;
            case "EMBEDDED_BROKER" ->
                ExitCode.ofDirectoryFailure(e)
                        .orElse(e.getCause() instanceof IllegalArgumentException ? ExitCode.USAGE : ExitCode.FAILED);
            default -> ExitCode.UNREACHABLE;
        };
    }

    /** Maps the protocol's error code, which every client exception carries. */
    public static int exitCode(JMSException e) {
        if (String.valueOf(e.getMessage()).endsWith(BACKUP_EXISTS)) {
            return ExitCode.CONFLICT;
        }
        if (Stream.of(IsolationNotice.NO_QUORUM, IsolationNotice.REMOVED)
                .anyMatch(String.valueOf(e.getMessage())::startsWith)) {
            return ExitCode.UNREACHABLE;
        }
        return switch (String.valueOf(e.getErrorCode())) {
            case "DESTINATION_UNKNOWN", "SUBSCRIPTION_UNKNOWN" -> ExitCode.NOT_FOUND;
            case "DESTINATION_CONFLICT", "SUBSCRIPTION_CONFLICT", "IN_USE", "CLIENT_ID_IN_USE" -> ExitCode.CONFLICT;
            case "INVALID_ARGUMENT", "INVALID_SELECTOR" -> ExitCode.USAGE;
            case "AUTHENTICATION_FAILED", "NOT_AUTHORIZED", "CONNECTION_LOST" -> ExitCode.UNREACHABLE;
            default -> ExitCode.FAILED;
        };
    }
}
