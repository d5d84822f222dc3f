package io.corduroy.broker.admin;

import io.corduroy.broker.state.SelectorBudget;
import java.util.ArrayDeque;

/** Work that takes many steps and goes on over turns, so that nobody waits long for it. */
public final class IncrementalTasks {
    /** How many steps of how many chores a turn has. */
    private static final int STEPS_PER_TURN = 4;

    /** Shared by the steps of a turn. */
    final SelectorBudget budget = new SelectorBudget();

    private final ArrayDeque<Chore> ready = new ArrayDeque<>();

    /** One such work. */
    interface Chore {
        /**
         * Does a bounded part of it.
         *
         * @return whether to call it again soon; false when it is done, or will be {@link IncrementalTasks#add}ed again
         */
        boolean step();
    }

    /** Gives a chore its steps from the next turn on. */
    void add(Chore chore) {
        ready.add(chore);
    }

    /**
     * Goes on with what there is.
     *
     * @return whether there is more to do at once
     */
    public boolean run() {
        budget.renew();
        for (int i = 0; i < STEPS_PER_TURN && !budget.isSpent(); i++) {
            Chore next = ready.poll();
            if (next == null) {
                return false;
            }
            if (next.step()) {
                ready.add(next);
            }
        }
        return !ready.isEmpty();
    }
}
