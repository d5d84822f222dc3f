package io.corduroy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisabledOnOs(OS.WINDOWS)
@Tag("slow")
class LauncherTest {

    /** With one processor the JVM would choose the serial collector. With a class path, -version needs no jar. */
    private static final String PROBE = " -XX:ActiveProcessorCount=1 -XX:+PrintCommandLineFlags -version";

    @ParameterizedTest
    @CsvSource({
        "JAVA_OPTS, -Xmx64m, G1",
        "JAVA_OPTS, -XX:+UseContainerSupport -XX:MaxGCPauseMillis=50 -Downer=a@b, G1",
        "JAVA_OPTS, -XX:+UseSerialGC, Serial",
        "JAVA_OPTS, -XX:+UseZGC -Xmx256m, Z",
        "JAVA_OPTS, @src/test/resources/parallel-gc.options, Parallel",
        "JAVA_TOOL_OPTIONS, -XX:+UseParallelGC, Parallel",
        "JDK_JAVA_OPTIONS, -XX:+UseZGC -Xmx256m, Z",
        "_JAVA_OPTIONS, -XX:+UseSerialGC, Serial"
    })
    void selectsG1UnlessTheUserChoosesAndUsesNoDeprecatedFlag(String variable, String options, String collector)
            throws Exception {
        ProcessBuilder launcher = new ProcessBuilder("sh", "src/main/launcher/corduroy").redirectErrorStream(true);
        launcher.environment()
                .keySet()
                .removeAll(List.of("JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        launcher.environment().put("JAVA_HOME", System.getProperty("java.home"));
        launcher.environment().put("CORDUROY_CLASSPATH", "unused");
        launcher.environment().put(variable, options);
        launcher.environment().merge("JAVA_OPTS", PROBE, String::concat);

        Process process = launcher.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        assertThat(output)
                .contains("-XX:+Use" + collector + "GC")
                .doesNotContain("ServerClassMachine", "deprecated", "Ignoring option");
    }

    /** The JVM refuses to start with both. */
    @ParameterizedTest
    @CsvSource({"-Xmx64m, true", "-XX:AOTCache=server.aot, false", "-XX:AOTCacheOutput=server.aot, false"})
    void usesItsClassArchiveUnlessTheUserHasAnAotCache(String options, boolean used, @TempDir Path home)
            throws Exception {
        String arguments = argumentsOfJava(options, home);

        assertThat(arguments).contains(options);
        assertThat(arguments.contains("-XX:SharedArchiveFile")).isEqualTo(used);
    }

    @ParameterizedTest
    @CsvSource({
        "-Da=b, 128",
        "-Xmx2g, 128",
        "-Xmx8G, 512",
        "-Xmx4096m, 256",
        "-Xmx64g, 1024",
        "-Xmx8g -Xmx300000k, 128",
        "-Xmx1.5g, 128",
        "-Xmx08g, 128"
    })
    void theYoungGenerationGrowsWithALargeHeap(String options, int mib, @TempDir Path home) throws Exception {
        assertThat(argumentsOfJava(options, home)).contains("-XX:MaxNewSize=" + mib + "m ");
    }

    @ParameterizedTest
    @CsvSource({"queue, true", "message, true", "server, false", "mirror, false"})
    void onlyShortCommandsCompileLater(String command, boolean later, @TempDir Path home) throws Exception {
        assertThat(argumentsOfJava("", home, command).contains("-XX:CompileThresholdScaling"))
                .isEqualTo(later);
    }

    @Test
    void utf8IsSelectedWithoutALocale(@TempDir Path home) throws Exception {
        assertThat(argumentsOfJava("", home)).contains("LC_ALL=C.UTF-8");
    }

    private static String argumentsOfJava(String options, Path home) throws Exception {
        return argumentsOfJava(options, home, "server");
    }

    private static String argumentsOfJava(String options, Path home, String command) throws Exception {
        Path script = Files.copy(Path.of("src/main/launcher/corduroy"), home.resolve("corduroy"));
        Files.createFile(home.resolve("corduroy.jar"));
        Files.createFile(home.resolve("corduroy.jsa"));
        Path java = Files.writeString(
                Files.createDirectory(home.resolve("bin")).resolve("java"), "#!/bin/sh\necho LC_ALL=$LC_ALL \"$@\"\n");
        assertThat(java.toFile().setExecutable(true)).isTrue();
        ProcessBuilder launcher = new ProcessBuilder("sh", script.toString(), command);
        launcher.environment().keySet().retainAll(List.of("PATH"));
        launcher.environment().put("JAVA_HOME", home.toString());
        launcher.environment().put("JAVA_OPTS", options);

        return new String(launcher.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
