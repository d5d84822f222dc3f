package example.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.interop.JobScenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class SparkJobTest {
    @Test
    void loadsEveryOrderOnceAcrossBrokerKills(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        List<String> launch = List.of("@" + Path.of("jvm.options").toAbsolutePath(), LoadParquet.class.getName());

        List<String> totals = JobScenario.run(directory, launch, directory.resolve("lake"));

        assertThat(totals).containsExactlyInAnyOrderElementsOf(JobScenario.expectedTotals());
        try (Stream<Path> files = Files.list(directory.resolve("lake/table"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".parquet")))
                    .as("one file per task")
                    .hasSize(JobScenario.PARTITIONS);
        }
    }
}
