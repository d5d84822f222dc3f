package io.corduroy.cli;

import io.corduroy.protocol.AdminColumn;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The option {@code --check} of {@code cluster status}: an exit status for scripts. */
final class ClusterCheck {
    private static final String OPTION = "--check";
    private static final String IGNORE_ZONES = "--ignore-zones";

    private ClusterCheck() {}

    static void addOptions(CommandSpec command) {
        command.addOption(
                flag(
                        OPTION,
                        "Exit with status 1 if a partition is offline, under-replicated or would not survive the loss of a zone."));
        command.addOption(flag(IGNORE_ZONES, "With --check: accept partitions that depend on one zone."));
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .type(boolean.class)
                .description(description)
                .build();
    }

    static void validate(CommandSpec command) {
        if (isSet(command, IGNORE_ZONES) && !isSet(command, OPTION)) {
            throw new ParameterException(command.commandLine(), IGNORE_ZONES + " needs " + OPTION);
        }
    }

    /** If the command asks for the check, throws a {@link CommandFailure} unless its rows show a healthy cluster. */
    static void run(CommandSpec command, List<Map<String, String>> nodes) {
        if (isSet(command, OPTION)) {
            requireInSync(nodes);
            if (!isSet(command, IGNORE_ZONES)) {
                requireNoZoneRisk(nodes);
            }
        }
    }

    private static boolean isSet(CommandSpec command, String option) {
        return command.commandLine().getParseResult().matchedOptionValue(option, false);
    }

    private static void requireNoZoneRisk(List<Map<String, String>> nodes) {
        List<Integer> atRisk = partitions(nodes, AdminColumn.ZONE_RISK);
        if (atRisk.isEmpty()) {
            return;
        }
        List<String> zones = nodes.stream()
                .map(row -> row.getOrDefault(AdminColumn.ZONE.key(), ""))
                .distinct()
                .toList();
        String remedy =
                "run \"corduroy cluster rebalance\", with enough nodes to leave every zone less than half of the replicas";
        if (zones.contains("")) {
            remedy = "set node.zone on every node and run \"corduroy cluster rebalance\"";
        } else if (zones.size() < 3) {
            remedy = "add nodes until there are three zones";
        }
        throw new CommandFailure(
                ExitCode.FAILED,
                "partitions that would not survive the loss of a zone: " + atRisk + "; " + remedy + ", or use "
                        + IGNORE_ZONES);
    }

    private static void requireInSync(List<Map<String, String>> nodes) {
        if (nodes.isEmpty() || !nodes.get(0).containsKey(AdminColumn.OFFLINE.key())) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cluster health is unknown: the node that responded is still starting, or runs a release that does not report it");
        }
        List<Integer> offline = partitions(nodes, AdminColumn.OFFLINE);
        List<Integer> underReplicated = partitions(nodes, AdminColumn.UNDER_REPLICATED);
        if (!offline.isEmpty() || !underReplicated.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "offline partitions: " + offline + ", under-replicated partitions: " + underReplicated
                            + "; see \"corduroy cluster partitions\"");
        }
    }

    private static List<Integer> partitions(List<Map<String, String>> nodes, AdminColumn column) {
        return nodes.stream()
                .flatMap(row -> Stream.of(row.getOrDefault(column.key(), "").split(" ", -1)))
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .distinct()
                .sorted()
                .toList();
    }
}
