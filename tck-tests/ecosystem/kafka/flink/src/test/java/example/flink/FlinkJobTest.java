package example.flink;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.interop.JobScenario;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("full")
class FlinkJobTest {
    @Test
    void countsEveryOrderOnceAcrossBrokerKills(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        List<String> totals = JobScenario.run(directory, List.of(CustomerTotals.class.getName()));

        assertThat(totals).containsExactlyInAnyOrderElementsOf(JobScenario.expectedTotals());
    }
}
