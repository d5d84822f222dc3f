package io.corduroy.simulation.application;

import io.corduroy.simulation.history.BranchRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** An XA branch and the work that sessions have done in it. */
final class SimulatedBranch {

    /** What a session has done between entering and leaving it. */
    record Work(BranchSession session, int number, List<HeldDelivery> seen) {}

    final BranchRecord record;
    final List<Work> works = new ArrayList<>();

    final TreeSet<Integer> partitions = new TreeSet<>();

    /** How many sessions are in it now. */
    int inside;

    /** No more sessions may enter it. */
    boolean ending;

    /** A session has failed in it. */
    boolean rollbackOnly;

    SimulatedBranch(BranchRecord record) {
        this.record = record;
    }

    int coordinator() {
        return partitions.first();
    }
}
