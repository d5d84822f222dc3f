package io.corduroy.cli;

import static io.corduroy.cli.ReferencePage.code;
import static io.corduroy.cli.ReferencePage.prose;

import io.corduroy.protocol.AdminColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The reference page of all commands, from the model that also produces their help. */
final class CommandReference {
    private final ReferencePage page = new ReferencePage(
            "Commands",
            "Every command accepts `--help`. See [the command line](../command-line.md) for an introduction.");

    private CommandReference() {}

    static ReferencePage page() {
        CommandReference reference = new CommandReference();
        ReferencePage page = reference.page;
        CommandSpec root = Main.commandLine().getCommandSpec();
        page.block("## Exit status").table("Status", "Meaning");
        root.usageMessage().exitCodeList().forEach((status, meaning) -> page.row(status, prose(meaning)));
        page.block("## Connection options");
        reference.arguments(
                CommandSpec.forAnnotatedObject(new ConnectionOptions()).args());
        reference.subcommands(root);
        page.block("## Output columns").table("Column or JSON field", "Meaning");
        for (AdminColumn column : AdminColumn.values()) {
            page.row(code(column.key()), prose(column.description()));
        }
        return page;
    }

    private void subcommands(CommandSpec parent) {
        for (CommandLine subcommand : new TreeMap<>(parent.subcommands()).values()) {
            CommandSpec command = subcommand.getCommandSpec();
            page.block((parent.parent() == null ? "## " : "### ") + command.qualifiedName());
            page.block(prose(command.usageMessage().description()));
            List<ArgSpec> arguments = new ArrayList<>(command.positionalParameters());
            command.options().stream()
                    .filter(option -> !option.usageHelp() && !option.versionHelp())
                    .forEach(arguments::add);
            for (CommandSpec mixin : command.mixins().values()) {
                if (mixin.userObject() instanceof ConnectionOptions) {
                    arguments.removeAll(mixin.args());
                    page.block("Accepts the [connection options](#connection-options).");
                }
            }
            arguments(arguments);
            String examples = String.join("\n", command.usageMessage().footer());
            if (!examples.isBlank()) {
                page.block("```sh\n" + examples.replace("%%", "%").stripIndent() + "\n```");
            }
            subcommands(command);
        }
    }

    private void arguments(List<ArgSpec> arguments) {
        if (!arguments.isEmpty()) {
            page.table("Argument", "Description");
        }
        for (ArgSpec argument : arguments) {
            String name = argument instanceof OptionSpec option ? option.longestName() + " " : "";
            String value = argument.arity().max() > 0 ? argument.paramLabel() : "";
            page.row(code((name + value).strip()), prose(argument.description()));
        }
    }
}
