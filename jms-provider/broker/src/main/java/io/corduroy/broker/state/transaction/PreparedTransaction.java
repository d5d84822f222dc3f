package io.corduroy.broker.state.transaction;

import io.corduroy.protocol.value.BranchId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The coordinator and participants of a prepared transaction.
 *
 * @param coordinator the coordinator partition, 0 for this one
 * @param others on the coordinator, the other participants, which must learn of a commit
 * @param branch on the coordinator, the XA branch if a transaction manager decides
 * @param timeMs when that branch was prepared, in milliseconds since 1970, else 0
 * @param isPartial whether the client had further transactions of that branch to prepare
 */
public record PreparedTransaction(
        int coordinator, List<Integer> others, @Nullable BranchId branch, long timeMs, boolean isPartial) {
    public PreparedTransaction {
        others = List.copyOf(others);
    }

    /** For any transaction that is not an earlier one of several in a branch. */
    public PreparedTransaction(int coordinator, List<Integer> others, @Nullable BranchId branch, long timeMs) {
        this(coordinator, others, branch, timeMs, false);
    }

    /** This partition is the coordinator. */
    public static PreparedTransaction decidesItself(List<Integer> others) {
        return new PreparedTransaction(0, others, null, 0);
    }

    /** Another partition is the coordinator. */
    public static PreparedTransaction decidedBy(int coordinator) {
        return new PreparedTransaction(coordinator, List.of(), null, 0);
    }

    /** This partition is the coordinator, and a transaction manager decides. */
    public static PreparedTransaction ofBranch(BranchId branch, List<Integer> others, long timeMs) {
        return new PreparedTransaction(0, others, branch, timeMs);
    }

    /** The same, for a transaction that is not the last of its branch. */
    public static PreparedTransaction ofPartOfBranch(BranchId branch, List<Integer> others, long timeMs) {
        return new PreparedTransaction(0, others, branch, timeMs, true);
    }

    /** Whether this partition is the coordinator. */
    public boolean isDecidedHere() {
        return coordinator == 0;
    }

    /** Whether another partition or a transaction manager decides, so its client cannot roll it back. */
    public boolean isDecidedByOthers() {
        return coordinator != 0 || branch != null;
    }
}
