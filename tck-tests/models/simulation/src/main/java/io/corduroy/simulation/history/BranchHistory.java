package io.corduroy.simulation.history;

import io.corduroy.protocol.value.BranchId;
import io.corduroy.protocol.value.BranchState;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The XA branches of a run, each one unit of work. Compares the broker's outcomes with the transaction managers' logs:
 * a logged commit must take effect, and nothing commits without a decision.
 */
public final class BranchHistory {

    private final Ledger ledger;
    private final Map<BranchId, BranchRecord> branches = new LinkedHashMap<>();

    BranchHistory(Ledger ledger) {
        this.ledger = ledger;
    }

    public BranchRecord begin(BranchId id) {
        BranchRecord branch = new BranchRecord(id, ledger.begin());
        if (branches.put(id, branch) != null) {
            throw new IllegalStateException("two branches " + id);
        }
        return branch;
    }

    public BranchRecord find(BranchId id) {
        BranchRecord branch = branches.get(id);
        if (branch == null) {
            throw new IllegalStateException("nobody has begun branch " + id);
        }
        return branch;
    }

    /** All work of the branch is prepared. */
    public void prepared(BranchRecord branch) {
        branch.prepared = true;
    }

    /** The transaction manager logs its decision to commit. */
    public void decidedToCommit(BranchRecord branch) {
        branch.decidedToCommit = true;
        branch.unit.ending();
    }

    /** A one-phase commit is requested, without a logged decision. */
    public void askedToCommit(BranchRecord branch) {
        branch.askedToCommit = true;
        branch.unit.ending();
    }

    /** An operator is about to decide. */
    public void byHand(BranchRecord branch, boolean commit) {
        branch.byHand = true;
        if (commit) {
            branch.unit.ending();
        }
    }

    /** The transaction manager has rolled it back before any prepare. */
    public void undone(BranchRecord branch) {
        end(branch, Outcome.VOID, true);
    }

    /** The outcome of its one-phase commit is permanently unknown. */
    public void outcomeUnknown(BranchRecord branch) {
        end(branch, Outcome.UNKNOWN, true);
    }

    /**
     * The broker reports a branch's outcome.
     *
     * @param everywhere whether all participating partitions are known to have applied it
     */
    public void ended(BranchRecord branch, BranchState state, boolean everywhere) {
        if (state.isHeuristic() && !branch.byHand) {
            violated(branch, "was decided by hand, and by nobody", state);
        } else if (branch.decidedToCommit && !state.isCommitted() && !state.isHeuristic()) {
            violated(branch, "was prepared and is to be committed", state);
        } else if (state == BranchState.COMMITTED && !branch.decidedToCommit && !branch.askedToCommit) {
            violated(branch, "was never to be committed", state);
        }
        end(branch, state.isCommitted() ? Outcome.CONFIRMED : Outcome.VOID, everywhere);
    }

    private void violated(BranchRecord branch, String rule, BranchState state) {
        ledger.world.violated(branch + " " + rule + ", and is " + state);
    }

    private void end(BranchRecord branch, Outcome outcome, boolean everywhere) {
        Outcome before = branch.unit.outcome();
        if (before == Outcome.PENDING) {
            ledger.ended(branch.unit, outcome);
            if (!everywhere) {
                branch.unit.endsLater();
            }
        } else if (before != Outcome.UNKNOWN && before != outcome) {
            ledger.world.violated(branch + " is " + outcome + " all of a sudden");
        }
    }

    /** At the end of a run, presumes that branches without a commit decision were rolled back. */
    void conclude() {
        for (BranchRecord branch : branches.values()) {
            if (branch.isEnded()) {
                continue;
            }
            if (branch.decidedToCommit) {
                ledger.world.violated(branch + " was prepared and is to be committed, and nobody did");
            } else if (!branch.askedToCommit && !branch.byHand) {
                undone(branch);
            }
        }
    }
}
