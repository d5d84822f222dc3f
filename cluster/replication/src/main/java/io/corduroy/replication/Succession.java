package io.corduroy.replication;

import java.util.List;

/**
 * Decides when this node nominates itself while there is no leader. Voters take staggered turns in view order. A voter
 * that cannot lead only delays the others, and differing views only cause a contested election.
 */
public final class Succession {
    private final int self;
    private final long stepNs;
    private List<Integer> nodes = List.of();
    private long vacantSinceNs;
    private boolean wasLed;

    /**
     * Starts with an empty view.
     *
     * @param stepNs length of one turn
     */
    public Succession(int self, long stepNs, long nowNs) {
        this.self = self;
        this.stepNs = stepNs;
        vacantSinceNs = nowNs;
    }

    /** Sets the live nodes, oldest first. */
    public void onView(List<Integer> view) {
        nodes = List.copyOf(view);
    }

    /**
     * Whether this node should be nominated now. Poll it. After returning true, it lets every other voter take a turn.
     *
     * @param leader the presumed leader, or -1
     */
    public boolean isDue(int leader, Membership membership, long nowNs) {
        if (nodes.contains(leader)) {
            vacantSinceNs = nowNs;
            wasLed = true;
            return false;
        }
        if (wasLed && leader < 0 && nowNs - vacantSinceNs > stepNs) {
            vacantSinceNs = nowNs + stepNs; // this node was paused, and has yet to read the leader's heartbeats
        }
        wasLed = false;
        List<Integer> candidates = nodes.stream().filter(membership::isVoter).toList();
        int turn = candidates.indexOf(self);
        if (turn < 0 || candidates.size() < membership.majority() || nowNs - vacantSinceNs < turn * stepNs) {
            return false;
        }
        vacantSinceNs = nowNs + (candidates.size() - turn) * stepNs;
        return true;
    }
}
