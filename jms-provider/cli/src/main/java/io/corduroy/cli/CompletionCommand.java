package io.corduroy.cli;

import io.corduroy.cli.command.Subcommand;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/** {@code corduroy completion}. */
@Command(
        name = "completion",
        description = "Print a completion script for bash and zsh.",
        mixinStandardHelpOptions = true,
        footerHeading = "%nExamples:%n",
        footer = "  corduroy completion > corduroy.bash")
final class CompletionCommand extends Subcommand implements Runnable {

    @Override
    public void run() {
        out().print(AutoComplete.bash(spec.root().name(), spec.root().commandLine()));
    }
}
