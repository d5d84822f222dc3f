package io.corduroy.compatibility;

import io.corduroy.harness.BrokerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Backlogs that a release has stored below their limits. {@link ReleasedClusterTest} has them in a rolling upgrade. */
@Timeout(1800)
@Tag("full")
final class ReleasedLimitsTest {
    private final Build current = Build.current();

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    void nothingIsDroppedOrRefusedBelowALimitAndNoSettingChanges(Release release, @TempDir Path directory)
            throws Exception {
        Build released = release.build();
        Path data = directory.resolve("data");
        LimitsWorkload inCheckpoint = new LimitsWorkload("checkpoint", release);
        LimitsWorkload inLog = new LimitsWorkload("log", release);
        List<LimitsWorkload> both = List.of(inCheckpoint, inLog);
        boolean hasSources = release.level() >= 7;
        SettingSourcesWorkload sourcesInCheckpoint = new SettingSourcesWorkload("checkpoint");
        SettingSourcesWorkload sourcesInLog = new SettingSourcesWorkload("log");
        List<SettingSourcesWorkload> sources = hasSources ? List.of(sourcesInCheckpoint, sourcesInLog) : List.of();
        try (BrokerProcess server = released.server(data, LimitsWorkload.configOption(release, directory))) {
            server.start();
            inCheckpoint.write(released, server.url());
            if (hasSources) {
                sourcesInCheckpoint.write(released, server.url());
                SettingSourcesWorkload.addRule(LimitsWorkload.configFile(directory));
            }
            server.terminate(60_000);
            server.start();
            inLog.write(released, server.url());
            if (hasSources) {
                sourcesInLog.write(released, server.url());
                SettingSourcesWorkload.applyRule(released, server.url());
            }
            server.kill();

            server.useJar(current.jar());
            server.start();
            for (LimitsWorkload workload : both) {
                workload.sendMore(current, server.url());
            }
            for (SettingSourcesWorkload workload : sources) {
                workload.checkWithRule(server.url());
            }
            server.terminate(60_000);

            server.start();
            for (LimitsWorkload workload : both) {
                workload.sendMore(current, server.url());
            }
            server.terminate(60_000);
        }

        // The removal of the rules deletes nothing, and leaves what commands have set.
        try (BrokerProcess withoutRules = current.server(data)) {
            withoutRules.start();
            for (LimitsWorkload workload : both) {
                workload.check(current, withoutRules.url());
            }
            for (SettingSourcesWorkload workload : sources) {
                workload.checkWithoutRule(withoutRules.url());
            }
        }
    }
}
