package io.corduroy.cli.brokerconfig;

import io.corduroy.cli.command.Action;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.output.ShellWord;
import io.corduroy.server.login.PasswordHash;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code corduroy migrate-config}. It is no subcommand, because {@code migrate config} moves the queue "config". */
@Command(
        name = "migrate-config",
        description =
                "Convert activemq.xml or Artemis's broker.xml, with its users and rights, and report what is not supported.",
        footer = "  corduroy migrate-config /opt/activemq/conf/activemq.xml --to converted")
public final class MigrateConfig extends Action {
    private static final int MAX_FILE_BYTES = 16 << 20;
    private static final String PASSWORD_FILE = "admin.password";

    @Parameters(
            paramLabel = "FILE",
            description = "The broker's XML file, with login.config and the user files beside it.")
    @SuppressWarnings("NullAway.Init") // required
    private Path file;

    @Option(
            names = "--to",
            required = true,
            paramLabel = "DIR",
            description = "Directory for the results; created if necessary.")
    @SuppressWarnings("NullAway.Init") // required
    private Path directory;

    @Option(
            names = "--property",
            paramLabel = "NAME=VALUE",
            description =
                    "Value of a placeholder; repeatable. Default: the broker's property files, then the environment.")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = "--overwrite", description = "Replace existing results, including the users file.")
    private boolean overwrite;

    @Override
    public Integer call() throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new CommandFailure(ExitCode.NOT_FOUND, file + " does not exist or is not a regular file");
        }
        if (Files.exists(directory) && !Files.isDirectory(directory)) {
            throw new CommandFailure(ExitCode.USAGE, "--to " + directory + " is not a directory");
        }
        ConfigImport result = new ConfigImport(
                file.toAbsolutePath(), directory.toAbsolutePath(), properties, System.getenv(), MigrateConfig::read);
        List<String> names = new ArrayList<>(result.files().keySet());
        result.passwords().ifPresent(any -> names.addAll(List.of(ConfigImport.USERS, PASSWORD_FILE)));
        for (String name : names) {
            if (!overwrite && Files.exists(directory.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        directory.resolve(name)
                                + " exists, so nothing was written; choose another --to, or add --overwrite");
            }
        }
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
        }
        if (result.passwords().isPresent()) {
            writeUsers(result.passwords().get());
        }
        for (Map.Entry<String, String> output : result.files().entrySet()) {
            write(output.getKey(), output.getValue());
        }
        print(result, out());
        return ExitCode.OK;
    }

    private static Optional<byte[]> read(Path path) {
        try {
            if (!Files.isRegularFile(path)) {
                return Optional.empty();
            }
            if (Files.size(path) > MAX_FILE_BYTES) {
                throw new CommandFailure(ExitCode.USAGE, path + " is larger than 16 MiB");
            }
            return Optional.of(Files.readAllBytes(path));
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot read " + path + ": " + e, e);
        }
    }

    private void writeUsers(Map<String, String> converted) throws IOException {
        SecureRandom random = new SecureRandom();
        byte[] secret = new byte[18];
        random.nextBytes(secret);
        Map<String, String> passwords = new TreeMap<>(converted);
        passwords.put(ConfigImport.ADMINISTRATOR, Base64.getUrlEncoder().encodeToString(secret));
        Users users = Users.none();
        for (Map.Entry<String, String> user : passwords.entrySet()) {
            String password = user.getValue();
            users = users.with(
                    user.getKey(),
                    PasswordHash.isOfArtemis(password)
                            ? PasswordHash.parse(password)
                            : PasswordHash.of(password, PasswordHash.ITERATIONS, random));
        }
        write(PASSWORD_FILE, passwords.get(ConfigImport.ADMINISTRATOR) + "\n");
        Files.deleteIfExists(directory.resolve(ConfigImport.USERS)); // or its mode would be kept
        users.write(directory.resolve(ConfigImport.USERS));
    }

    /** A temporary file is readable by its owner only. */
    private void write(String name, String text) throws IOException {
        Path next = Files.createTempFile(directory, name, ".new");
        try {
            Files.writeString(next, text);
            Files.move(next, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private void print(ConfigImport result, PrintWriter out) {
        List<Finding> decisions = new ConversionReport(result.findings()).decisions();
        decisions.forEach(finding -> out.println(finding.line()));
        out.println("Unsupported items that need a decision: " + decisions.size() + ". Read "
                + directory.resolve(ConfigImport.REPORT) + ". Next:");
        out.println("  corduroy server start --config "
                + ShellWord.of(directory.resolve(ConfigImport.CONFIGURATION).toString())
                + (result.isInMemory() ? " --in-memory" : ""));
        out.println("Commands reach it with --url " + ShellWord.of(result.url())
                + (result.passwords().isEmpty()
                        ? ""
                        : ", CORDUROY_USER=" + ConfigImport.ADMINISTRATOR + " and CORDUROY_PASSWORD_FILE="
                                + ShellWord.of(directory.resolve(PASSWORD_FILE).toString())));
        out.flush();
    }
}
