package io.corduroy.cli;

import io.corduroy.broker.record.ClusterLevel;
import io.corduroy.cli.admin.AdminCommands;
import io.corduroy.cli.admin.SpellingWarnings;
import io.corduroy.cli.brokerconfig.MigrateConfig;
import io.corduroy.cli.cluster.ClusterCommand;
import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.DestinationArgument;
import io.corduroy.cli.command.DurationArgument;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.definitions.DefinitionsCommand;
import io.corduroy.cli.logdump.LogCommand;
import io.corduroy.cli.message.MessageCommand;
import io.corduroy.cli.mirror.MirrorCommand;
import io.corduroy.cli.output.Terminal;
import io.corduroy.cli.server.ServerCommand;
import io.corduroy.cli.server.ServerRun;
import io.corduroy.cli.transfer.Migrate;
import io.corduroy.cli.user.UserCommand;
import io.corduroy.client.url.UrlText;
import io.corduroy.protocol.value.ProtocolVersion;
import io.corduroy.server.config.ConfigException;
import io.corduroy.server.text.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.OptionalInt;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.UnmatchedArgumentException;

/** The {@code corduroy} command. */
@Command(
        name = "corduroy",
        description = "Corduroy, a Jakarta Messaging broker: server, administration and tools.",
        mixinStandardHelpOptions = true,
        versionProvider = Main.Version.class,
        synopsisSubcommandLabel = "COMMAND",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {
            "0:Success.",
            "1:Failure; see the error message.",
            "2:Invalid usage or configuration; nothing was changed.",
            "3:The destination, subscription, group, XA branch, user in a users file, input file or directory was not found.",
            "4:Conflict: already exists, in use, or locked by another process.",
            "5:The server is unreachable, authentication failed, or a right is missing.",
            "6:A log is corrupted."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  corduroy server start --data /var/lib/corduroy",
            "  corduroy server config > corduroy.yaml",
            "  corduroy cluster demo",
            "  corduroy message send orders --text hello --count 10",
            "  corduroy queue list",
            "  corduroy message consume orders --count 1",
            "  corduroy log verify /var/lib/corduroy",
            "  corduroy backup monday",
            "  corduroy cluster recover --help    # after permanent loss of the quorum",
            "",
            "\"corduroy help COMMAND\", or COMMAND --help, shows a command's options and examples.",
            "CORDUROY_URL sets the default for --url. CORDUROY_LOG=debug enables debug logging."
        })
public final class Main implements Runnable {
    private static final List<Class<?>> COMMANDS = List.of(
            ServerCommand.class,
            ClusterCommand.class,
            MirrorCommand.class,
            UserCommand.class,
            MessageCommand.class,
            DefinitionsCommand.class,
            Migrate.class,
            MigrateConfig.class,
            LogCommand.class,
            CompletionCommand.class,
            HelpCommand.class);

