package io.corduroy.cli.user;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.CommandGroup;
import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.Subcommand;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.output.StaleWarning;
import io.corduroy.cli.output.Terminal;
import io.corduroy.cli.output.TypedCells;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminArgument;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.admin.VerbSpec;
import io.corduroy.server.login.Account;
import io.corduroy.server.login.Users;
import io.corduroy.server.text.Printable;
import io.corduroy.server.text.TextLines;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code corduroy user}: manages the users of a cluster or of a local file. */
@Command(
        name = "user",
        description =
                "Manage the users of the cluster, or of a users file (login.users). Changes apply without a restart.",
        subcommands = {
            UserCommand.Add.class,
            UserCommand.Password.class,
            UserCommand.DropOld.class,
            UserCommand.Disable.class,
            UserCommand.Enable.class,
            UserCommand.Remove.class,
            UserCommand.Import.class,
            UserCommand.ListNames.class
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  corduroy user add admin --users /etc/corduroy.users",
            "  printf %%s \"$SECRET\" | corduroy user add orders --users users.txt --password-stdin",
            "  corduroy user add orders --generate > orders.password",
            "  corduroy user password orders --generate --keep-old > new.password",
            "  corduroy user list --config /etc/corduroy.yaml"
        })
public final class UserCommand extends CommandGroup {
    /** The options that supply the password. */
    static final class NewPassword {
        @Option(
                names = "--password",
                paramLabel = "PASSWORD",
                description =
                        "The new password; visible in the process list. Omit it to be prompted, or use --password-stdin.")
        private Optional<String> given = Optional.empty();

        @Option(names = "--password-stdin", description = "Read the password from the first line of standard input.")
        private boolean fromInput;

        @Option(
                names = "--generate",
                description = "Make a random password and print it. Its logins need no slow hash.")
        private boolean generates;

        @Option(
                names = "--scram",
                negatable = true,
                description =
                        "Also store keys for Kafka clients that use SCRAM. Default: only if the user has them; --no-scram removes them.")
        private Optional<Boolean> scram = Optional.empty();

        Map<String, String> arguments(CommandSpec spec) {
            Map<String, String> arguments = new LinkedHashMap<>();
            scram.ifPresent(value -> arguments.put(AdminArgument.SCRAM.key(), value.toString()));
            if (generates && (given.isPresent() || fromInput)) {
                throw new ParameterException(spec.commandLine(), "give either a password or --generate");
            } else if (generates) {
                arguments.put(AdminArgument.GENERATE.key(), "true");
            } else {
                arguments.put(
                        AdminArgument.PASSWORD.key(), given.orElseGet(() -> fromInput ? readLine(spec) : ask(spec)));
            }
            return arguments;
        }

        private static String readLine(CommandSpec spec) {
            try {
                return new TextLines(System.in, "standard input").next().orElse("");
            } catch (IOException e) {
                throw new ParameterException(spec.commandLine(), "no password on standard input: " + e.getMessage(), e);
            }
        }

        private static String ask(CommandSpec spec) {
            Console console = Terminal.console()
                    .orElseThrow(() -> new ParameterException(
                            spec.commandLine(), "no terminal to prompt for the password: use --password-stdin"));
            String first = new String(console.readPassword("Password: "));
            String second = new String(console.readPassword("Repeat password: "));
            if (!first.equals(second)) {
                throw new ParameterException(spec.commandLine(), "the two passwords differ");
            }
            return first;
        }
    }

    /** What the commands about one user have in common. */
    abstract static class OfUser extends Subcommand implements Runnable {
        @Mixin
        final UserStore store = new UserStore();

        @Parameters(paramLabel = "NAME", description = "The user's name.")
        @SuppressWarnings("NullAway.Init") // set by picocli
        String name;

        private final AdminVerb verb;
        private final String done;

        OfUser(AdminVerb verb, String done) {
            this.verb = verb;
            this.done = done;
        }

        Map<String, String> arguments() {
            return Map.of();
        }

        /** A generated password is alone on standard output, so that it can be redirected into a file. */
        @Override
        public void run() {
            String generated = store.change(spec, verb, name, this::arguments);
            say(generated.isEmpty() ? done + " \"" + name + "\"" : generated);
        }
    }

    @Command(name = "add", description = "Add a user. A missing file is created.", mixinStandardHelpOptions = true)
    static final class Add extends OfUser {
        @Mixin
        private final NewPassword password = new NewPassword();

