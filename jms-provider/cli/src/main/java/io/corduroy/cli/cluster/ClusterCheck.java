package io.corduroy.cli.cluster;

import io.corduroy.cli.command.CommandFailure;
import io.corduroy.cli.command.ExitCode;
import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.server.health.ProblemKind;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** The option {@code --check} of {@code cluster status}: an exit status for scripts. */
public final class ClusterCheck {
    private static final String OPTION = "--check";
    private static final String IGNORE_ZONES = "--ignore-zones";
    private static final String IGNORE = "--ignore";

    private ClusterCheck() {}

    public static void addOptions(CommandSpec command) {
        command.addOption(
                flag(
                        OPTION,
                        "Exit with status 1 if a node has a problem other than peer-port-open, state-repaired or rules-not-applied, or a partition is offline, under-replicated or would not survive the loss of a zone."));
        command.addOption(flag(IGNORE_ZONES, "With --check: accept partitions that depend on one zone."));
        command.addOption(OptionSpec.builder(IGNORE)
                .type(String.class)
                .paramLabel("PROBLEMS")
                .description("With --check: accept these problems, such as disk-low,mirror-absent.")
                .build());
    }

    private static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name)
                .type(boolean.class)
                .description(description)
                .build();
    }

    public static void validate(CommandSpec command) {
        if (isSet(command, IGNORE_ZONES) && !isSet(command, OPTION)) {
            throw new ParameterException(command.commandLine(), IGNORE_ZONES + " needs " + OPTION);
        }
        for (String key : ignored(command)) {
            if (!isSet(command, OPTION)) {
                throw new ParameterException(command.commandLine(), IGNORE + " needs " + OPTION);
            }
            if (!ignorable().contains(key)) {
                throw new ParameterException(
                        command.commandLine(), IGNORE + " cannot take \"" + key + "\"; allowed: " + ignorable());
            }
        }
    }

    /** A missing quorum and replicas that are offline or out of sync always fail the check. */
    private static List<String> ignorable() {
        return Stream.of(ProblemKind.values())
                .filter(kind -> kind != ProblemKind.PARTITION_OFFLINE && kind != ProblemKind.OUT_OF_SYNC)
                .filter(kind -> kind != ProblemKind.NO_QUORUM && kind != ProblemKind.NODE_REMOVED)
                .map(ProblemKind::key)
                .toList();
    }

    private static List<String> ignored(CommandSpec command) {
        String keys = command.commandLine().getParseResult().matchedOptionValue(IGNORE, "");
        return keys.isEmpty() ? List.of() : List.of(keys.split(",", -1));
    }

    /** If the command asks for the check, throws a {@link CommandFailure} unless its rows show a healthy cluster. */
    public static void run(CommandSpec command, List<Map<String, String>> nodes, AdminConnection connection)
            throws JMSException {
        if (isSet(command, OPTION)) {
            List<String> findings = new ArrayList<>();
            outOfSync(nodes).ifPresent(findings::add);
            findings.addAll(problems(nodes, ignored(command), connection));
            if (!findings.isEmpty()) {
                throw new CommandFailure(ExitCode.FAILED, String.join("\n", findings));
            }
            if (!isSet(command, IGNORE_ZONES)) {
                requireNoZoneRisk(nodes);
            }
        }
    }

    private static List<String> problems(
            List<Map<String, String>> nodes, List<String> ignored, AdminConnection connection) throws JMSException {
        if (nodes.stream().allMatch(row -> cell(row, AdminColumn.PROBLEMS).isEmpty())) {
            return List.of();
        }
        return connection.administer(AdminVerb.CLUSTER_PROBLEMS, Map.of()).stream()
                .filter(row -> !ignored.contains(cell(row, AdminColumn.PROBLEM)))
                // A lasting choice of configuration must not stop the scripts that wait for a healthy cluster.
                .filter(row -> !cell(row, AdminColumn.PROBLEM).equals(ProblemKind.PEER_PORT_OPEN.key()))
                // Neither must a repair, which a rolling upgrade brings about and completes.
                .filter(row -> !cell(row, AdminColumn.PROBLEM).equals(ProblemKind.STATE_REPAIRED.key()))
                // Nor must new rules, which wait for the end of the rolling restart that brings them.
                .filter(row -> !cell(row, AdminColumn.PROBLEM).equals(ProblemKind.RULES_NOT_APPLIED.key()))
                .map(row -> "node " + cell(row, AdminColumn.NODE) + ", " + cell(row, AdminColumn.PROBLEM) + ": "
                        + cell(row, AdminColumn.DETAIL) + ". " + cell(row, AdminColumn.REMEDY))
                .toList();
    }

    private static String cell(Map<String, String> row, AdminColumn column) {
        return Printable.line(column.textIn(row));
    }

    private static boolean isSet(CommandSpec command, String option) {
        return command.commandLine().getParseResult().matchedOptionValue(option, false);
    }

    private static void requireNoZoneRisk(List<Map<String, String>> nodes) {
        List<Integer> atRisk = partitions(nodes, AdminColumn.ZONE_RISK);
        if (atRisk.isEmpty()) {
            return;
        }
        List<String> zones =
                nodes.stream().map(AdminColumn.ZONE::textIn).distinct().toList();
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

    private static Optional<String> outOfSync(List<Map<String, String>> nodes) {
        if (nodes.isEmpty() || !nodes.get(0).containsKey(AdminColumn.OFFLINE.key())) {
            throw new CommandFailure(
                    ExitCode.FAILED, "cluster health is unknown: the node that responded is still starting");
        }
        List<Integer> offline = partitions(nodes, AdminColumn.OFFLINE);
        List<Integer> underReplicated = partitions(nodes, AdminColumn.UNDER_REPLICATED);
        if (!offline.isEmpty() || !underReplicated.isEmpty()) {
            return Optional.of("offline partitions: " + offline + ", under-replicated partitions: " + underReplicated
                    + "; see \"corduroy cluster partitions\"");
        }
        return Optional.empty();
    }

    private static List<Integer> partitions(List<Map<String, String>> nodes, AdminColumn column) {
        return nodes.stream()
                .flatMap(row -> Stream.of(column.textIn(row).split(" ", -1)))
                .filter(number -> !number.isEmpty())
                .map(Integer::valueOf)
                .distinct()
                .sorted()
                .toList();
    }
}
