package io.corduroy.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code corduroy definitions}. */
@Command(
        name = "definitions",
        description = "Export and import destinations, subscriptions and access rules as one file.",
        subcommands = {DefinitionsExport.class, DefinitionsImport.class},
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
final class DefinitionsCommand implements Runnable {
    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "a command is missing: export, import");
    }
}
