package io.corduroy.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the classes of an outside suite side by side, and judges the results. */
final class TckHarness {
    private static final Path CLASSIC_FAILURES = Path.of("src/test/resources/classic-failures.txt");

    private final TckClasses classes;
    private final Path folder;

    TckHarness(TckClasses classes, Path folder) {
        this.classes = classes;
        this.folder = folder;
    }

    /** Requires every test to pass, except those that Classic's client fails on Classic. Classic must fail exactly those. */
    void judge(Provider provider) throws Exception {
        List<TckResult> results = run(provider);
        System.out.println(provider + "\n" + PassTable.of(results));
        judge(provider, results);
    }

    static void judge(Provider provider, List<TckResult> results) throws IOException {
        Set<String> expected = provider.usesClassicClient() ? classicFailures() : Set.of();
        assertThat(results).as("tests that pass on %s", provider).anyMatch(TckResult::passed);
        assertThat(results.stream().filter(result -> !result.passed() && !expected.contains(result.test())))
                .as("unexpected failures on %s", provider)
                .isEmpty();
        if (provider == Provider.CLASSIC) {
            assertThat(results.stream().filter(result -> result.passed() && expected.contains(result.test())))
                    .as("tests that pass on Classic, but are listed in %s", CLASSIC_FAILURES)
                    .isEmpty();
        }
    }

    static Set<String> classicFailures() throws IOException {
        try (Stream<String> lines = Files.lines(CLASSIC_FAILURES)) {
            return lines.filter(line -> !line.startsWith("#")).collect(Collectors.toSet());
        }
    }

    private List<TckResult> run(Provider provider) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(Integer.getInteger("tck.shards", 12));
        try {
            List<Future<List<TckResult>>> byClass = classes.tests().stream()
                    .filter(Pattern.compile(System.getProperty("tck.only", "")).asPredicate())
                    .map(name ->
                            threads.submit(() -> new ClassRun(provider, name, folder.resolve(provider + "-" + name))
                                    .run(classes.classPath())))
                    .toList();
            List<TckResult> results = new ArrayList<>();
            for (Future<List<TckResult>> ofClass : byClass) {
                results.addAll(ofClass.get());
            }
            results.sort(Comparator.comparing(TckResult::test));
            return results;
        } finally {
            threads.shutdownNow();
        }
    }
}
