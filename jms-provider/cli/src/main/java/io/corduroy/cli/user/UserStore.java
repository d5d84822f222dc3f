package io.corduroy.cli.user;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ConfigSources;
import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.FileArgument;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.AdminRequest;
import io.corduroy.server.config.NodeConfig;
import io.corduroy.server.config.Settings;
import io.corduroy.server.login.ScramKeys;
import io.corduroy.server.login.UserChange;
import io.corduroy.server.login.Users;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that say where the users are: in a file if one is named, and otherwise in the cluster. */
public final class UserStore {
    @Option(names = "--users", paramLabel = "FILE", description = "Users file. Default: $CORDUROY_LOGIN_USERS.")
    private Optional<Path> file = Optional.empty();

    @Option(names = "--config", paramLabel = "FILE", description = "Configuration file from which to read login.users.")
    private Optional<Path> config = Optional.empty();

    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "Server URL, for the users of its cluster; log in with $CORDUROY_USER. Default without a file: $CORDUROY_URL.")
    private Optional<String> url = Optional.empty();

    /** Call it once: the configuration may come from standard input. */
    Optional<Path> file(CommandSpec spec) {
        boolean remote = url.isPresent();
        if (remote && (file.isPresent() || config.isPresent())) {
            throw new ParameterException(
                    spec.commandLine(), "give either --users or --config for a file, or --url for the cluster");
        } else if (remote || file.isPresent()) {
            return file;
        }
        Optional<Path> configured = config.map(ConfigSources::readFile)
                .orElseGet(NodeConfig::defaults)
                .withEnvironment(System.getenv())
                .get(Settings.LOGIN_USERS);
        if (configured.isEmpty() && (config.isPresent() || !server().isNamed())) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--users FILE is missing, and no configuration names login.users; for the cluster's users, give --url");
        }
        return configured;
    }

    ConnectionOptions server() {
        return new ConnectionOptions(url);
    }

    /**
     * Carries out a change, and returns the password if it has generated one.
     *
     * @param arguments may prompt, and so is asked last
     */
    String change(CommandSpec spec, AdminVerb verb, String name, Supplier<Map<String, String>> arguments) {
        Supplier<AdminRequest> request = () -> {
            Map<String, String> all = new LinkedHashMap<>(Map.of(AdminArgument.USER.key(), name));
            all.putAll(arguments.get());
            return new AdminRequest(verb, all);
        };
        Optional<Path> path = file(spec);
        if (path.isPresent()) {
            return edit(spec, path.get(), verb == AdminVerb.USER_ADD, name, request);
        }
        Map<String, String> given = request.get().arguments();
        List<Map<String, String>> rows = new ArrayList<>();
        server().run(connection -> {
            rows.addAll(connection.administer(verb, given));
            return ExitCode.OK;
        });
        return rows.isEmpty() ? "" : AdminColumn.GENERATED.textIn(rows.get(0));
    }

    private static String edit(CommandSpec spec, Path path, boolean adds, String name, Supplier<AdminRequest> request) {
        if (FileArgument.isStandard(path)) {
            throw new ParameterException(spec.commandLine(), "--users -: standard input cannot be edited");
        }
        Users users = adds && !Files.exists(path) ? Users.none() : readFile(path);
        if (adds && users.accountOf(name).isPresent()) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "user \"" + name + "\" already exists; \"corduroy user password\" changes the password");
        } else if (!adds && users.accountOf(name).isEmpty()) {
            throw new CommandFailure(ExitCode.NOT_FOUND, "there is no user \"" + name + "\"");
        }
        SecureRandom random = new SecureRandom();
        try {
            UserChange change = UserChange.of(
                    request.get(),
                    users.accountOf(name),
                    users.scramDecoy().orElseGet(() -> ScramKeys.unmatchable(random)),
                    random);
            change.account()
                    .map(account -> users.with(name, account))
                    .orElseGet(() -> users.without(name))
                    .write(path);
            return change.generated();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot write " + path + ": " + e, e);
        }
    }

    /** Reads a file or standard input. */
    static Users read(Path path) {
        return FileArgument.withInput(path, UserStore::readFile);
    }

    private static Users readFile(Path path) {
        try {
            return Users.read(path);
        } catch (NoSuchFileException e) {
            throw new CommandFailure(ExitCode.NOT_FOUND, "cannot read the users file: " + path + " does not exist", e);
        } catch (IOException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot read the users file: " + e.getMessage(), e);
        }
    }
}
