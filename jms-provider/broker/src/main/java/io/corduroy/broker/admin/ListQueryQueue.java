package io.corduroy.broker.admin;

import io.corduroy.broker.collection.FairQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the lists of a partition one at a time, so that it holds the rows of only one. */
final class ListQueryQueue implements IncrementalTasks.SteppedTask {
    private final IncrementalTasks chores;
    private final FairQueue<Supplier<IncrementalTasks.SteppedTask>> waiting = new FairQueue<>();
    private IncrementalTasks.@Nullable SteppedTask current;
    private final int stepWork;
    private boolean scheduled;

    ListQueryQueue(IncrementalTasks chores, int stepWork) {
        this.stepWork = stepWork;
        this.chores = chores;
    }

    <T> void add(String user, AdminCall call, ListSource<T> source) {
        add(user, () -> new ListQuery<>(call, source, stepWork));
    }

    /** The first step of a turn's first list runs at once, so short lists respond in request order. */
    void add(String user, Supplier<IncrementalTasks.SteppedTask> start) {
        waiting.add(user, start);
        if (!scheduled) {
            scheduled = true;
            chores.add(this);
            advance();
        }
    }

    @Override
    public boolean step() {
        advance();
        scheduled = current != null || !waiting.isEmpty();
        return scheduled;
    }

    private void advance() {
        if (current == null && !waiting.isEmpty()) {
            current = waiting.remove().get();
        }
        if (current != null && !current.step()) {
            current = null;
        }
    }
}
