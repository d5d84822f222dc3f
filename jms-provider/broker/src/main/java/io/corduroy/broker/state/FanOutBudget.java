package io.corduroy.broker.state;

import io.corduroy.selector.Evaluation;
import io.corduroy.selector.Selector;

/**
 * Decides which subscription selectors are evaluated while a batch is applied, which cannot be interrupted. The other
 * subscriptions take the message unfiltered, and the leader filters it later in steps.
 *
 * <p>Durable subscriptions are replicated state. Their decisions depend only on the batch and on each other, so all
 * replicas agree.
 */
final class FanOutBudget {
    private static final long PER_BATCH = 8 * SelectorBudget.PER_STEP;

    /** Postponing an evaluation costs as much as this. */
    private static final long TRIVIAL_COST = 256;

    private long replicatedLeft = PER_BATCH;
    private long localLeft = PER_BATCH;
    private boolean postponesReplicated;

    /** Cluster level 3 is reached: every replica postpones from here on. */
    void enable() {
        postponesReplicated = true;
    }

    void onBatch() {
        replicatedLeft = PER_BATCH;
        localLeft = PER_BATCH;
    }

    /** Whether to evaluate now; if so, the cost is charged. */
    boolean admits(long cost, boolean replicated) {
        if (cost <= TRIVIAL_COST || (replicated && !postponesReplicated)) {
            return true;
        }
        if (cost > (replicated ? replicatedLeft : localLeft)) {
            return false;
        }
        replicatedLeft -= replicated ? cost : 0;
        localLeft -= replicated ? 0 : cost;
        return true;
    }

    /** Evaluates a selector to its end, by the faster method for its cost. */
    static boolean matches(Selector selector, SelectorView view, long cost) {
        if (cost <= PER_BATCH) {
            return selector.matches(view);
        }
        Evaluation evaluation = selector.begin();
        evaluation.advance(view.decodedFor(selector), Long.MAX_VALUE / 2);
        return evaluation.isMatch();
    }
}
