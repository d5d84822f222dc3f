package io.corduroy.broker.state.selector;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.selector.Evaluation;
import io.corduroy.selector.Selector;

/**
 * Decides which subscription selectors are evaluated while a batch is applied, which cannot be interrupted. The other
 * subscriptions take the message unfiltered, and the leader filters it later in steps.
 *
 * <p>Durable subscriptions are replicated state. Their decisions depend only on the batch and on each other, so all
 * replicas agree.
 */
public final class FanOutBudget {

    private final Tuning tuning;
    private long replicatedLeft;
    private long localLeft;
    private boolean postponesReplicated;

    public FanOutBudget(Tuning tuning) {
        this.tuning = tuning;
        onBatch();
    }

    /** Cluster level 3 is reached: every replica postpones from here on. */
    public void enable() {
        postponesReplicated = true;
    }

    public void onBatch() {
        replicatedLeft = tuning.get(Threshold.FAN_OUT_WORK_PER_BATCH);
        localLeft = tuning.get(Threshold.FAN_OUT_WORK_PER_BATCH);
    }

    /** Whether to evaluate now; if so, the cost is charged. */
    public boolean admits(long cost, boolean replicated) {
        if (cost <= tuning.get(Threshold.TRIVIAL_SELECTOR_COST) || (replicated && !postponesReplicated)) {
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
    public boolean matches(Selector selector, SelectorView view, long cost) {
        if (cost <= tuning.get(Threshold.FAN_OUT_WORK_PER_BATCH)) {
            return selector.matches(view);
        }
        Evaluation evaluation = selector.begin();
        evaluation.advance(view.decodedFor(selector), Long.MAX_VALUE / 2);
        return evaluation.isMatch();
    }
}
