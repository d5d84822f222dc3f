package io.corduroy.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.corduroy.harness.BrokerProcess;
import io.corduroy.harness.CommandProcess;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** This build or the release splits what the release has stored on one log. This build serves it. */
@Timeout(1800)
@Tag("full")
final class ReleasedSplitTest {
    private final Build current = Build.current();

    @TempDir
    Path directory;

    @ParameterizedTest
    @MethodSource(Release.TESTED)
    void splitsWhatAReleaseHasStored(Release release) throws Exception {
        Build released = release.build();
        Workload before = new Workload("before", release);
        try (BrokerProcess server = released.server(directory.resolve("old"), "node.partitions=1")) {
            server.start();
            before.write(released, server.url());
            server.terminate(60_000);
            assertThat(split(current).errors()).contains("XA branch", "is prepared");
            server.start();
            before.commitBranch(released, server.url());
            server.kill();
        }

        split(current).succeeded();

        try (BrokerProcess server = current.server(directory.resolve("new"))) {
            server.start();
            before.checkMessages(current, server.url());
            Workload after = new Workload("after", Release.FIRST);
            after.write(current, server.url());
            after.check(current, server.url());
        }
    }

    static Stream<Release> releasesThatSplit() {
        return Release.testedFromLevel(6);
    }

    @ParameterizedTest
    @MethodSource("releasesThatSplit")
    void opensADirectoryThatAReleaseHasSplit(Release release) throws Exception {
        Build released = release.build();
        Workload before = new Workload("before", release);
        try (BrokerProcess server = released.server(directory.resolve("old"), "node.partitions=1")) {
            server.start();
            before.write(released, server.url());
            before.commitBranch(released, server.url());
            server.terminate(60_000);
        }
        split(released).succeeded();

        try (BrokerProcess server = current.server(directory.resolve("new"))) {
            server.start();

            before.checkMessages(current, server.url());
            Workload after = new Workload("after", Release.FIRST);
            after.write(current, server.url());
            after.check(current, server.url());
        }
    }

    private CommandProcess split(Build build) throws Exception {
        return build.corduroy(
                "server",
                "split",
                "--data=" + directory.resolve("old"),
                "--to=" + directory.resolve("new"),
                "--partitions=3",
                "--allow-gathering");
    }
}
