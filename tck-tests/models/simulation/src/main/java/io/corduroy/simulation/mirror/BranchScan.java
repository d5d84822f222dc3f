package io.corduroy.simulation.mirror;

import io.corduroy.simulation.script.ScriptedConnection;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Predicate;

/** One pass of XA recovery: lists the prepared branches of every partition, and decides them as the history says. */
final class BranchScan {

    private final ScriptedConnection connection;
    private final WorkHistory history;
    private final Predicate<Work> takes;
    private final Runnable whenEnded;
    private final Queue<Runnable> steps = new ArrayDeque<>();

    /** @param takes whether to decide a listed branch; one without a decision is rolled back */
    BranchScan(ScriptedConnection connection, WorkHistory history, Predicate<Work> takes, Runnable whenEnded) {
        this.connection = connection;
        this.history = history;
        this.takes = takes;
        this.whenEnded = whenEnded;
    }

    void start() {
        connection.engine.partitions().forEach(partition -> steps.add(() -> list(partition)));
        next();
    }

    private void next() {
        (steps.isEmpty() ? whenEnded : steps.remove()).run();
    }

    private void list(int partition) {
        connection.engine.recoverBranches(
                partition,
                connection.then(
                        entries -> {
                            entries.stream()
                                    .map(entry -> history.workOf(entry.branch()))
                                    .filter(takes)
                                    .forEach(work -> steps.add(() -> decide(partition, work)));
                            next();
                        },
                        failure -> list(partition)));
    }

    private void decide(int partition, Work work) {
        connection.engine.decideBranch(
                partition,
                work.branch(),
                work.isToCommit(),
                connection.then(state -> next(), failure -> decide(partition, work)));
    }
}
