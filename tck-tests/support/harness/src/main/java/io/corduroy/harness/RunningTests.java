package io.corduroy.harness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Passes failures that other threads detect to the threads that run tests. */
final class RunningTests {
    private static final Map<Thread, List<String>> FAILURES = new HashMap<>();
    /** Failures between two tests, which the next one reports. */
    private static final List<String> UNCLAIMED = new ArrayList<>();

    private RunningTests() {}

    /** Interrupts all running tests: when they run concurrently, any of them may depend on what failed. */
    static synchronized void fail(String failure) {
        if (FAILURES.isEmpty()) {
            UNCLAIMED.add(failure);
        }
        FAILURES.forEach((thread, failures) -> {
            failures.add(failure);
            if (!thread.equals(Thread.currentThread())) {
                thread.interrupt();
            }
        });
    }

    /** Registers the current thread. */
    static synchronized void begin() {
        FAILURES.putIfAbsent(Thread.currentThread(), new ArrayList<>());
        List<String> unclaimed = List.copyOf(UNCLAIMED);
        UNCLAIMED.clear();
        FAILURES.values().forEach(failures -> failures.addAll(unclaimed));
    }

    /** Returns the failures since {@link #begin()}, and clears the interrupt that they caused. */
    static synchronized List<String> end() {
        List<String> failures = FAILURES.remove(Thread.currentThread());
        if (failures == null || failures.isEmpty()) {
            return List.of();
        }
        Thread.interrupted();
        return failures;
    }
}
