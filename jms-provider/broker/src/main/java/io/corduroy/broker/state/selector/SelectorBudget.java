package io.corduroy.broker.state.selector;

import io.corduroy.broker.tuning.Threshold;
import io.corduroy.broker.tuning.Tuning;
import io.corduroy.selector.Selector;

/** The work that scans of one kind may spend on selectors before the event loop gets control, in the units of {@link Selector#cost}. */
public final class SelectorBudget {

    private final int perStep;
    private long left;

    public SelectorBudget(Tuning tuning) {
        perStep = tuning.get(Threshold.SELECTOR_WORK_PER_STEP);
        left = perStep;
    }

    /** The work of a whole step. */
    public int perStep() {
        return perStep;
    }

    /** Whether an evaluation of this cost may run without interruption. */
    public boolean isCheap(long cost) {
        return cost <= perStep / 8;
    }

    /** Starts a new step. */
    public void renew() {
        left = perStep;
    }

    /** Whether the step has to end. */
    public boolean isSpent() {
        return left <= 0;
    }

    /** Counts work that was done. */
    public void charge(long work) {
        left -= work;
    }
}
