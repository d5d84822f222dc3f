package io.corduroy.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A move or retry that stops at its target's limit says so in its result. An older client would take that result for a complete one. */
public final class PartialMoves {
    /** Not one that clients repeat a request for, or that makes them fall back to the partitions. */
    public static final ErrorCode CODE = ErrorCode.IN_USE;

    private PartialMoves() {}

    /** The rows of a complete request. Older commands print every column that they get, and a move had only one. */
    public static List<Map<String, String>> rowsFor(int version, AdminVerb verb, List<Map<String, String>> rows) {
        String affected = AdminColumn.AFFECTED.key();
        return WireFeature.PARTIAL_MOVES.isIn(version) || verb != AdminVerb.MESSAGE_MOVE
                ? rows
                : rows.stream()
                        .map(row -> Map.of(affected, row.getOrDefault(affected, "0")))
                        .toList();
    }

    /** The error that a client of this protocol version gets instead of these rows; empty if it gets the rows. */
    public static Optional<String> failureFor(int version, List<Map<String, String>> rows) {
        return WireFeature.PARTIAL_MOVES.isIn(version)
                ? Optional.empty()
                : rows.stream()
                        .map(row -> row.getOrDefault(AdminColumn.DETAIL.key(), ""))
                        .filter(detail -> detail.startsWith(AdminColumn.STOPPED))
                        .findFirst()
                        .map(detail -> "not all messages were moved; the rest are still in their queue: "
                                + detail.substring(AdminColumn.STOPPED.length()));
    }
}
