package io.corduroy.server.health;

import io.corduroy.protocol.AdminVerb;
import io.corduroy.protocol.admin.AdminColumn;
import io.corduroy.protocol.frame.Row;
import java.util.Map;

/**
 * One problem of one node. A node has at most one of each kind.
 *
 * @param detail what was observed. Every user may read it, so it names no destination and no file
 */
public record Problem(int node, ProblemKind kind, String detail) {
    private static final int MAX_DETAIL_CHARACTERS = 500;

    /** Shortens a long detail. */
    public Problem {
        if (detail.length() > MAX_DETAIL_CHARACTERS) {
            detail = detail.substring(0, MAX_DETAIL_CHARACTERS - 3) + "...";
        }
    }

    /** As a row of {@code cluster.problems}. */
    public Map<String, String> row() {
        return new Row(AdminVerb.CLUSTER_PROBLEMS)
                .set(AdminColumn.NODE, node)
                .set(AdminColumn.PROBLEM, kind.key())
                .set(AdminColumn.SEVERITY, kind.severity())
                .set(AdminColumn.DETAIL, detail)
                .set(AdminColumn.REMEDY, kind.remedy());
    }
}
