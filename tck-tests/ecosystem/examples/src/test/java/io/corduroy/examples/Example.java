package io.corduroy.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A copy of an example application, packaged by a Maven process of its own. */
record Example(Path directory) {

    private static final String QUICK_START = "-XX:TieredStopAtLevel=1";
    private static final String SERIAL_GC = "-XX:+UseSerialGC";

    static Example build(String name, Path repository, String... options) throws IOException, InterruptedException {
        Path source = Path.of("src/applications", name);
        Path copy = Files.createTempDirectory(Path.of("target").toAbsolutePath(), name + "-")
                .resolve(name);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(each -> !each.startsWith(source.resolve("target")))
                    .toList()) {
                Files.copy(file, copy.resolve(source.relativize(file)));
            }
        }
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("examples.maven"), "bin", "mvn").toString(),
                "--batch-mode",
                "-Dmaven.repo.local=" + repository,
                "-Dcorduroy.version=" + System.getProperty("examples.version"),
                "-Djvm=" + java(),
                "-DargLine=" + QUICK_START + " " + SERIAL_GC,
                "package"));
        command.addAll(List.of(options));
        String settings = System.getProperty("examples.settings", "");
        if (Files.isRegularFile(Path.of(settings))) {
            command.addAll(List.of("--settings", settings));
        }
        if ("offline=true".equals(System.getProperty("examples.offline"))) {
            command.add("--offline");
        }
        Example example = new Example(copy);
        example.execute(command, Duration.ofMinutes(15));
        return example;
    }

    /** Runs the selected JDK's {@code java}, which has to exit by itself with status 0, and returns its output. */
    String run(String... arguments) throws IOException, InterruptedException {
        return runOn(java(), arguments);
    }

    /** Like {@link #run}, with another {@code java}. */
    String runOn(String java, String... arguments) throws IOException, InterruptedException {
        return execute(
                Stream.concat(Stream.of(java, QUICK_START, SERIAL_GC), Stream.of(arguments))
                        .toList(),
                Duration.ofMinutes(3));
    }

    /** Links a runtime image with the selected JDK's {@code jlink}. */
    void link(String modulePath, String modules) throws IOException, InterruptedException {
        String jlink =
                Path.of(System.getProperty("examples.jdk"), "bin", "jlink").toString();
        execute(
                List.of(jlink, "-J" + QUICK_START, "-p", modulePath, "--add-modules", modules, "--output", "image"),
                Duration.ofMinutes(5));
    }

    /** Like {@link #run}, for a main class in the linked image. */
    String runImage(String mainClass, String argument) throws IOException, InterruptedException {
        String java = directory.resolve("image/bin/java").toString();
        return execute(List.of(java, QUICK_START, "-m", mainClass, argument), Duration.ofMinutes(3));
    }

    private static String java() {
        return Path.of(System.getProperty("examples.jdk"), "bin", "java").toString();
    }

    private String execute(List<String> command, Duration timeout) throws IOException, InterruptedException {
        Path log = Files.createTempFile(directory, "output-", ".log");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().remove("CLASSPATH"); // Surefire passes the class path of this test there
        builder.environment().keySet().removeIf(name -> name.startsWith("CORDUROY_"));
        builder.environment().merge("MAVEN_OPTS", QUICK_START, (users, ours) -> users + " " + ours);
        Process process = builder.start();
        try {
            boolean exited = process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS);
            String output = new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
            assertThat(exited ? "status " + process.exitValue() : "timed out")
                    .as("%s%n%s", command, output)
                    .isEqualTo("status 0");
            return output;
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }
}
