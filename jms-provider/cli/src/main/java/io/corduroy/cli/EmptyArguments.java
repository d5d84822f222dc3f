package io.corduroy.cli;

import io.corduroy.cli.admin.VerbCommand;
import io.corduroy.cli.message.MessagePeek;
import io.corduroy.cli.message.StreamRead;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Refuses the empty argument that an unset shell variable leaves, before it can select everything or a default. */
final class EmptyArguments {

    /** Options for which the empty string is a valid value. */
    private static final Set<String> MAY_BE_EMPTY = Set.of(
            "--text",
            "--type",
            "--correlation-id",
            "--layout",
            "--user",
            "--password",
            "--from-user",
            "--from-password");

    /** Empty is a documented value, but one that loses messages. */
    private static final Set<String> DISCARD_IF_EMPTY = Set.of("--dead-letter-queue", "--expiry-queue");

    private EmptyArguments() {}

    /** Checks the innermost command. The filters of a command that only reads may be empty. */
    static void check(ParseResult root) {
        ParseResult parsed = root;
        while (parsed.hasSubcommand()) {
            parsed = parsed.subcommand();
        }
        CommandLine command = parsed.commandSpec().commandLine();
        for (ArgSpec argument : parsed.matchedArgs()) {
            String name = argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
            if (!isEmpty(name, argument) || MAY_BE_EMPTY.contains(name)) {
                continue;
            }
            if (DISCARD_IF_EMPTY.contains(name)) {
                command.getErr().println("warning: " + name + " is empty, so such messages are discarded");
                command.getErr().flush();
            } else if (!isFilter(name, command)) {
                throw new ParameterException(
                        command, name + " is empty; give it a value" + (argument.isOption() ? " or omit it" : ""));
            }
        }
    }

    /** A name may consist of spaces; a selector of spaces selects everything. */
    private static boolean isEmpty(String name, ArgSpec argument) {
        return argument.originalStringValues().stream()
                .anyMatch(value -> name.equals("--selector") ? value.isBlank() : value.isEmpty());
    }

    private static boolean isFilter(String name, CommandLine command) {
        boolean reads = (command.getCommand() instanceof VerbCommand call && call.verb.isReadOnly())
                || command.getCommand() instanceof MessagePeek
                || command.getCommand() instanceof StreamRead;
        return reads
                && Set.of("--selector", "--pattern", "--client", "--client-id").contains(name);
    }
}
