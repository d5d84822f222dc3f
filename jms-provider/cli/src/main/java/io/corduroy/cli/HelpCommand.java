package io.corduroy.cli;

import io.corduroy.cli.command.ExitCode;
import io.corduroy.cli.command.Subcommand;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code corduroy help queue create}. Picocli's built-in help command accepts only one word. */
@Command(name = "help", description = "Show help for a command: corduroy help queue create.", helpCommand = true)
final class HelpCommand extends Subcommand implements Callable<Integer> {

    @Parameters(paramLabel = "COMMAND", arity = "0..*", description = "The command and its subcommand.")
    private List<String> words = List.of();

    @Override
    public Integer call() {
        CommandLine explained = spec.root().commandLine();
        for (String word : words) {
            CommandLine next = explained.getSubcommands().get(word);
            if (next == null) {
                throw new ParameterException(
                        explained,
                        "unknown command \"" + word + "\"; known: "
                                + String.join(", ", explained.getSubcommands().keySet()));
            }
            explained = next;
        }
        explained.usage(out());
        return ExitCode.OK;
    }
}
