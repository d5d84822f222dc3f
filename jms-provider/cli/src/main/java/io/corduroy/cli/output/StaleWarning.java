package io.corduroy.cli.output;

import io.corduroy.client.AdminConnection;
import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.server.health.ProblemKind;
import io.corduroy.server.text.Printable;
import jakarta.jms.JMSException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;

/** Says on standard error that a result comes from a node that is cut off from its cluster, and how old it is. */
public final class StaleWarning {
    private static final Set<String> KINDS = Set.of(ProblemKind.NO_QUORUM.key(), ProblemKind.NODE_REMOVED.key());

    private StaleWarning() {}

    /** Returns whether the node is cut off. */
    public static boolean print(AdminConnection connection, CommandSpec command) {
        List<Map<String, String>> problems;
        try {
            problems = connection.administer(AdminVerb.CLUSTER_PROBLEMS, Map.of());
        } catch (JMSException e) {
            return false; // a release without this verb accepts no connection while it is cut off
        }
        for (Map<String, String> row : problems) {
            if (KINDS.contains(AdminColumn.PROBLEM.textIn(row))) {
                PrintWriter err = command.commandLine().getErr();
                err.println(Printable.line("warning from node " + row.get(AdminColumn.NODE.key()) + ": "
                        + row.get(AdminColumn.DETAIL.key())));
                err.flush();
                return true;
            }
        }
        return false;
    }
}
