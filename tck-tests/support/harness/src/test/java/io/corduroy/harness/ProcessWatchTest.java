package io.corduroy.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** Runs sample tests with this build's JUnit settings, and checks how they end. */
class ProcessWatchTest {

    @Test
    void aServerThatDiesEndsAWaitingTestWithItsOutput() {
        assertThat(failuresOf("waitsForADyingServer(java.nio.file.Path)"))
                .singleElement()
                .asString()
                .contains("exited unexpectedly with status 3", "last words");
    }

    @Test
    void aDeathThatTheTestOverlooksStillFailsIt() {
        assertThat(failuresOf("overlooksAFailedProgram"))
                .singleElement()
                .asString()
                .contains("status 4");
    }

    @Test
    void expectedExitsFailNothing() {
        assertThat(failuresOf("stopsItsProcesses")).isEmpty();
    }

    private static List<String> failuresOf(String sample) {
        SummaryGeneratingListener summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(Samples.class.getName() + "#" + sample))
                                .configurationParameter("samples", "true")
                                .build(),
                        summary);
        assertThat(summary.getSummary().getTestsStartedCount()).isOne();
        return summary.getSummary().getFailures().stream()
                .map(Failure::getException)
                .map(Throwable::toString)
                .toList();
    }

    @EnabledIf("isLaunchedAsSample")
    static class Samples {
        static boolean isLaunchedAsSample(ExtensionContext context) {
            return context.getConfigurationParameter("samples").isPresent();
        }

        /** A server that fails once it is ready. */
        public static void main(String[] arguments) {
            System.out.println("ready now");
            System.out.println("last words");
            System.exit(3);
        }

        @Test
        void waitsForADyingServer(@TempDir Path directory) throws Exception {
            try (BrokerProcess server =
                    new BrokerProcess(Samples.class.getName(), directory.resolve("data"), List.of(), List.of())) {
                server.start();
                new CountDownLatch(1).await();
            }
        }

        @Test
        void overlooksAFailedProgram() throws IOException {
            Process program = new ProcessBuilder("sh", "-c", "exit 4").start();
            ProcessWatch watch = ProcessWatch.ofProgram(program, "program", () -> "");
            program.onExit().join();
            watch.expectExit();
        }

        @Test
        void stopsItsProcesses() throws Exception {
            Process program = new ProcessBuilder("true").start();
            ProcessWatch finished = ProcessWatch.ofProgram(program, "program", () -> "");
            program.waitFor();
            finished.expectExit();

            Process server = new ProcessBuilder("cat").start();
            ProcessWatch killed = ProcessWatch.ofServer(server, "server", () -> "");
            killed.expectExit();
            server.destroyForcibly().waitFor();
            killed.expectExit();
        }
    }
}
