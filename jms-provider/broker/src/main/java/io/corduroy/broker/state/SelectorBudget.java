package io.corduroy.broker.state;

import io.corduroy.selector.Selector;

/** The work that scans of one kind may spend on selectors before the event loop gets control, in the units of {@link Selector#cost}. */
public final class SelectorBudget {
    /** A few milliseconds. */
    static final long PER_STEP = 1 << 21;

    private long left = PER_STEP;

    public SelectorBudget() {}

    /** Starts a new step. */
    public void renew() {
        left = PER_STEP;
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
