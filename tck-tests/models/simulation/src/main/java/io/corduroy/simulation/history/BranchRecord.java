package io.corduroy.simulation.history;

import io.corduroy.protocol.value.BranchId;

/** A branch of a global transaction, as its transaction manager and operators know it. */
public final class BranchRecord {

    final BranchId id;
    final UnitOfWork unit;

    /** All its work is known to be prepared, so a commit is atomic. */
    boolean prepared;

    /** The transaction manager has logged its decision to commit. */
    boolean decidedToCommit;

    /** A one-phase commit was requested, so only the response gives the outcome. */
    boolean askedToCommit;

    /** An operator was about to decide. */
    boolean byHand;

    BranchRecord(BranchId id, UnitOfWork unit) {
        this.id = id;
        this.unit = unit;
    }

    public BranchId id() {
        return id;
    }

    /** All that is sent and acknowledged in it. */
    public UnitOfWork unit() {
        return unit;
    }

    /** Whether an operator may commit it without splitting it. */
    public boolean isPrepared() {
        return prepared;
    }

    /** Whether its outcome has been recorded. */
    public boolean isEnded() {
        return unit.outcome() != Outcome.PENDING;
    }

    @Override
    public String toString() {
        return "branch " + id + " (" + unit
                + (decidedToCommit ? ", decided to commit" : "")
                + (askedToCommit ? ", asked to commit in one phase" : "")
                + (byHand ? ", decided by hand" : "")
                + ")";
    }
}
