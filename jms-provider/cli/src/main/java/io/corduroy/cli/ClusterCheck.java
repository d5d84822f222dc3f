package io.corduroy.cli;

import io.corduroy.protocol.AdminColumn;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Model.OptionSpec;

/** The option {@code --check} of {@code cluster status}: an exit status for scripts. */
final class ClusterCheck {
    static final String OPTION = "--check";

    private ClusterCheck() {}

    static OptionSpec option() {
        return OptionSpec.builder(OPTION)
                .type(boolean.class)
                .description("Exit with status 1 if a partition is offline or under-replicated.")
                .build();
    }

    /** Throws a {@link CommandFailure} unless the rows of {@code cluster status} show a healthy cluster. */
    static void require(List<Map<String, String>> nodes) {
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
