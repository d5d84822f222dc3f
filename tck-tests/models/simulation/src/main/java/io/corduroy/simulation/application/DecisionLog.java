package io.corduroy.simulation.application;

import io.corduroy.protocol.value.BranchId;
import io.corduroy.simulation.history.BranchRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A transaction manager's log of commit decisions, which survives its process. */
final class DecisionLog {

    private static final int FORMAT = 1;

    private final String name;
    private final Map<BranchId, BranchRecord> toCommit = new LinkedHashMap<>();
    private int lastBranch;

    /**
     * Creates an empty log.
     *
     * @param name the transaction manager's name, unique in the run
     */
    DecisionLog(String name) {
        this.name = name;
    }

    /** A new branch ID. */
    BranchId nextId() {
        return new BranchId(FORMAT, bytes(name), bytes(String.valueOf(++lastBranch)));
    }

    /** Whether this transaction manager created a branch, before or after a restart. */
    boolean isOwn(BranchId id) {
        return new String(id.globalTransaction(), StandardCharsets.UTF_8).equals(name);
    }

    void write(BranchRecord branch) {
        toCommit.put(branch.id(), branch);
    }

    /** Removes a branch that is completely committed. */
    void remove(BranchRecord branch) {
        toCommit.remove(branch.id());
    }

    boolean isToCommit(BranchId id) {
        return toCommit.containsKey(id);
    }

    List<BranchRecord> toCommit() {
        return new ArrayList<>(toCommit.values());
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
