package io.corduroy.tck.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.corduroy.tck.PassTable;
import io.corduroy.tck.TckResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The in-container tests of the Jakarta Messaging TCK, from a folder that its user names. */
class ContainerTckTest {

    @Test
    @Timeout(value = 6, unit = TimeUnit.HOURS)
    void everyTestPassesOnGlassFish() throws Exception {
        String given = System.getProperty("tck.container.classes", "");
        assumeTrue(!given.isBlank(), "-Dtck.container.classes=FOLDER names the TCK's classes; see tck-tests/README.md");
        Path target = Path.of(System.getProperty("work.dir"));
        Path home = target.resolve("glassfish7");
        Path work = Files.createTempDirectory(target, "run-");
        System.out.println("Results and logs: " + work);
        Results results = new Results(work.resolve("results.tsv"));
        String resumed = System.getProperty("tck.resume", "");
        for (TckResult earlier : resumed.isBlank() ? List.<TckResult>of() : Results.passedIn(Path.of(resumed))) {
            results.add(earlier);
        }
        Set<String> done = results.all().stream().map(TckResult::test).collect(Collectors.toSet());
        Pattern only = Pattern.compile(System.getProperty("tck.only", ""));
        List<TestClass> classes = Suite.in(
                Path.of(given), GlassFish.apisIn(home), only.asPredicate().and(test -> !done.contains(test)));

        new ContainerHarness(
                        home,
                        target.resolve("corduroy-ra-archive.rar"),
                        work,
                        Integer.getInteger("tck.shards", 6),
                        Integer.getInteger("tck.timeout-ms", 10_000))
                .run(classes, results);

        System.out.println(PassTable.of(results.all()));
        assertThat(results.all()).isNotEmpty();
        assertThat(results.all().stream().filter(result -> !result.passed()).map(TckResult::test))
                .isEmpty();
    }
}
