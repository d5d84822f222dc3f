package io.corduroy.cli.message;

import io.corduroy.cli.command.CommandGroup;
import picocli.CommandLine.Command;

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
        })
public final class MessageCommand extends CommandGroup {}
