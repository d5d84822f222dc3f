package io.corduroy.cli;

import static io.corduroy.cli.ReferencePage.code;
import static io.corduroy.cli.ReferencePage.prose;

import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.output.OutputOption;
import io.corduroy.cli.user.UserStore;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The reference page of all commands, from the model that also produces their help. Shared options are described once. */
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
        page.block("## Output format");
        reference.arguments(CommandSpec.forAnnotatedObject(new OutputOption()).args());
        page.block("## Destination settings")
                .block(
                        "Each [destination setting](settings.md#destinationsdefaults) is also an option, such as `--max-deliveries 3`."
                                + " Some apply only to [certain kinds of destination](destination-settings.md).");
        page.block("## User store options");
        reference.arguments(CommandSpec.forAnnotatedObject(new UserStore()).args());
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
            List<String> shared = new ArrayList<>();
            if (arguments.removeAll(argumentsOfMixin(command, ConnectionOptions.class))) {
                shared.add("[connection options](#connection-options)");
            }
            if (arguments.removeAll(argumentsOfMixin(command, UserStore.class))) {
                shared.add("[user store options](#user-store-options)");
            }
            if (arguments.removeAll(argumentsOfMixin(command, OutputOption.class))) {
                shared.add("[`--output`](#output-format)");
            }
            if (arguments.removeIf(CommandReference::isDestinationSetting)) {
                shared.add("[destination settings](#destination-settings)");
            }
            if (!shared.isEmpty()) {
                page.block("Accepts " + String.join(", ", shared) + ".");
            }
            arguments(arguments);
            String examples = String.join("\n", command.usageMessage().footer());
            if (!examples.isBlank()) {
                page.block("```sh\n" + examples.replace("%%", "%").stripIndent() + "\n```");
            }
            subcommands(command);
        }
    }

    private static List<ArgSpec> argumentsOfMixin(CommandSpec command, Class<?> type) {
        return command.mixins().values().stream()
                .filter(mixin -> type.isInstance(mixin.userObject()))
                .flatMap(mixin -> mixin.args().stream())
                .toList();
    }

    /** Other options can have a setting's name, as that of {@code server split --partitions} does. */
    private static boolean isDestinationSetting(ArgSpec argument) {
        return argument instanceof OptionSpec option
                && Stream.of(DestinationSetting.values())
                        .anyMatch(setting -> option.longestName().equals("--" + setting.key())
                                && prose(option.description()).startsWith(prose(setting.description())));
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
