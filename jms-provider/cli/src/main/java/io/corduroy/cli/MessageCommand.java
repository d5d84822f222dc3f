package io.corduroy.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code corduroy message}. */
@Command(
        name = "message",
        description = "Send, browse, consume, export, import, move and purge messages.",
        subcommands = {
            MessageSend.class,
            MessagePeek.class,
            MessageConsume.class,
            MessageExport.class,
            MessageImport.class
        },
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
final class MessageCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "a command is missing: " + String.join(", ", spec.subcommands().keySet()));
    }
}
