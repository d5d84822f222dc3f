package io.corduroy.cli;

import static io.corduroy.cli.ReferencePage.code;
import static io.corduroy.cli.ReferencePage.prose;

import io.corduroy.cli.command.ConnectionOptions;
import io.corduroy.cli.user.UserStore;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.destination.DestinationSetting;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The reference page of all commands, from the model that also produces their help. An argument is described once for
 * its group of commands, or once for the page if several groups have it.
 */
final class CommandReference {
    private static final int GROUPS_OF_A_COMMON_ARGUMENT = 3;

    private record Argument(String name, String value, String description) {
        static Argument of(ArgSpec spec) {
            String description = prose(spec.description());
            return spec instanceof OptionSpec option
                    ? new Argument(option.longestName(), spec.arity().max() > 0 ? spec.paramLabel() : "", description)
                    : new Argument(spec.paramLabel(), "", description);
        }

        String label() {
            return code((name + " " + value).strip());
        }

        boolean isOption() {
            return name.startsWith("-");
        }
    }

    /** A command with its own arguments, and with links to the sets of options that it shares. */
    private record Command(String name, String description, List<Argument> arguments, List<String> optionSets) {}

    private final ReferencePage page = new ReferencePage(
            "Commands",
            "Every command accepts `--help`, which adds details and examples."
                    + " See [the command line](../command-line.md) for an introduction.");

    private CommandReference() {}

    static ReferencePage page() {
        CommandReference reference = new CommandReference();
        ReferencePage page = reference.page;
        CommandSpec root = Main.commandLine().getCommandSpec();
        page.block("## Exit status").table("Status", "Meaning");
        root.usageMessage().exitCodeList().forEach((status, meaning) -> page.row(status, prose(meaning)));
        page.block("## Connection options");
        reference.describe(argumentsOf(new ConnectionOptions()));
        page.block("## User store options");
        reference.describe(argumentsOf(new UserStore()));
        page.block("## Destination settings")
                .block(
                        "Each [destination setting](settings.md#destinationsdefaults) is also an option, such as `--max-deliveries 3`."
                                + " Some apply only to [certain kinds of destination](destination-settings.md).");
        List<Argument> common = commonArguments(root);
        page.block("## Common arguments")
                .block("These have the same meaning in every command, unless its section describes them.");
        reference.describe(common);
        subcommands(root).forEach(group -> reference.group(group, common));
        page.block("## Output columns").table("Column or JSON field", "Meaning");
        for (AdminColumn column : AdminColumn.values()) {
            page.row(code(column.key()), prose(column.description()));
        }
        return page;
    }

    private void group(CommandSpec group, List<Argument> common) {
        page.block("## " + group.qualifiedName());
        if (!group.subcommands().isEmpty()) {
            page.block(prose(group.usageMessage().description()));
        }
        page.table("Command", "Description", "Options");
        Map<Argument, List<String>> commandsByArgument = new LinkedHashMap<>();
        for (Command command : commandsOf(group)) {
            List<String> usage = new ArrayList<>(List.of(command.name()));
            List<String> options = new ArrayList<>();
            for (Argument argument : command.arguments()) {
                if (argument.isOption()) {
                    options.add(code(argument.name()));
                } else {
                    usage.add(argument.name());
                }
                commandsByArgument
                        .computeIfAbsent(argument, key -> new ArrayList<>())
                        .add(code(command.name()));
            }
            options.addAll(command.optionSets());
            page.row(code(String.join(" ", usage)), command.description(), String.join(", ", options));
        }
        Set<String> ambiguous = repeatedNames(commandsByArgument.keySet().stream());
        List<Argument> own = sorted(commandsByArgument.keySet().stream().filter(each -> !common.contains(each)));
        if (!own.isEmpty()) {
            page.table("Argument", "Description");
        }
        for (Argument argument : own) {
            String where = ambiguous.contains(argument.name())
                    ? " of " + String.join(", ", commandsByArgument.get(argument))
                    : "";
            page.row(argument.label() + where, argument.description());
        }
    }

    /** A name with two widespread meanings stays in its groups, so that the common table is unambiguous. */
    private static List<Argument> commonArguments(CommandSpec root) {
        Map<Argument, Long> groupsByArgument = subcommands(root).stream()
                .flatMap(group -> commandsOf(group).stream()
                        .flatMap(command -> command.arguments().stream())
                        .distinct())
                .collect(Collectors.groupingBy(argument -> argument, Collectors.counting()));
        groupsByArgument.values().removeIf(groups -> groups < GROUPS_OF_A_COMMON_ARGUMENT);
        Set<String> ambiguous = repeatedNames(groupsByArgument.keySet().stream());
        return sorted(groupsByArgument.keySet().stream().filter(argument -> !ambiguous.contains(argument.name())));
    }

    private static Set<String> repeatedNames(Stream<Argument> arguments) {
        Map<String, Long> counts = arguments.collect(Collectors.groupingBy(Argument::name, Collectors.counting()));
        counts.values().removeIf(count -> count == 1);
        return counts.keySet();
    }

    private static List<Argument> sorted(Stream<Argument> arguments) {
        return arguments
                .sorted(Comparator.comparing(Argument::isOption).thenComparing(Argument::name))
                .toList();
    }

    private static List<CommandSpec> subcommands(CommandSpec parent) {
        return new TreeMap<>(parent.subcommands())
                .values().stream().map(CommandLine::getCommandSpec).toList();
    }

    private static List<Command> commandsOf(CommandSpec spec) {
        return spec.subcommands().isEmpty()
                ? List.of(commandOf(spec))
                : subcommands(spec).stream()
                        .flatMap(subcommand -> commandsOf(subcommand).stream())
                        .toList();
    }

    private static Command commandOf(CommandSpec spec) {
        List<ArgSpec> arguments = new ArrayList<>(spec.positionalParameters());
        spec.options().stream()
                .filter(option -> !option.usageHelp() && !option.versionHelp())
                .forEach(arguments::add);
        List<String> optionSets = new ArrayList<>();
        if (arguments.removeAll(argumentsOfMixin(spec, ConnectionOptions.class))) {
            optionSets.add("[connection](#connection-options)");
        }
        if (arguments.removeAll(argumentsOfMixin(spec, UserStore.class))) {
            optionSets.add("[user store](#user-store-options)");
        }
        if (arguments.removeIf(CommandReference::isDestinationSetting)) {
            optionSets.add("[destination settings](#destination-settings)");
        }
        return new Command(
                spec.qualifiedName().substring(spec.root().name().length() + 1),
                prose(spec.usageMessage().description()[0]),
                arguments.stream().map(Argument::of).toList(),
                optionSets);
    }

    private static List<Argument> argumentsOf(Object mixin) {
        return CommandSpec.forAnnotatedObject(mixin).args().stream()
                .map(Argument::of)
                .toList();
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

    private void describe(List<Argument> arguments) {
        page.table("Argument", "Description");
        arguments.forEach(argument -> page.row(argument.label(), argument.description()));
    }
}
