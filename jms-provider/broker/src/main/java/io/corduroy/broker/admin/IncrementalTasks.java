package io.corduroy.broker.admin;

import io.corduroy.broker.port.LeaderTask;
import io.corduroy.broker.state.selector.SelectorBudget;
import io.corduroy.broker.tuning.Tuning;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** Runs long tasks in steps across turns, so that they do not block other work. */
public final class IncrementalTasks implements LeaderTask {
    /** Maximum steps per turn, over all tasks. */
    private static final int STEPS_PER_TURN = 4;

    /** Shared by the steps of a turn. */
    final SelectorBudget budget;

    private final ArrayDeque<SteppedTask> ready = new ArrayDeque<>();

    private final List<SteppedTask> parked = new ArrayList<>();

    public IncrementalTasks(Tuning tuning) {
        budget = new SelectorBudget(tuning);
    }

    /** A task that runs in steps. */
    interface SteppedTask {
        /**
         * Does a bounded part of the work.
         *
         * @return whether to call it again; false when it is done, or will be {@link IncrementalTasks#add}ed again
         */
        boolean step();
    }

    /** Schedules a task from the next turn on. */
    void add(SteppedTask chore) {
        ready.add(chore);
    }

    /** Schedules a task that waits for other work of the partition, without asking for a turn. */
    void addAtNextTurn(SteppedTask chore) {
        parked.add(chore);
    }

    @Override
    public boolean run(Conditions conditions) {
        budget.renew();
        if (!parked.isEmpty()) {
            ready.addAll(parked);
            parked.clear();
        }
        for (int i = 0; i < STEPS_PER_TURN && !budget.isSpent(); i++) {
            SteppedTask next = ready.poll();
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
