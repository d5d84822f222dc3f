package io.corduroy.scale.isolation;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * An input that demands as much work or memory as the limits allow.
 *
 * @param name unique among all catalogues
 * @param entryPoints what it covers, named as in {@link Catalogue#entryPoints()}
 * @param settings {@code key=value}, beyond the defaults; consecutive inputs with equal settings share a server
 * @param spoilsServer whether it leaves state behind, such as an exhausted limit, so that the next input needs a new server
 */
record CostlyInput(String name, Set<String> entryPoints, List<String> settings, boolean spoilsServer, Action action) {

    /** Sends the input. */
    @FunctionalInterface
    interface Action {
        /**
         * Asserts that the server responds or clearly refuses, and closes its connections.
         *
         * @return the outcome in a few words, for the benchmark's table
         */
        String run(Target target) throws Exception;
    }

    static CostlyInput of(String name, Set<String> entryPoints, Action action) {
        return new CostlyInput(name, entryPoints, List.of(), false, action);
    }

    /** Runs several at once. Each may be refused or disconnected because of the others, so only the server is judged. */
    static CostlyInput together(List<CostlyInput> inputs) {
        return of("together " + inputs, Set.of(), target -> {
                    ExecutorService threads = Executors.newFixedThreadPool(inputs.size());
                    try {
                        List<Future<String>> running = inputs.stream()
                                .map(each -> threads.submit(() -> each.action.run(target)))
                                .toList();
                        List<String> outcomes = new ArrayList<>();
                        for (int i = 0; i < inputs.size(); i++) {
                            try {
                                outcomes.add(
                                        inputs.get(i) + ": " + running.get(i).get());
                            } catch (ExecutionException e) {
                                outcomes.add(inputs.get(i) + ": " + e.getCause());
                            }
                        }
                        return String.join("\n", outcomes);
                    } finally {
                        threads.shutdownNow();
                    }
                })
                .spoilingServer();
    }

    CostlyInput withSettings(String... keyValues) {
        return new CostlyInput(name, entryPoints, List.of(keyValues), spoilsServer, action);
    }

    CostlyInput spoilingServer() {
        return new CostlyInput(name, entryPoints, settings, true, action);
    }

    @Override
    public String toString() {
        return name;
    }
}
