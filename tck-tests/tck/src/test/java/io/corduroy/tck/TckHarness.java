package io.corduroy.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;

/** Runs the classes of an outside suite side by side, and judges the results. */
final class TckHarness {
    private final TckClasses classes;
    private final Path folder;

    TckHarness(TckClasses classes, Path folder) {
        this.classes = classes;
        this.folder = folder;
    }

    /** Requires a provider to pass every test, except those that fail on its peer. */
    void judge(Provider provider) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("tck.shards", 12));
        try {
            Optional<Run> onPeer = provider.peer().map(peer -> start(peer, threads));
            Run own = start(provider, threads);
            List<String> excused = onPeer.isPresent() ? onPeer.get().awaitFailures() : List.of();
            assertThat(own.awaitFailures().stream().filter(test -> !excused.contains(test)))
                    .as("tests that fail only on %s", provider)
                    .isEmpty();
        } finally {
            threads.shutdownNow();
        }
    }

    private Run start(Provider provider, ExecutorService threads) {
        return new Run(
                provider,
                classes.tests().stream()
                        .filter(Pattern.compile(System.getProperty("tck.only", ""))
                                .asPredicate())
                        .map(name ->
                                threads.submit(() -> new ClassRun(provider, name, folder.resolve(provider + "-" + name))
                                        .run(classes.classPath())))
                        .toList());
    }

    private record Run(Provider provider, List<Future<List<TckResult>>> byClass) {
        List<String> awaitFailures() throws Exception {
            List<TckResult> results = new ArrayList<>();
            for (Future<List<TckResult>> ofClass : byClass) {
                results.addAll(ofClass.get());
            }
            results.sort(Comparator.comparing(TckResult::test));
            System.out.println(provider + "\n" + PassTable.of(results));
            List<String> failures = results.stream()
                    .filter(result -> !result.passed())
                    .map(TckResult::test)
                    .toList();
            assertThat(results.size() - failures.size())
                    .as("tests that pass on %s", provider)
                    .isPositive();
            return failures;
        }
    }
}