    /** These describe the other commands. */
    private static final List<String> NEED_ALL = List.of("help", "completion");

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    /**
     * Runs the command and ends the process with its exit status.
     *
     * @param arguments as typed
     */
    public static void main(String[] arguments) {
        // The only way to limit the sockets of the metrics port. It is global, so an embedded broker cannot set it.
        System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "32");
        DnsCache.shorten();
        System.exit(execute(arguments));
    }

    /** A plain server start skips picocli, so failures are also reported here. */
    static int execute(String[] arguments) {
        try {
            Arguments.requireDecoded(arguments);
            return ServerRun.ofPlain(List.of(arguments))
                    .map(server -> server.run(Terminal.out()))
                    .orElseGet(() -> commandLine(arguments)
                            .setOut(Terminal.out())
                            .setErr(Terminal.err())
                            .execute(arguments));
        } catch (RuntimeException e) {
            PrintWriter err = Terminal.err();
            OptionalInt status = statusOf(e, List.of(arguments), err);
            if (status.isEmpty()) {
                e.printStackTrace(err);
            }
            return status.orElse(ExitCode.FAILED);
        }
    }

    /** A parser for the arguments. Building all commands is slow, so it has only the one that they name, if any. */
    public static CommandLine commandLine(String... typedArguments) {
        CommandLine commandLine = new CommandLine(new Main()) {
            @Override
            public ParseResult parseArgs(String... arguments) {
                return super.parseArgs(Arguments.withLiteralValues(this, arguments));
            }
        };
        addNamedCommands(commandLine, List.of(typedArguments));
        commandLine.registerConverter(DestinationArgument.class, DestinationArgument::parse);
        commandLine.registerConverter(DurationArgument.class, DurationArgument::parse);
        commandLine.setCaseInsensitiveEnumValuesAllowed(true);
        commandLine.setUsageHelpAutoWidth(true);
        commandLine.setExecutionExceptionHandler(
                (failure, where, parsed) -> report(failure, parsed.expandedArgs(), where.getErr()));
        commandLine.setParameterExceptionHandler((wrong, typed) -> reportUsageError(wrong, List.of(typed)));
        commandLine.setExecutionStrategy(Main::runAndCheckOutput);
        return commandLine;
    }

    /** Adds the command that the first two words name, or else the group that the first one names, or else all. */
    private static void addNamedCommands(CommandLine root, List<String> typed) {
        if (typed.equals(List.of("--version"))) {
            return;
        }
        int words = typed.isEmpty() || NEED_ALL.contains(typed.get(0)) ? 0 : Math.min(2, typed.size());
        for (; root.getSubcommands().isEmpty(); words--) {
            addCommands(root, typed.subList(0, words));
        }
    }

    /** Adds the commands that begin with these words. */
    private static void addCommands(CommandLine root, List<String> words) {
        for (Class<?> type : COMMANDS) {
            Command command = type.getAnnotation(Command.class);
            if (words.isEmpty() || words.equals(List.of(command.name()))) {
                root.addSubcommand(type);
            } else if (words.get(0).equals(command.name())) {
                for (Class<?> member : command.subcommands()) {
                    if (words.get(1).equals(member.getAnnotation(Command.class).name())) {
                        AdminCommands.group(root, command.name()).addSubcommand(member);
                    }
                }
            }
        }
        AdminCommands.addTo(root, words);
    }

    /** A command whose output was lost has not succeeded. */
    private static int runAndCheckOutput(ParseResult parsed) {
        EmptyArguments.check(parsed);
        SpellingWarnings.check(parsed);
        int status = new CommandLine.RunLast().execute(parsed);
        CommandLine command = parsed.commandSpec().commandLine();
        if (command.getOut().checkError() && status == ExitCode.OK) {
            command.getErr().println("corduroy: cannot write to standard output");
            return ExitCode.FAILED;
        }
        return status;
    }

    /** Picocli and other libraries quote arguments, which may be URLs with passwords. */
    private static void printError(String message, List<String> typed, PrintWriter err) {
        String shown = message;
        for (String argument : typed) {
            if (argument.contains(":/") || argument.contains("?")) {
                shown = shown.replace(argument, UrlText.withoutPasswords(argument));
            }
        }
        err.println("corduroy: " + Printable.lines(UrlText.withoutPasswordsInText(shown)));
    }

    /** Prints the usage error, a suggestion and a pointer to the help. The full help would hide the error. */
    private static int reportUsageError(ParameterException wrong, List<String> typed) {
        CommandLine command = wrong.getCommandLine();
        PrintWriter err = command.getErr();
        printError(String.valueOf(wrong.getMessage()), typed, err);
        UnmatchedArgumentException.printSuggestions(wrong, err);
        if (command.getSubcommands().isEmpty()) {
            err.println("see \"" + command.getCommandSpec().qualifiedName() + " --help\"");
        } else {
            command.usage(err); // short: a list of commands
        }
        return ExitCode.USAGE;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing");
    }

    private static int report(Exception failure, List<String> typed, PrintWriter err) throws Exception {
        OptionalInt status = statusOf(failure, typed, err);
        if (status.isPresent()) {
            return status.getAsInt();
        }
        throw failure; // unexpected, so picocli prints the stack trace
    }

    /** Prints an expected failure and returns its exit status; empty for any other. */
    private static OptionalInt statusOf(Exception failure, List<String> typed, PrintWriter err) {
        if (failure instanceof CommandFailure expected) {
            printError(String.valueOf(expected.getMessage()), typed, err);
            return OptionalInt.of(expected.exitCode());
        }
        if (failure instanceof ConfigException) {
            printError(String.valueOf(failure.getMessage()), typed, err);
            return OptionalInt.of(ExitCode.USAGE);
        }
        if (failure instanceof IOException) {
            printError(failure.toString(), typed, err);
            return OptionalInt.of(ExitCode.ofDirectoryFailure(failure).orElse(ExitCode.FAILED));
        }
        return OptionalInt.empty();
    }

    /** The version in the jar's manifest, and the newest protocol version and level, which tell releases apart. */
    static final class Version implements IVersionProvider {
        @Override
        public String[] getVersion() {
            String version = Main.class.getPackage().getImplementationVersion();
            return new String[] {
                "corduroy " + (version == null ? "(development build)" : version),
                "protocol version " + ProtocolVersion.NEWEST,
                "cluster level " + ClusterLevel.NEWEST
            };
        }
    }
}
