package io.corduroy.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.corduroy.harness.Await;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** An application with activemq-client 5.15, on the JVM in the environment variable {@code JAVA8_HOME}. */
@Tag("full")
@ParameterizedClass
@MethodSource(Target.OPENWIRE)
class OpenWireJava8Test {
    private static final Path SOURCE = Path.of("src/test/resources/java8/OldApplication.java");

    private final Target broker;

    OpenWireJava8Test(Target broker) {
        this.broker = broker;
    }

    @Test
    void runsUnchanged(@TempDir Path directory) throws Exception {
        String home = System.getenv().getOrDefault("JAVA8_HOME", "");
        assumeTrue(!home.isEmpty(), "SKIPPED: set JAVA8_HOME to a Java 8 installation");
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");

        Process application = new ProcessBuilder(
                        Path.of(home, "bin", "java").toString(),
                        "-cp",
                        compile(directory),
                        "OldApplication",
                        broker.failoverUrl(),
                        broker.url(2))
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            Await.until("the application ends", () -> !application.isAlive());
        } finally {
            application.destroyForcibly();
        }

        assertThat(application.exitValue())
                .as(Files.readString(output) + Files.readString(errors))
                .isZero();
        assertThat(Files.readAllLines(output))
                .containsExactly(
                        "versions: 1.8 5.15",
                        "bodies: true 42 7 2.5 [a, b]",
                        "compressed bodies: true 42 7 2.5 [a, b]",
                        "browsed: 3",
                        "selected: b",
                        "recovered: a a* c",
                        "rolled back: a a* a* b",
                        "pulled: a none",
                        "durable: a",
                        "virtual topic: a",
                        "reply: answer",
                        "XA: 1 a",
                        "client ID in use: " + exception("InvalidClientIDException"),
                        "unknown subscription: " + exception("InvalidDestinationException"));
        assertThat(broker.drain("to-newer-client", 2)).containsExactly("a", "b");
    }

    /** Classic 6 names the jakarta.jms classes, which this client lacks. */
    private String exception(String name) {
        return "javax.jms." + (broker.name().equals("Classic") ? "JMSException" : name);
    }

    /** Returns the class path. */
    private static String compile(Path classes) throws IOException {
        try (Stream<Path> jars = Files.list(Path.of("target", "java8-client"))) {
            String path = Stream.concat(Stream.of(classes), jars)
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
            int status = ToolProvider.getSystemJavaCompiler()
                    .run(null, null, null, "--release", "8", "-cp", path, "-d", classes.toString(), SOURCE.toString());
            assertThat(status).as("the compiler's status").isZero();
            return path;
        }
    }
}