        Add() {
            super(AdminVerb.USER_ADD, "added");
        }

        @Override
        Map<String, String> arguments() {
            return password.arguments(spec);
        }
    }

    @Command(
            name = "password",
            description = "Change a user's password. Open connections are not affected.",
            mixinStandardHelpOptions = true)
    static final class Password extends OfUser {
        @Mixin
        private final NewPassword password = new NewPassword();

        @Option(names = "--keep-old", description = "Let the present password work too, until \"user drop-old\".")
        private boolean keepsOld;

        Password() {
            super(AdminVerb.USER_PASSWORD, "changed the password of");
        }

        @Override
        Map<String, String> arguments() {
            Map<String, String> arguments = password.arguments(spec);
            arguments.put(AdminArgument.KEEP_OLD.key(), String.valueOf(keepsOld));
            return arguments;
        }
    }

    @Command(
            name = "drop-old",
            description = "End a rotation: only the newer password works. Open connections stay.",
            mixinStandardHelpOptions = true)
    static final class DropOld extends OfUser {
        DropOld() {
            super(AdminVerb.USER_DROP_OLD, "dropped the old password of");
        }
    }

    @Command(
            name = "disable",
            description = "Refuse a user's logins and end their connections, but keep the password.",
            mixinStandardHelpOptions = true)
    static final class Disable extends OfUser {
        Disable() {
            super(AdminVerb.USER_DISABLE, "disabled");
        }
    }

    @Command(name = "enable", description = "Let a disabled user log in again.", mixinStandardHelpOptions = true)
    static final class Enable extends OfUser {
        Enable() {
            super(AdminVerb.USER_ENABLE, "enabled");
        }
    }

    @Command(
            name = "remove",
            description = "Remove a user and end their connections. Their access rules stay.",
            mixinStandardHelpOptions = true)
    static final class Remove extends OfUser {
        Remove() {
            super(AdminVerb.USER_REMOVE, "removed");
        }
    }

    @Command(
            name = "import",
            description =
                    "Copy the users of a file into the cluster, with their hashes. Stored users and superusers are skipped.",
            mixinStandardHelpOptions = true)
    static final class Import extends Subcommand implements Runnable {
        @Mixin
        private final ConnectionOptions server = new ConnectionOptions();

        @Parameters(paramLabel = "FILE", description = "Users file, or - for standard input.")
        @SuppressWarnings("NullAway.Init") // set by picocli
        private Path file;

        @Override
        public void run() {
            Users users = UserStore.read(file);
            server.run(connection -> {
                Set<String> skipped = connection.administer(AdminVerb.USER_LIST, Map.of()).stream()
                        .filter(row -> "true".equals(row.get(AdminColumn.IN_CLUSTER.key()))
                                || "true".equals(row.get(AdminColumn.SUPERUSER.key())))
                        .map(row -> row.get(AdminColumn.USER_NAME.key()))
                        .collect(Collectors.toSet());
                for (String name : users.names()) {
                    if (!skipped.contains(name)) {
                        Account account = users.accountOf(name).orElseThrow();
                        connection.administer(
                                AdminVerb.USER_ADD,
                                Map.of(AdminArgument.USER.key(), name, AdminArgument.HASH.key(), account.toText()));
                    }
                    say((skipped.contains(name) ? "skipped \"" : "added \"") + Printable.line(name) + "\"");
                }
                return ExitCode.OK;
            });
        }
    }

    @Command(name = "list", description = "List the users.", mixinStandardHelpOptions = true)
    static final class ListNames extends Subcommand implements Runnable {
        @Mixin
        private final UserStore store = new UserStore();

        @Mixin
        private final OutputOption output = new OutputOption();

        @Override
        public void run() {
            Optional<Path> file = store.file(spec);
            if (file.isPresent()) {
                List<Map<String, String>> rows = UserStore.read(file.get()).names().stream()
                        .map(name -> Map.of("user", name))
                        .toList();
                output.print(List.of("user"), rows, spec);
                return;
            }
            store.server().read(connection -> {
                output.print(
                        VerbSpec.of(AdminVerb.USER_LIST).columns(),
                        TypedCells.of(connection.administer(AdminVerb.USER_LIST, Map.of())),
                        spec);
                if (StaleWarning.print(connection, spec)) {
                    throw new CommandFailure(ExitCode.UNREACHABLE, "the list may be out of date");
                }
                return ExitCode.OK;
            });
        }
    }
}
