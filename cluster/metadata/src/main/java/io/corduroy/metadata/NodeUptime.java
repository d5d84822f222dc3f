package io.corduroy.metadata;

/**
 * How long one node has run without a fault, as the controller sees it. A fault starts a probation, which doubles each time the
 * node fails after it was given leadership again. A node that keeps pausing therefore moves leaders ever more rarely.
 */
final class NodeUptime {
    static final long FIRST_PROBATION_NS = 10_000_000_000L;

    private static final long LONGEST_PROBATION_NS = 32 * FIRST_PROBATION_NS;
    private static final long FORGOTTEN_NS = 2 * LONGEST_PROBATION_NS;

    private long sinceNs;
    private long probationNs = FIRST_PROBATION_NS;
    private boolean hasFailed;
    private long failedNs;
    private boolean wasTrustedAgain;

    NodeUptime(long nowNs) {
        sinceNs = nowNs;
    }

    /** The node is starting, draining or not ready. Its wait begins again, but does not grow. */
    void onUnavailable(long nowNs) {
        sinceNs = nowNs;
    }

    /** The node is silent or gone, or has lost a leadership, and did not announce it. */
    void onFault(long nowNs) {
        if (nowNs - failedNs > FORGOTTEN_NS) {
            probationNs = FIRST_PROBATION_NS;
        } else if (wasTrustedAgain) {
            probationNs = Math.min(2 * probationNs, LONGEST_PROBATION_NS);
        }
        wasTrustedAgain = false;
        hasFailed = true;
        failedNs = nowNs;
        sinceNs = nowNs;
    }

    /** Leadership moves back to the node. */
    void onLeadershipReturned() {
        wasTrustedAgain = hasFailed;
    }

    /** Whether leadership may move back. */
    boolean isSettled(long nowNs) {
        return nowNs - sinceNs >= (hasFailed && nowNs - failedNs <= FORGOTTEN_NS ? probationNs : FIRST_PROBATION_NS);
    }

    /** Whether other candidates should be tried first when a partition needs a leader. */
    boolean isOnProbation(long nowNs) {
        return hasFailed && nowNs - failedNs < probationNs;
    }
}
