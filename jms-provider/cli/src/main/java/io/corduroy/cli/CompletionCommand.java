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
        out().print("""

                # A setting's value follows its key without a space.
                function _complete_corduroy_words() {
                  _complete_corduroy "$@"
                  if [[ ${COMPREPLY[0]} == *= ]]; then compopt -o nospace 2>/dev/null; fi
                  return 0
                }
                complete -F _complete_corduroy_words -o default corduroy
                """);
        out().flush();
    }
}
