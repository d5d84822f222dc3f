package io.corduroy.cli.command;

import picocli.CommandLine.Command;

/** A command that only has subcommands, such as {@code corduroy queue}. Running it is a usage error that lists them. */
@Command(mixinStandardHelpOptions = true, synopsisSubcommandLabel = "COMMAND")
public class CommandGroup extends Subcommand implements Runnable {
    @Override
    public final void run() {
        String known = String.join(", ", spec.subcommands().keySet());
        throw usageError("a command is missing: " + known);
    }
}
