package io.corduroy.faults.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** Does something to several nodes at once, each on its own thread. */
final class Together {
    private final List<FutureTask<Integer>> tasks = new ArrayList<>();

    interface Step {
        void run(int node) throws Exception;
    }

    /** Begins. */
    Together(List<Integer> nodes, Step step) {
        for (int node : nodes) {
            FutureTask<Integer> task = new FutureTask<>(() -> {
                step.run(node);
                return node;
            });
            tasks.add(task);
            new Thread(task, "node-" + node).start();
        }
    }

    void await() throws ExecutionException, InterruptedException {
        for (FutureTask<Integer> task : tasks) {
            task.get();
        }
    }
}
